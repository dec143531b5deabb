// Follows the operators' pages as a reader does: it runs every command of a section in order, also
// those inside sentences, on the machine that the prompt names.

import { posix } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Machine } from './machine/machine.js';
import { patternOf, sectionsOf, stepsOf } from './page.js';

const PATIENCE_MS = 90_000;

/** Commands that a reader repeats until the cluster has settled. */
const REPEATABLE = new RegExp(
  '^(curl|get|metrics|(RAFTD_\\S+ )?raftctl (--endpoints \\S+ )?(status|member list|doctor|' +
    'secret status|snapshot verify|leader transfer|election (ls|show|history)))',
);
/** A command inside a sentence. */
const INLINE = /`((?:raftctl|raftd|systemctl|chown|curl|sudo|pm2) [^`]+)`/;
const BLOCK = /^```(\w+)\n(.*?)^```$/ms;
/** The lowest fencing token in the examples. Later grants count up from it. */
const FIRST_TOKEN = 257509731106816n;
/** Patient with a busy machine, which changes no output. */
const RAFTCTL = 'raftctl() { command raftctl --timeout 60s "$@"; }';

interface Step {
  readonly host: string | undefined;
  readonly command: string;
  /** Undefined if any output will do. */
  readonly output: readonly string[] | undefined;
}

/** The machines of a page's prompts. */
export interface Site {
  /** The machine of the prompt `$`. */
  readonly own: Machine;
  /** The nodes' hosts, by id, in the order of `peers`. */
  readonly nodes: Map<string, Machine>;
  /** The hosts of the prompts `worker#` and `prometheus#`. */
  readonly others: Map<string, Machine>;
  /** The variables and functions that the reader has defined so far. They apply on all hosts. */
  readonly definitions: string[];
  /** The real token that takes the place of the lowest one in the examples. */
  firstToken?: bigint;
}

/** Where a section is followed, and what the reader puts in place of its examples. */
export interface Situation {
  readonly site: Site;
  /** The nodes of the prompt `each#`, if not all. */
  readonly on?: readonly string[];
  /** Texts to replace in commands and their output. */
  readonly replace?: Readonly<Record<string, string>>;
  /** Replaces what is done for these sentences of this section and those that it leads to. */
  readonly instead?: Sentences;
}

/** The words at which a part of a section starts and ends. */
interface Part {
  readonly from?: string;
  readonly to?: string;
}

/** What the reader has at hand for a sentence. */
export interface Reading extends Situation {
  /** The hosts of the prompt `each#`, by id. */
  readonly hosts: ReadonlyMap<string, Machine>;
  /** The text of the next code block. */
  readonly block: string;
  /** Follows the first link from this sentence on. */
  readonly link: (changes?: Partial<Situation> & Part) => Promise<void>;
}

/** What a reader does for a sentence, by words of that sentence. A command in them is not run. */
export type Sentences = Readonly<Record<string, (reading: Reading) => unknown>>;

export class HowTo {
  /** The sections that have been followed so far. */
  readonly followed: Set<string> = new Set<string>();
  readonly #sections: Readonly<Record<string, Sentences>>;

  /** `sections` has every section that is followed, as in `operations/backups#verify-a-backup`. */
  constructor(sections: Readonly<Record<string, Sentences>>) {
    this.#sections = sections;
  }

  /** Throws if a command fails or prints other text, or if the section lacks a sentence. */
  async follow(place: string, { from = '', to, ...situation }: Situation & Part): Promise<void> {
    const sentences = this.#sections[place];
    if (sentences === undefined) throw new Error(`${place} is not in the list of sections`);
    this.followed.add(place);
    const text = sectionsOf(place.split('#')[0] ?? '').get(place);
    if (text === undefined) throw new Error(`the manual has no section ${place}`);
    const actions: { at: number; length: number; act(): unknown }[] = [];
    for (const [words, usual] of Object.entries(sentences)) {
      const at = text.indexOf(words);
      if (at < 0) throw new Error(`${place} does not say: ${words}`);
      const act = situation.instead?.[words] ?? usual;
      const reading = (): Reading => this.#reading(place, text.slice(at), situation);
      actions.push({ at, length: words.length, act: () => act(reading()) });
    }
    for (const { at, steps } of commandsOf(text)) {
      if (actions.some((it) => it.at <= at && at < it.at + it.length)) continue;
      const act = async (): Promise<void> => {
        for (const step of steps) await take(step, situation);
      };
      actions.push({ at, length: 0, act });
    }
    const [first, last] = [text.indexOf(from), to === undefined ? text.length : text.indexOf(to)];
    if (first < 0 || last < 0) throw new Error(`${place} has no part from ${from} to ${to}`);
    for (const { at, act } of actions.sort((one, other) => one.at - other.at))
      if (at >= first && at < last) await act();
  }

  #reading(place: string, rest: string, situation: Situation): Reading {
    const [page = ''] = place.split('#');
    const [, file, anchor] = /\]\((?:([^)]+)\.md)?#([^)]+)\)/.exec(rest) ?? [];
    const target = `${file ? posix.join(posix.dirname(page), file) : page}#${anchor}`;
    return {
      ...situation,
      hosts: hostsOf(situation),
      block: BLOCK.exec(rest)?.[2] ?? '',
      link: (changes) => this.follow(target, { ...situation, ...changes }),
    };
  }
}

