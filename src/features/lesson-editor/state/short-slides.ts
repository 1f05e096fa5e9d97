// Finds the slides of a run's short version. The story's outline chooses its beats, and this adds what only a frame shows.

import type { Beat } from '#analysis/story/beat.ts'
import { isKeyBeat, pickShortVersion } from '#analysis/story/short-outline.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { findRecord } from '#core/simulation/history/records.ts'
import type { RestOutline } from './episode-rests.ts'
import { createCommitsSlide, LOSS_CLAIMS, omitClaims, type RunSlide } from './rest-slides.ts'

/** A rest's slide, and what places it in the run. */
export interface RestSlides extends RunSlide, RestOutline {
  /** The beat that Auto speed tells at this rest, if any. */
  readonly autoBeat: Beat | undefined
  /** The slide of `autoBeat`, worded for the short version, which lacks the rests before it. */
  readonly shortSlide: RunSlide | undefined
  /** If a write is lost at this rest, the slide that says so in the short version. */
  readonly lostWriteSlide: RunSlide | undefined
}

/** Rules are added only up to this many slides, which is about what a lecture has room for. */
const ROOM = 9

/** That a server is still down, and so misses entries, adds nothing to the slide of its crash. */
const ABSENCE_CLAIMS: readonly Claim['id'][] = ['serversStopped', 'lackEntries', 'lackCommands']

/**
 * Returns the slides of the short version, by the index of their rest. A write can be lost in the middle of a repair, of
 * another write's commit or of neither, so its loss always gets a slide of its own, and no other slide mentions it.
 */
export function pickShortSlides(rests: readonly RestSlides[]): Map<number, RunSlide[]> {
  const picked = pickRests(rests)
  const hasLostWrite = rests.some(({ lostWriteSlide }) => lostWriteSlide)
  const hasSplitVote = [...picked.keys()].some(({ topic }) => topic === 'splitVote')
  const omitted = [
    ...(hasLostWrite ? LOSS_CLAIMS : []),
    ...(hasSplitVote ? [] : ['randomTimeoutsEndedSplit' as const]),
  ]
  const slides = new Map<number, RunSlide[]>()
  for (const [index, rest] of rests.entries()) {
    const slide = picked.get(rest)
    const own: RunSlide[] = []
    if (slide !== undefined && !(rest.lostWriteSlide && leadsWithLoss(slide)))
      own.push(rest.topic === 'violation' ? slide : nameCheck(omitClaims(slide, omitted)))
    if (rest.lostWriteSlide) own.push(rest.lostWriteSlide)
    if (own.length > 0) slides.set(index, own)
  }
  return slides
}

const leadsWithLoss = ({ claims }: RunSlide): boolean => LOSS_CLAIMS.includes(claims[0]?.id ?? null)

/** Returns the rests of the short version, each with its slide: a violation, a stuck ending, and those of the outline. */
function pickRests(rests: readonly RestSlides[]): Map<RestSlides, RunSlide> {
  const lostWriteCount = rests.filter(({ lostWriteSlide }) => lostWriteSlide).length
  const autoBeats = rests.flatMap(({ autoBeat }) => autoBeat ?? [])
  // An ending must add something to the slides before it.
  const known = [...ABSENCE_CLAIMS, ...(lostWriteCount > 0 ? LOSS_CLAIMS : [])]
  if (autoBeats.some(({ facts }) => findRecord(facts, 'RequestLost'))) known.push('undelivered', 'mustRetry')
  const isEnding = (rest: RestSlides) =>
    rest === rests.at(-1) && rest.isStuck && !rest.claims.every(({ id }) => known.includes(id))
  const extras = rests.filter((rest) => rest.topic === 'violation' || isEnding(rest))
  const slides = new Map<RestSlides, RunSlide>(extras.map((rest) => [rest, rest]))
  const lastOutcome = rests.findLast((rest) => rest.lostWriteSlide || hasKeyBeat(rest))
  const hasEpilogue = extras.some(isEnding) || lastOutcome?.lostWriteSlide !== undefined
  for (const beats of pickShortVersion(autoBeats, ROOM - extras.length - lostWriteCount, hasEpilogue)) {
    const group = rests.filter(({ autoBeat }) => autoBeat !== undefined && beats.includes(autoBeat))
    const latest = group.at(-1) as RestSlides
    // After a bug or a lost disk, each commit's caption says what is in doubt.
    const canShareSlide =
      group.length > 1 && group.every(({ claims }) => claims.some(({ id }) => id === 'neverLost'))
    if (canShareSlide) slides.set(latest, createCommitsSlide(beats, latest))
    else for (const rest of group) slides.set(rest, rest.shortSlide ?? rest)
  }
  return slides
}

/** Whether Auto speed tells a key beat at a rest. See `isKeyBeat`. */
export const hasKeyBeat = (rest: RestSlides | undefined): boolean =>
  rest?.autoBeat !== undefined && isKeyBeat(rest.autoBeat)

/** One slide stands for all the stages in which a leader looks for a conflict, so it also names their rule. */
function nameCheck(slide: RunSlide): RunSlide {
  const { step, answer } = slide
  if (answer?.id !== 'appendEntries.prevLog' || answer.caveat !== null) return slide
  const rule = t(
    'This is the consistency check: a follower accepts entries only if the entry before them matches.',
  )
  return { ...slide, step: { ...step, text: joinSentences(step.text, rule) } }
}
