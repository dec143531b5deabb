import type { Figures } from './report/figures.js';

/** The settings and outputs that all measurements share. */
export interface Context {
  /** Collects the samples of all measurements. */
  readonly figures: Figures;
  readonly rounds: number;
  /** The measured time of one round (`--seconds`). Warm-ups are multiples of it. */
  readonly measureMs: number;
  /** Prints a progress line. */
  readonly printProgress: (line: string) => void;
}
