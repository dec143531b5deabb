// The build steps that follow `tsc -b`, in order. scripts/setup.mjs runs this file.

import { fileURLToPath } from 'node:url';
import { assemblePackage } from './assemble-package.js';
import { bundleDashboard } from './bundle-dashboard.js';
import { addLibraries } from './bundle-library.js';
import { bundleRaftctl } from './bundle-raftctl.js';
import { bundleRaftd } from './bundle-raftd.js';
import { inlineWorker } from './inline-worker.js';
import { addTracedFiles } from './traced-files.js';

const STEPS: readonly ((root: string) => Promise<void> | void)[] = [
  inlineWorker,
  bundleRaftctl,
  bundleDashboard,
  bundleRaftd,
  assemblePackage,
  addTracedFiles,
  addLibraries,
];

const root = fileURLToPath(new URL('../../..', import.meta.url));
for (const step of STEPS) await step(root);
