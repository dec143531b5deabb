import { splitListHint } from '../../split-list.js';

export const INSPECT_HINT: string =
  'to see the holders, use raftctl election ls or raftctl election show NAME';

/**
 * Hints for usage errors, mostly for etcdctl syntax. Each pattern is matched against the command
 * name followed by the error message.
 */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/unknown option '(-w|--write-out)/, 'use -o json or -o table'],
  [/unknown option '--keys-only/, "use raftctl range -o json | jq -r '.records[].key'"],
  [/unknown option '--print-value-only/, 'raftctl get KEY prints only the value'],
  [/unknown option '--(dial|command)-timeout/, 'use --timeout'],
  [/unknown option '--consistency/, 'reads are linearizable unless you add --stale'],
  [
    /^(elect|lock) .*missing required/,
    `see --help for options, and add -- before the command: NAME -- CMD…; ${INSPECT_HINT}`,
  ],
  [
    /^(elect|lock|cron) .*(unknown option|missing required)/,
    'see --help for options, and add -- before the command: NAME -- CMD…',
  ],
  [/unknown option '(-V|--version)/, 'use raftctl version'],
  [/^watch .*unknown option '--rev/, 'use --from REVISION'],
  [/^get .*unknown option '--prefix/, 'use raftctl range --prefix PREFIX'],
  [/^get .*(too many arguments|'--from-key)/, 'use raftctl range START --end KEY'],
  [/^put .*missing required argument 'VALUE'/, "pass '-' as VALUE to read it from standard input"],
  [/^grant .*too many arguments/, 'use --ttl, as in raftctl lease grant --ttl 60s'],
  [/unknown command '(endpoint|health)'/, 'use raftctl status'],
  [/unknown command '(backup|restore)'/, 'use raftctl snapshot save or raftctl snapshot restore'],
  [/unknown command 'move-leader'/, 'use raftctl leader transfer --to ID'],
  [/unknown command 'keep-?alive'/, 'use raftctl lease renew ID, which renews once'],
  [/unknown command 'timetolive'/, 'use raftctl lease show ID'],
];

/** Appends the first matching hint, if any, to a usage error from commander. */
export function withHint(command: string, error: string, args: readonly string[]): string {
  const ofList = /too many arguments|unknown command/.test(error) ? splitListHint(args) : undefined;
  const hint = ofList ?? HINTS.find(([pattern]) => pattern.test(`${command} ${error}`))?.[1];
  return hint === undefined ? error : `${error}hint: ${hint}\n`;
}
