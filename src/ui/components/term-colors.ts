/** Terms 1 to 8 look different, as Figure 7 has them all at once; then the colours repeat. The number is always written too. */
export const TERM_COLORS = [
  'term-1',
  'term-2',
  'term-3',
  'term-4',
  'term-5',
  'term-6',
  'term-7',
  'term-8',
] as const

/** The name of a term's colour among the page's; terms count from 1. */
export const colorName = (term: number): (typeof TERM_COLORS)[number] =>
  TERM_COLORS[(term - 1) % TERM_COLORS.length] ?? 'term-1'
