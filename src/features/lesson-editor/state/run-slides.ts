// Steps through a run as the › button does, and makes a slide of each rest. The teacher then chooses among the
// episodes, each short or in full, which takes no further simulation.

import { min, range, sort, sum, union } from 'd3-array'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import type { Beat } from '#analysis/story/beat.ts'
import { type Cursor, cursorAt } from '#analysis/story/cursor.ts'
import { isCampaign } from '#analysis/story/elections.ts'
import { suggestTitle } from '#content/narration/run-title.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { micros, WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { findAdjacentRest } from '#engine/client/run/find-rest.ts'
import type { Run } from '#engine/client/run/run.ts'
import { toSeekPosition } from '#engine/client/schedule/frame-position.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { findCaptionSubject, toCaptionSubject } from '#narrator/subject/caption-subject.ts'
import { FROZEN_LOG_WINDOW } from '#services/lesson-player/frozen-run.ts'
import { divideRests, getFirstRest, getLastRest, type RestOutline, type RunPart } from './episode-rests.ts'
import {
  createClosingSlide,
  createLossSlide,
  createOpeningSlide,
  createRestSlide,
  type RunSlide,
} from './rest-slides.ts'
import { hasKeyBeat, pickShortSlides, type RestSlides } from './short-slides.ts'

/** All the slides that a run can give. */
export interface RunSlides {
  readonly rests: readonly RestSlides[]
  /** The slides of the short version, by the index of their rest. */
  readonly shortSlides: ReadonlyMap<number, readonly RunSlide[]>
  /** Says what is done to the cluster. It is in English, like a scenario's name. */
  readonly topic: string | undefined
  readonly parts: readonly RunPart[]
  /** The slides that set the scene for the parts, by the index of the rest that each comes before. */
  readonly openings: ReadonlyMap<number, RunSlide>
  /** Whether rests before or after these were left out, because the run has too many. */
  readonly isExcerpt: boolean
}

/** Which stretch of a run to make slides of. */
export interface RunExtent {
  /** The position after which to begin. By default, the start of the run. */
  readonly from?: Cursor | undefined
  /** How far the user has played the run, in µs. The script is followed to its end in any case. */
  readonly watchedTo: number
  readonly signal?: AbortSignal | undefined
  /** Called after each rest with an estimate of the progress, from 0 to 1. */
  readonly onProgress?: ((done: number) => void) | undefined
}

/** With their openings, this many rests still fit into a lesson. */
export const MAX_RESTS = 300

/**
 * After what was scripted or watched, the run gets this many of the longest election timeouts to settle. One that
 * never does is left sooner, after a number of further elections and commands.
 */
const SETTLING = { timeouts: 10, rounds: 8 } as const
const ROUND_TOPICS: readonly RestOutline['topic'][] = ['timeout', 'preVote', 'request']

const START: Cursor = { at: 0, eventCount: 0 }

/**
 * Makes the slides of a run, and divides them among its episodes.
 * @param run A started run of the slides' scene that nothing else uses.
 * @throws If the simulation fails, or `extent.signal` aborts.
 */
export async function makeRunSlides(run: Run, extent: RunExtent): Promise<RunSlides> {
  const { rests, records, isCutShort } = await stepThrough(run, extent)
  const workloadEvents = new Set(records.facts.filter(isWorkloadRequest).map(({ event }) => event))
  const { story } = run.player.steppingSchedule
  const beats = story.beats.filter(({ event }) => event <= (records.facts.at(-1)?.event ?? -1))
  const episodes = findEpisodes(story, records.messages, beats)
  const parts = divideRests(rests, episodes, ({ start }) => workloadEvents.has(start.event))
  const topic = suggestTitle(records.facts.map(({ fact }) => fact))
  const openings = new Map<number, RunSlide>()
  for (const index of parts.map(getFirstRest)) {
    const frame = await fetchFrame(run, { at: 0, eventCount: rests[index]?.firstEvent ?? 0 })
    openings.set(index, createOpeningSlide(run.state.getState().scenario, frame))
  }
  const isExcerpt = isCutShort || extent.from !== undefined
  return { rests, shortSlides: pickShortSlides(rests), topic, parts, openings, isExcerpt }
}

