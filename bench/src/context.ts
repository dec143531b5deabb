import type { Figures } from './report/figures.js';

/** The settings and outputs that all measurements share. */
export interface Context {
  readonly figures: Figures;
  readonly rounds: number;
  readonly measureMs: number;
  /** Prints a progress line. */
  readonly printProgress: (line: string) => void;
}
