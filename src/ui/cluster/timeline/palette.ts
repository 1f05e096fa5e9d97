import { colorName, TERM_COLORS } from '../../components/term-colors.ts'

const NAMES = [
  'surface',
  'line',
  'line-strong',
  'edge',
  'ink',
  'ink-2',
  'ink-3',
  'accent',
  'bad',
  'warn',
  ...TERM_COLORS,
  'msg-vote',
  'msg-append',
  'msg-accept',
  'msg-refuse',
  'msg-beat',
  'msg-client',
  'font-ui',
] as const

/** The page's colours and font as a canvas needs them: resolved. */
export type Palette = Readonly<Record<(typeof NAMES)[number], string>>

export function readPalette(themed: Element = document.documentElement): Palette {
  const style = getComputedStyle(themed)
  const entries = NAMES.map((name) => [name, style.getPropertyValue(`--${name}`).trim()] as const)
  return Object.fromEntries(entries) as Palette
}

/** Calls back when the theme changes. Returns how to stop. */
export function onThemeChange(changed: () => void): () => void {
  const observer = new MutationObserver(changed)
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
}

export const colorOfTerm = (palette: Palette, term: number): string =>
  term === 0 ? palette.edge : palette[colorName(term)]
