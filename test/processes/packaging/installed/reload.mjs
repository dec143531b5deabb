// Loads edited versions of pattern.mjs, and prints each change of the running job and each warning.
import { EventEmitter, once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const print = (line) => process.stdout.write(`${line}\n`);
process.on('warning', ({ code, message }) => print(`${code} ${message}`));

const runs = new EventEmitter();
let last;
// The job of the pattern logs its version.
console.log = (version) => {
  if (version !== last) print((last = version));
  runs.emit(version);
};
const source = readFileSync('pattern.mjs', 'utf8');
for (const version of ['v1', 'v2', 'v3']) {
  writeFileSync(`${version}.mjs`, source.replace('v1', version));
  await Promise.all([once(runs, version), import(`./${version}.mjs`)]);
}

// The CommonJS bundle is a second copy of the library.
const require = createRequire(import.meta.url);
const copy = require('./node_modules/@raftd/client/standalone/dist/commonjs/index.cjs');
const [first, second] = [
  await globalThis.raftd,
  await copy.connect(undefined, { background: true }),
];
const warned = once(process, 'warning');
void second.schedule('report', { cron: '@every 1s' }, () => {});
await warned;

await first.lock('nested').run(async () => {
  const stop = new AbortController();
  process.once('warning', () => stop.abort());
  await second
    .lock('nested')
    .acquire({ waitSignal: stop.signal })
    .catch(() => {});
});
await second.shutdown();
await first.shutdown();