const isWorkloadRequest = ({ fact }: FactRecord): boolean =>
  fact.kind === 'ClientSent' && fact.client === WORKLOAD_CLIENT_ID

async function stepThrough(run: Run, { from = START, watchedTo, signal, onProgress }: RunExtent) {
  const { player, state } = run
  const endsAt = Math.max(watchedTo, state.getState().scenario.script.at(-1)?.at ?? 0)
  const rests: RestSlides[] = []
  // A long run evicts its old records, so they are copied along the way.
  const records = { facts: [] as FactRecord[], messages: [] as MessageRecord[] }
  let laterRounds = 0
  player.setLogWindow(FROZEN_LOG_WINDOW)
  await player.settled()
  await player.seek({ cursor: from, telling: player.steppingSchedule.telling, rest: 'beat' })
  while (rests.length < MAX_RESTS) {
    const next = await findAdjacentRest(run, 1, () => signal?.aborted === true)
    signal?.throwIfAborted()
    await player.seek(next)
    const { settings, eventCount } = getShownFrame(run)
    const settledAt = endsAt + SETTLING.timeouts * settings.electionTimeoutMax
    if (next.rest === 'heartbeats' || next.cursor.at > settledAt) break
    const shown = readRest(run)
    if (shown === null) continue
    if (next.cursor.at > endsAt && !shown.isStuck && ROUND_TOPICS.includes(shown.topic)) laterRounds++
    // Split votes usually end by chance, so their outcome is worth waiting for.
    if (shown.topic === 'splitVote') laterRounds = 0
    if (laterRounds > SETTLING.rounds) break
    rests.push(shown)
    const shareOfTime = (next.cursor.at - from.at) / (Math.max(endsAt, next.cursor.at) - from.at + 1)
    onProgress?.(Math.max(shareOfTime, rests.length / MAX_RESTS))
    copyNewRecords(run.records.facts, records.facts, eventCount)
    copyNewRecords(run.records.messages, records.messages, eventCount)
  }
  const isCutShort = rests.length === MAX_RESTS
  const closing = isCutShort ? null : await readUnsettledEnd(run, rests.at(-1))
  return { rests: closing === null ? rests : [...rests, closing], records, isCutShort }
}

/** Returns a slide about what the last rest leaves unsettled, unless that is the rest's own subject. */
async function readUnsettledEnd(run: Run, last: RestSlides | undefined): Promise<RestSlides | null> {
  if (last === undefined || last.isStuck || last.topic === 'violation') return null
  const { latencyMax } = (await fetchFrame(run, cursorAt(last.step.at))).settings
  const at = micros(last.step.at + 2 * latencyMax)
  const slide = createClosingSlide(last.step, await fetchFrame(run, cursorAt(at)), at)
  return (
    slide && {
      ...last,
      ...slide,
      autoBeat: undefined,
      shortSlide: undefined,
      lostWriteSlide: undefined,
      isStuck: true,
    }
  )
}

/** Returns the rest at which a run is paused, or `null` if it has no caption. */
function readRest(run: Run): RestSlides | null {
  const { stepping } = run.state.getState()
  const moment = run.player.getMoment()
  const subject = moment && findCaptionSubject(moment)
  if (moment === null || subject === null) return null
  const beat = moment.frame.violation === null ? moment.beat : null
  const slide = createRestSlide(run, subject, moment)
  const autoBeat = moment.schedule.story.beats.findLast(
    ({ level, position }) => stepping === 'beat' && level !== 'detail' && position === beat?.position,
  )
  return {
    ...slide,
    shortSlide: autoBeat && createShortSlide(run, autoBeat, moment, slide),
    lostWriteSlide: stepping === 'beat' ? createLossSlide(slide, moment) : undefined,
    autoBeat,
    firstEvent: subject.firstEvent,
    lastEvent: Math.max(subject.firstEvent, ...subject.neighbors.map(({ event }) => event)),
    topic: beat?.topic ?? 'violation',
    isStuck: stepping === 'stuck',
  }
}

