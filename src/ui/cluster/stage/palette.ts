import { TERM_COLORS } from '../../components/term-colors.ts'
import type { Look } from './flights.ts'

/** The colours of a theme, read once per theme. */
export interface Palette {
  readonly surface: string
  readonly accent: string
  /** For the timer ring of a server that is still in term 0. */
  readonly edge: string
  readonly bad: string
  /** For what runs on a disk. */
  readonly ink: string
  readonly looks: Readonly<Record<Look, string>>
  /** For each colour of a message, the same let through: for its trail. */
  readonly trails: Readonly<Record<string, string>>
  readonly terms: readonly string[]
  /** All terms look alike, so their numbers are written, and those of candidates. */
  readonly isBlack: boolean
}

export function readPalette(on: Element = document.documentElement): Palette {
  const style = getComputedStyle(on)
  const color = (name: string) => style.getPropertyValue(name).trim()
  const [vote, append, accept, refuse] = ['vote', 'append', 'accept', 'refuse'].map((name) =>
    color(`--msg-${name}`),
  ) as [string, string, string, string]
  const looks = {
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
    [...Object.values(looks), ...terms].map((one) => [one, `color-mix(in srgb, ${one} 38%, transparent)`]),
  )
  return {
    surface: color('--surface'),
    accent: color('--accent'),
    edge: color('--edge'),
    bad: color('--bad'),
    ink: color('--ink-2'),
    looks,
    trails,
    terms,
    isBlack: terms[0] === terms[1],
  }
}

export const colorOfTerm = (palette: Palette, term: number): string =>
  term === 0 ? palette.edge : (palette.terms[(term - 1) % TERM_COLORS.length] ?? palette.edge)

/** A vote has the colour of its candidate, so that a split vote can be seen; `cells` names the candidate. */
export function colorOfLook(palette: Palette, look: Look, cells: number): string {
  const isVote = look === 'vote' || look === 'preVote' || look === 'accept' || look === 'preAccept'
  return isVote && cells > 0 ? colorOfTerm(palette, cells) : palette.looks[look]
}
