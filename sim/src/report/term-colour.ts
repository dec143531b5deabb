/** The hues for Raft terms, from violet to pink. Nothing else in the diagram's legend uses them. */
const HUES = [258, 326, 292];
const TONES = ['--tone', '--tone-deep', '--tone-pale'];

/** Gives adjacent terms different colors. Colors repeat after nine terms. */
export function termColour(term: number): string {
  if (term === 0) return 'var(--faint)';
  const at = term - 1;
  const hue = HUES[at % HUES.length] ?? 0;
  const tone = TONES[(at + Math.floor(at / HUES.length)) % TONES.length] ?? '';
  return `hsl(${hue} 65% var(${tone}))`;
}
