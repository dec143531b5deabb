import { planStorm, runStorm } from '../storm/index.js';
import type { StormEngine } from './engine.js';

/** Plans and runs simulations with the real servers and the real client library. */
export const STORM_ENGINE: StormEngine = { plan: planStorm, run: runStorm };
