import type { VNode } from 'preact';
import type { RecoveryPauses } from '../api.js';
import { count } from './format.js';
import type { Live } from './live.js';
import { link } from './location.js';
import { Card, Loaded } from './parts.js';
import { LostPeriod, Steps } from './steps.js';

/** The elections that wait to be resumed after a recovery. Shows nothing if there are none. */
export function PausedByRecovery({ live }: { live: Live<RecoveryPauses> }): VNode | null {
  if (!live.data?.total) return null;
  const unlisted = live.data.total - live.data.rows.length;
  return (
    <Card title="Paused by a recovery">
      <Loaded live={live}>
        {({ rows }) => (
          <>
            <p class="notice warn">
              The recovery may have set a checkpoint back, so its work could be repeated. Nobody
              leads such an election until you resume it.
            </p>
            {rows.map(({ name, steps, recovery }, at) => (
              <div key={name} class="paused">
                {recovery && recovery.atMs !== rows[at - 1]?.recovery?.atMs && (
                  <LostPeriod recovery={recovery} />
                )}
                <a href={link('election', name)}>{name}</a>
                <Steps steps={steps} />
              </div>
            ))}
            {unlisted > 0 && (
              <footer class="muted">
                {count(unlisted)} {unlisted === 1 ? 'election is' : 'elections are'} not listed.
                raftctl election list shows all that you may observe.
              </footer>
            )}
          </>
        )}
      </Loaded>
    </Card>
  );
}