/** Returns a rest's `slide` for the short version, which lacks the rests before it. */
function createShortSlide(run: Run, autoBeat: Beat, moment: PlaybackMoment, slide: RunSlide): RunSlide {
  // A summary names all the commands that were under way together. An election's own stages say more than its
  // summaries, but a campaign must also say why the candidate timed out.
  const namesMore = autoBeat.facts.length > (moment.beat?.facts.length ?? 0)
  if (!autoBeat.isSummary || !(namesMore || isCampaign(autoBeat))) return slide
  const stage = namesMore ? autoBeat.stage : moment.beat?.stage
  return createRestSlide(run, toCaptionSubject({ ...autoBeat, stage }, moment), moment)
}

/** @throws If the simulation has failed, which stepping cannot tell from an idle one. */
function getShownFrame({ player, state }: Run): Frame {
  const moment = player.getMoment()
  if (moment === null || state.getState().status.kind === 'failed')
    throw new Error('the simulation has failed')
  return moment.wholeFrame
}

async function fetchFrame(run: Run, position: Cursor): Promise<Frame> {
  const frame = await run.frameAt(toSeekPosition(position), FROZEN_LOG_WINDOW)
  if (frame === null) throw new Error('the simulation has failed')
  return frame
}

function copyNewRecords<T extends { readonly event: number }>(
  source: readonly T[],
  copy: T[],
  eventCount: number,
): void {
  const lastCopied = copy.at(-1)?.event ?? -Infinity
  const first = countLeadingMatches(source, ({ event }) => event <= lastCopied)
  for (const record of source.slice(first)) if (record.event < eventCount) copy.push(record)
}

/** Returns the parts that are chosen at first: those that the short version draws on. A routine one needs a violation. */
export function suggestParts({ rests, parts, shortSlides }: RunSlides): readonly RunPart[] {
  const suggested = parts.filter((part) =>
    part.rests.some(
      (index) => shortSlides.has(index) && (!part.isRoutine || rests[index]?.topic === 'violation'),
    ),
  )
  const [first, ...later] = suggested
  if (first === undefined) return parts.slice(0, 1)
  // A first election that simply succeeds only sets the scene.
  const isScene = first.rests.every((index) => !shortSlides.has(index) || rests[index]?.topic === 'newLeader')
  return isScene && later.length > 0 ? later : suggested
}

/** Lists the rests of a part's short version. If none matters to the run, that is the part's outcome. */
function listShortRests({ rests, shortSlides }: RunSlides, part: RunPart): number[] {
  const own = part.rests.filter((index) => shortSlides.has(index))
  return own.length > 0
    ? own
    : [part.rests.findLast((index) => hasKeyBeat(rests[index])) ?? getLastRest(part)]
}

/** Counts the slides of a part's short version. */
export const countShortSlides = (slides: RunSlides, part: RunPart): number =>
  sum(listShortRests(slides, part), (index) => slides.shortSlides.get(index)?.length ?? 1)

/**
 * Lists the slides of some parts in the order of the run, each rest once. One slide sets the scene, and another does
 * so wherever something that matters was left out.
 * @param full The parts that get every rest. The others are short.
 */
export function listSlides(
  slides: RunSlides,
  chosen: readonly RunPart[],
  full: readonly RunPart[],
): RunSlide[] {
  const { rests, parts, openings, shortSlides } = slides
  const matters = (index: number) =>
    shortSlides.has(index) && parts.some((part) => !part.isRoutine && part.rests.includes(index))
  const inFull = union(...chosen.filter((part) => full.includes(part)).map((part) => part.rests))
  const indexes = sort(union(inFull, ...chosen.map((part) => listShortRests(slides, part))))
  return indexes.flatMap((index, i) => {
    const rest = rests[index] as RestSlides
    const own = inFull.has(index) ? [rest] : (shortSlides.get(index) ?? [rest.shortSlide ?? rest])
    const previous = indexes[i - 1]
    const skipped = range((previous ?? -1) + 1, index)
    const start = min(chosen.map(getFirstRest).filter((first) => first === index || skipped.includes(first)))
    const opening = start === undefined ? undefined : openings.get(start)
    if (opening === undefined) return own
    if (previous === undefined) return [opening, ...own]
    if (!skipped.some(matters)) return own
    return [{ ...opening, step: { ...opening.step, title: t('Later in the run') } }, ...own]
  })
}
