import { TERM_COLORS } from '../../components/term-colors.ts'
import type { MessageGlyphKind } from './flights.ts'

/** The colours of a theme, read once per theme. */
export interface StagePalette {
  readonly surface: string
  readonly accent: string
  /** For the timer ring of a server that is still in term 0. */
  readonly edge: string
  readonly bad: string
  /** For what runs on a disk. */
  readonly ink: string
  readonly glyphs: Readonly<Record<MessageGlyphKind, string>>
  /** For each colour of a message, the same let through: for its trail. */
  readonly trails: Readonly<Record<string, string>>
  readonly terms: readonly string[]
  /** All terms look alike, so their numbers are written, and those of candidates. */
  readonly isMonochrome: boolean
}

export function readStagePalette(element: Element = document.documentElement): StagePalette {
  const style = getComputedStyle(element)
  const color = (name: string) => style.getPropertyValue(name).trim()
  const [vote, append, accept, refuse] = ['vote', 'append', 'accept', 'refuse'].map((name) =>
    color(`--msg-${name}`),
  ) as [string, string, string, string]
  const glyphs = {
    vote,
    append,
    beat: color('--msg-beat'),
    accept,
    refuse,
    client: color('--msg-client'),
    preVote: vote,
    preAccept: accept,
    preRefuse: refuse,
    snapshot: append,
    timeoutNow: vote,
  }
  const terms = TERM_COLORS.map((name) => color(`--${name}`))
  const trails = Object.fromEntries(
    [...Object.values(glyphs), ...terms].map((one) => [one, `color-mix(in srgb, ${one} 38%, transparent)`]),
  )
  return {
    surface: color('--surface'),
    accent: color('--accent'),
    edge: color('--edge'),
    bad: color('--bad'),
    ink: color('--ink-2'),
    glyphs,
    trails,
    terms,
    isMonochrome: terms[0] === terms[1],
  }
}

export const stageTermColor = (palette: StagePalette, term: number): string =>
  term === 0 ? palette.edge : (palette.terms[(term - 1) % TERM_COLORS.length] ?? palette.edge)

/** A vote has the colour of its candidate, so that a split vote can be seen; `cells` names the candidate. */
export function messageGlyphColor(palette: StagePalette, kind: MessageGlyphKind, data: number): string {
  const isVote = kind === 'vote' || kind === 'preVote' || kind === 'accept' || kind === 'preAccept'
  return isVote && data > 0 ? stageTermColor(palette, data) : palette.glyphs[kind]
}
