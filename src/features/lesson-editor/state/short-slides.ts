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
  /** If Auto speed tells this rest, its beat there, and its slide in the short version. */
  readonly told: Beat | undefined
  readonly short: RunSlide | undefined
  /** If a write is lost there, the slide that says so in the short version. */
  readonly loss: RunSlide | undefined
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
  const hasLoss = rests.some(({ loss }) => loss)
  const hasSplitVote = [...picked.keys()].some(({ topic }) => topic === 'splitVote')
  const omitted = [
    ...(hasLoss ? LOSS_CLAIMS : []),
    ...(hasSplitVote ? [] : ['randomTimeoutsEndedSplit' as const]),
  ]
  const slides = new Map<number, RunSlide[]>()
  for (const [index, rest] of rests.entries()) {
    const slide = picked.get(rest)
    const isNeeded = slide !== undefined && !(rest.loss && LOSS_CLAIMS.includes(slide.claims[0]?.id ?? null))
    const own = isNeeded ? [rest.topic === 'violation' ? slide : nameCheck(omitClaims(slide, omitted))] : []
    if (isNeeded || rest.loss) slides.set(index, own.concat(rest.loss ?? []))
  }
  return slides
}

function pickRests(rests: readonly RestSlides[]): Map<RestSlides, RunSlide> {
  const losses = rests.filter(({ loss }) => loss)
  const hasLostRequest = rests.some(({ told }) => told && findRecord(told.facts, 'RequestLost'))
  // An ending must add something to the slides before it.
  const known = [...ABSENCE_CLAIMS, ...(losses.length > 0 ? LOSS_CLAIMS : [])]
  if (hasLostRequest) known.push('undelivered', 'mustRetry')
  const last = rests.at(-1)
  const isEnding = (rest: RestSlides) =>
    rest === last && rest.isStuck && !rest.claims.every(({ id }) => known.includes(id))
  const extras = rests.filter((rest) => rest.topic === 'violation' || isEnding(rest))
  const slides = new Map<RestSlides, RunSlide>(extras.map((rest) => [rest, rest]))
  const told = rests.flatMap((rest) => rest.told ?? [])
  const lastOutcome = rests.findLast((rest) => rest.loss || (rest.told && isKeyBeat(rest.told)))
  const hasEpilogue = extras.some(isEnding) || lastOutcome?.loss !== undefined
  for (const beats of pickShortVersion(told, ROOM - extras.length - losses.length, hasEpilogue)) {
    const group = rests.filter((rest) => rest.told !== undefined && beats.includes(rest.told))
    const latest = group.at(-1) as RestSlides
    // After a bug or a lost disk, each commit's caption says what is in doubt.
    const canShareSlide =
      group.length > 1 && group.every(({ claims }) => claims.some(({ id }) => id === 'neverLost'))
    if (canShareSlide) slides.set(latest, createCommitsSlide(beats, latest))
    else for (const rest of group) slides.set(rest, rest.short ?? rest)
  }
  return slides
}

/** One slide stands for all the stages in which a leader looks for a conflict, so it also names their rule. */
function nameCheck(slide: RunSlide): RunSlide {
  const { step, answer } = slide
  if (answer?.id !== 'appendEntries.prevLog' || answer.caveat !== null) return slide
  const rule = t(
    'This is the consistency check: a follower accepts entries only if the entry before them matches.',
  )
  return { ...slide, step: { ...step, text: joinSentences(step.text, rule) } }
}