/** The commands in code blocks and sentences. Only a `console` block shows their output. */
export function commandsOf(text: string): readonly { at: number; steps: readonly Step[] }[] {
  const both = new RegExp(`${BLOCK.source}|${INLINE.source}`, 'gms');
  return [...text.matchAll(both)].flatMap((match): { at: number; steps: readonly Step[] }[] => {
    const { 0: all, 1: language, 2: block, 3: inline, index } = match;
    if (language === 'console') return [{ at: index, steps: stepsOf(all) }];
    const command = language === 'sh' ? `set -e\n${block}` : inline;
    if (command === undefined) return [];
    const host = /^(systemctl|chown) /.test(command) ? 'each' : undefined;
    return [{ at: index, steps: [{ host, command, output: undefined }] }];
  });
}

function hostsOf({ site, on }: Situation): ReadonlyMap<string, Machine> {
  return new Map([...site.nodes].filter(([id]) => on?.includes(id) ?? true));
}

function machinesOf(host: string | undefined, situation: Situation): readonly Machine[] {
  const { own, nodes, others } = situation.site;
  if (host === undefined) return [own];
  const each = [...hostsOf(situation).values()];
  if (host === 'each' || host === 'any') return host === 'each' ? each : each.slice(0, 1);
  const machine = nodes.get(host) ?? others.get(host);
  if (machine === undefined) throw new Error(`the site has no host ${host}`);
  return [machine];
}

async function take(step: Step, situation: Situation): Promise<void> {
  const { site, replace = {} } = situation;
  const { firstToken = FIRST_TOKEN } = site;
  const own = (text: string): string =>
    Object.entries(replace)
      .reduce((all, [example, real]) => all.replaceAll(example, real), text)
      .replace(/\b2575097311068\d\d\b/g, (token) => `${BigInt(token) - FIRST_TOKEN + firstToken}`);
  const [command, output] = [own(step.command), step.output?.map(own)];
  if (/^(export |\w+\(\) )/.test(command)) return void site.definitions.push(command);
  const machines = machinesOf(step.host && own(step.host), situation);
  const script = [RAFTCTL, ...site.definitions, command].join('\n');
  if (output?.includes('^C')) return runUntilShown(machines, script, output);
  const isRepeatable = REPEATABLE.test(command);
  // The page shows the output of the first host.
  const outputs = machines.map((_, at) => (at === 0 ? output : undefined));
  const hasJoined = (text: string): boolean =>
    !/ member list$/.test(command) || !/ learner /.test(text);
  await Promise.all(
    machines.map(async (machine, at) => {
      const shown = outputs[at];
      const shouldFail = shown?.some((line) => /^raftctl: (?!warning: )/.test(line)) ?? false;
      const deadlineMs = performance.now() + (isRepeatable ? PATIENCE_MS : 0);
      for (;;) {
        const running = machine.start(script);
        const hasFailed = (await running.exitCode) !== 0;
        const { text } = running;
        const isSilent = command.startsWith('metrics') && text === '';
        if (hasFailed === shouldFail && !isSilent && hasJoined(text) && isShown(text, shown))
          return;
        if (performance.now() > deadlineMs)
          throw await failure(machine, `${command} ${hasFailed ? 'failed with' : 'printed'}`, text);
        await sleep(500);
      }
    }),
  );
}

/** Runs a script on all machines, and presses Ctrl-C when all show the lines before `^C`. */
async function runUntilShown(
  machines: readonly Machine[],
  script: string,
  output: readonly string[],
): Promise<void> {
  const lines = [...output.slice(0, output.indexOf('^C')), '...'];
  const deadlineMs = performance.now() + PATIENCE_MS;
  const started = machines.map((machine) => ({ machine, running: machine.start(script) }));
  for (const { machine, running } of started) {
    while (!isShown(running.text, lines)) {
      const hasEnded = await Promise.race([running.exitCode.then(() => true), sleep(100, false)]);
      if (hasEnded || performance.now() > deadlineMs)
        throw await failure(machine, `${script} printed`, running.text);
    }
  }
  for (const { running } of started) running.interrupt();
  await Promise.all(started.map(({ running }) => running.exitCode));
}

async function failure(machine: Machine, what: string, text: string): Promise<Error> {
  const logs = await machine.run('tail -n 8 /run/machine/units/*.log || true');
  return new Error(`on ${machine.address}, ${what}:\n${text}\n${logs}`);
}

/**
 * Whether `lines` start the lines of `text`, apart from what differs between runs. `...` stands
 * for any lines but raftctl's errors and unexpected warnings.
 */
function isShown(text: string, lines: readonly string[] | undefined): boolean {
  if (lines === undefined) return true;
  const general = (line: string): string =>
    line
      .replace(/\b([0-9a-f]{8}|[0-9a-f]{32})\b|\d+(\.\d+)?( (KiB|MiB|B)\b)?/g, '0')
      .replace(/\b(leader|follower|pre-candidate|candidate)\b/g, 'role')
      .replace(/\s+/g, ' ');
  const patterns = lines.map((line) =>
    line === '...' ? '(?:(?!raftctl: ).*\\n)*' : `${patternOf(general(line))}.*\\n`,
  );
  const printed = text.split('\n').filter((line) => !NOT_IN_THE_EXAMPLES.test(line));
  return new RegExp(`^${patterns.join('')}$`).test(printed.map(general).join('\n'));
}

/** Lines that the pages announce in a sentence, and the rows of the job that runs meanwhile. */
const NOT_IN_THE_EXAMPLES = new RegExp(
  '^(billing-ticks |raftctl: (moved the existing|showing only|at its first start|' +
    'warning: (this is a single-node|the restore brings back)))',
);
