/**
 * The names of the CSS variables, without their `--`, that hold the colors of Raft terms. There are eight because
 * Figure 7 of the paper shows terms 1 to 8 at once.
 */
export const TERM_COLOR_TOKENS = [
  'term-1',
  'term-2',
  'term-3',
  'term-4',
  'term-5',
  'term-6',
  'term-7',
  'term-8',
] as const

/** Returns the name of the color token for a term (1 or higher). Colors repeat every eight terms. */
export const termColorToken = (term: number): (typeof TERM_COLOR_TOKENS)[number] =>
  TERM_COLOR_TOKENS[(term - 1) % TERM_COLOR_TOKENS.length] ?? 'term-1'
