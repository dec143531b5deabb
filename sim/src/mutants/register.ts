import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { type Patch, PATCH_VARIABLE } from './hooks.js';

// Preloaded with `--import`. It registers a loader hook that substitutes the mutated modules.
const file = process.env[PATCH_VARIABLE];
if (file === undefined) throw new Error(`${PATCH_VARIABLE} is not set`);
const data = JSON.parse(readFileSync(file, 'utf8')) as Patch;
register('./hooks.js', { parentURL: import.meta.url, data });
