// The build steps that follow `tsc -b`, in order. scripts/setup.mjs runs this file.

import { fileURLToPath } from 'node:url';

const STEPS: readonly ((root: string) => Promise<void>)[] = [];

const root = fileURLToPath(new URL('../../..', import.meta.url));
for (const step of STEPS) await step(root);
