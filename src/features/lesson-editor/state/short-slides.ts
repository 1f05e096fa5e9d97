// Finds the slides of a run's short version. The story's outline chooses its beats, and this adds what only a frame shows.

import type { Beat } from '#analysis/story/beat.ts'
import { pickShortVersion } from '#analysis/story/short-outline.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { RestOutline } from './episode-rests.ts'
import { createCommitsSlide, type RunSlide } from './rest-slides.ts'

/** A rest's slide, and what places it in the run. */
export interface RestSlides extends RunSlide, RestOutline {
  /** If Auto speed tells this rest, its beat there, and its slide in the short version. */
  readonly told: Beat | undefined
  readonly short: RunSlide | undefined
}

/** Rules are added only up to this many slides, which is about what a lecture has room for. */
const ROOM = 9

/** Returns the slides of the short version, by the index of their rest. */
export function pickShortSlides(rests: readonly RestSlides[]): Map<number, RunSlide> {
  const isEnding = (rest: RestSlides) =>
    rest === rests.at(-1) && rest.isStuck && !rest.claims.every(isAboutAbsence)
  const extras = rests.filter((rest) => rest.topic === 'violation' || isEnding(rest))
  const slides = new Map<number, RunSlide>(extras.map((rest) => [rests.indexOf(rest), rest]))
  const told = rests.flatMap((rest) => rest.told ?? [])
  for (const beats of pickShortVersion(told, ROOM - extras.length, extras.some(isEnding))) {
    const group = rests.filter((rest) => rest.told !== undefined && beats.includes(rest.told))
    const last = group.at(-1) as RestSlides
    // After a bug or a lost disk, each commit's caption says what is in doubt.
    const canShareSlide =
      group.length > 1 && group.every(({ claims }) => claims.some(({ id }) => id === 'neverLost'))
    if (canShareSlide) slides.set(rests.indexOf(last), createCommitsSlide(beats, last.step))
    else for (const rest of group) slides.set(rests.indexOf(rest), rest.short ?? rest)
  }
  return slides
}

/** That a server is still down, and so misses entries, adds nothing to the slide of its crash. */
const isAboutAbsence = ({ id }: Claim): boolean =>
  id === 'serversStopped' || id === 'lackEntries' || id === 'lackCommands'
