import { expect, test } from 'vitest';
import { StandardOutput } from '../src/raftctl/output/standard-output.js';
import { allCommands, makeProgram } from '../src/raftctl/program/program.js';
import { makeCommand, parseFlags } from '../src/raftd/flags.js';
import { loadSettings } from '../src/raftd/load-settings.js';

const raftctl = makeProgram(new StandardOutput());

function helpOf(command) {
  let text = '';
  command.configureOutput({ writeOut: (part) => (text += part) }).outputHelp();
  return text;
}

test.each([
  ['raftd', makeCommand()],
  ['raftctl', raftctl],
])('no group in the help of %s has more than eight entries', (_, command) => {
  const sizes = helpOf(command)
    .split('\n\n')
    .map((group) => group.match(/^ {2}[-a-z]/gm)?.length ?? 0);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(8);
});

test('subcommands come before the global options', () => {
  const parents = allCommands(raftctl).filter((it) => it.parent && it.commands.length > 0);
  expect(parents.map((it) => it.name())).toContain('job');
  for (const parent of parents) expect(helpOf(parent)).toMatch(/Commands:.*Global options/s);
});

test('the example for one machine gives each node its own port and directory', () => {
  const nodes = helpOf(makeCommand())
    .match(/--id .*127\.0\.0\.1.*/g)
    .map((line) => loadSettings(parseFlags(line.split(' ')), {}).settings);
  for (const key of ['advertise', 'dataDirectory'])
    expect(new Set(nodes.map((node) => node[key])).size).toBe(3);
});

test.each([
  ['--id n1 --peers n1=a:1, n2=b:1, n3=c:1', '"n2=b:1,": write the list after --peers without'],
  ['--peers=n1=a:1 ,n2=b:1', 'list after --peers'],
  ['--auto-rejoin --join a:1 , b:1', 'list after --join'],
  ['--peers n1=a:1, --data-dir My Data', '"Data": raftd takes only flags'],
  ['start', '"start": raftd takes only flags'],
])('raftd %s says what to change', (line, advice) => {
  expect(() => parseFlags(line.split(' '))).toThrow(advice);
});
