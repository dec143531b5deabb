import type { Recovery } from '@raftd/jobs';
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { PauseView, Step } from '../api.js';
import { duration } from './format.js';
import { Time } from './parts.js';

function Command({ step: { to, command } }: { step: Step }): VNode {
  const text = useRef<HTMLPreElement>(null);
  const [label, setLabel] = useState('Copy');
  const copy = (): void => {
    if (text.current) getSelection()?.selectAllChildren(text.current);
    // `navigator.clipboard` does not exist on a page that a node serves without TLS.
    setLabel(document.execCommand('copy') ? 'Copied' : 'Selected');
  };
  return (
    <div class="command">
      <p>{to}:</p>
      <pre ref={text}>{command}</pre>
      <button
        type="button"
        aria-label={`${label} ${command}`}
        onClick={copy}
        onBlur={() => setLabel('Copy')}
      >
        {label}
      </button>
    </div>
  );
}

/** Shows shell commands, each with its purpose and a button that copies it. */
export function Steps({ steps }: { steps: readonly Step[] }): VNode {
  return (
    <>
      {steps.map((step) => (
        <Command key={step.to} step={step} />
      ))}
    </>
  );
}

/** Says when a recovery was, and which period it has lost. */
export function LostPeriod(props: { recovery: Recovery; zone?: string | undefined }): VNode {
  const { atMs, dataAtMs } = props.recovery;
  return (
    <p class="notice plain recovery">
      The cluster was recovered at <Time atMs={atMs} zone={props.zone} />, from data of{' '}
      <Time atMs={dataAtMs} zone={props.zone} />. It has no record of the{' '}
      {duration(Math.max(0, atMs - dataAtMs))} in between.
    </p>
  );
}

/** Says since when and why a job or election is paused, and how to resume it. */
export function Pause({ pause, zone }: { pause: PauseView; zone?: string | undefined }): VNode {
  return (
    <>
      <p class="notice warn">
        {pause.isByRecovery && !pause.recovery
          ? 'Paused by a recovery from data of'
          : 'Paused since'}{' '}
        <Time atMs={pause.sinceMs} zone={zone} />.{' '}
        {pause.reason === '' ? 'No reason was given.' : 'Reason: '}
        <bdi>{pause.reason}</bdi>
      </p>
      {pause.recovery && <LostPeriod recovery={pause.recovery} zone={zone} />}
      <Steps steps={pause.steps} />
    </>
  );
}
