import { TERM_COLOR_TOKENS, termColorToken } from '../../../components/term-colors.ts'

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
  ...TERM_COLOR_TOKENS,
  'msg-vote',
  'msg-append',
  'msg-accept',
  'msg-refuse',
  'msg-heartbeat',
  'msg-client',
  'font-ui',
] as const

/** The theme's colors and font, resolved from CSS custom properties, which a canvas cannot use. */
export type TimelinePalette = Readonly<Record<(typeof CSS_VARIABLES)[number], string>>

/** Reads the timeline's colors and font from the page's computed style. */
export function readTimelinePalette(): TimelinePalette {
  const style = getComputedStyle(document.documentElement)
  const entries = CSS_VARIABLES.map((name) => [name, style.getPropertyValue(`--${name}`).trim()] as const)
  return Object.fromEntries(entries) as TimelinePalette
}

/** Calls `listener` whenever the theme changes. Returns a function that unsubscribes. */
export function onThemeChange(listener: () => void): () => void {
  const observer = new MutationObserver(listener)
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
}

/** Returns the canvas color for a term. Term 0, before the first election, gets a neutral gray. */
export const timelineTermColor = (palette: TimelinePalette, term: number): string =>
  term === 0 ? palette.edge : palette[termColorToken(term)]
