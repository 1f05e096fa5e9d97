import { colorName, TERM_COLORS } from '../../components/term-colors.ts'

const CSS_VARIABLES = [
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
export type TimelinePalette = Readonly<Record<(typeof CSS_VARIABLES)[number], string>>

export function readTimelinePalette(element: Element = document.documentElement): TimelinePalette {
  const style = getComputedStyle(element)
  const entries = CSS_VARIABLES.map((name) => [name, style.getPropertyValue(`--${name}`).trim()] as const)
  return Object.fromEntries(entries) as TimelinePalette
}

/** Calls back when the theme changes. Returns how to stop. */
export function onThemeChange(listener: () => void): () => void {
  const observer = new MutationObserver(listener)
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
}

export const timelineTermColor = (palette: TimelinePalette, term: number): string =>
  term === 0 ? palette.edge : palette[colorName(term)]
