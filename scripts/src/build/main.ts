// The build steps that follow `tsc -b`, in order. scripts/setup.mjs runs this file.

import { fileURLToPath } from 'node:url';
import { inlineKeeper } from './inline-keeper.js';

const STEPS: readonly ((root: string) => Promise<void>)[] = [inlineKeeper];

const root = fileURLToPath(new URL('../../..', import.meta.url));
for (const step of STEPS) await step(root);
