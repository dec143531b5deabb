// Starts the three processes on this machine.

import { fork } from 'node:child_process';

const children = ['n1', 'n2', 'n3'].map((id) =>
  fork(new URL('main.js', import.meta.url), [id]).on('exit', (code) => {
    if (code === 0) return;
    console.error(`${id} has ended. Start it again with: node dist/main.js ${id}`);
    process.exitCode = 1;
  }),
);
for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => children.forEach((child) => child.kill()));
