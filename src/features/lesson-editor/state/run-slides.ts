// Steps through a run as the › button does, and makes a slide of each rest. The teacher then chooses among the
// episodes, which takes no further simulation.

import { sort, union } from 'd3-array'
import { findEpisodes } from '#analysis/episodes/find-episodes.ts'
import type { PlaybackPosition } from '#analysis/story/position.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord, MessageRecord } from '#core/simulation/history/records.ts'
import { findNextRest } from '#engine/client/run/find-rest.ts'
import type { Run } from '#engine/client/run/run.ts'
import { toSeekPosition } from '#engine/client/schedule/playback-position.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { FROZEN_LOG_WINDOW } from '#services/lesson-player/frozen-run.ts'
import { findCaptionSubject } from '#ui/cluster/caption/caption-subject.ts'
import {
  divideRests,
  getFirstRest,
  getLastRest,
  isFault,
  isUndecided,
  type RestOutline,
  type RunPart,
} from './episode-rests.ts'
import { createOpeningSlide, createRestSlide, type RunSlide } from './rest-slides.ts'

/** All the slides that a run can give. */
export interface RunSlides {
  readonly rests: readonly (RunSlide & RestOutline)[]
  readonly parts: readonly RunPart[]
  /** The slides that set the scene for the parts, by the index of the rest that each comes before. */
  readonly openings: ReadonlyMap<number, RunSlide>
  /** Whether rests before or after these were left out, because the run has too many. */
  readonly isExcerpt: boolean
}

/** Which stretch of a run to make slides of. */
export interface RunExtent {
  /** The position after which to begin. By default, the start of the run. */
  readonly from?: PlaybackPosition | undefined
  /** How far the user has played the run, in µs. The script is followed to its end in any case. */
  readonly watchedTo: number
  readonly signal?: AbortSignal | undefined
}

/** With their openings, this many rests still fit into a lesson. */
export const MAX_RESTS = 300

/**
 * After what was scripted or watched, the run gets this many of the longest election timeouts to settle. One that
 * never does is left sooner, after a number of further elections and commands.
 */
const SETTLING = { timeouts: 10, rounds: 8 } as const
const ROUND_TOPICS: readonly RestOutline['topic'][] = ['timeout', 'preVote', 'request']

const START: PlaybackPosition = { at: 0, eventCount: 0 }

/**
 * Makes the slides of a run, and divides them among its episodes.
 * @param run A started run of the slides' scene that nothing else uses.
 * @throws If the simulation fails, or `extent.signal` aborts.
 */
export async function makeRunSlides(run: Run, extent: RunExtent): Promise<RunSlides> {
  const { rests, records, isCutShort } = await stepThrough(run, extent)
  const workloadEvents = new Set(records.facts.filter(isWorkloadRequest).map(({ event }) => event))
  const parts = divideRests(rests, findEpisodes(records), ({ start }) => workloadEvents.has(start.event))
  const openings = new Map<number, RunSlide>()
  for (const index of parts.map(getFirstRest)) {
    const frame = await fetchFrame(run, { at: 0, eventCount: rests[index]?.firstEvent })
    openings.set(index, createOpeningSlide(run.state.getState().scenario, frame))
  }
  return { rests, parts, openings, isExcerpt: isCutShort || extent.from !== undefined }
}

const isWorkloadRequest = ({ fact }: FactRecord): boolean =>
  fact.kind === 'ClientSent' && fact.client === WORKLOAD_CLIENT_ID

async function stepThrough(run: Run, { from = START, watchedTo, signal }: RunExtent) {
  const { player, state } = run
  const endsAt = Math.max(watchedTo, state.getState().scenario.script.at(-1)?.at ?? 0)
  const rests: (RunSlide & RestOutline)[] = []
  // A long run evicts its old records, so they are copied along the way.
  const records = { facts: [] as FactRecord[], messages: [] as MessageRecord[] }
  let laterRounds = 0
  player.setLogWindow(FROZEN_LOG_WINDOW)
  await player.settled()
  await player.jumpToRest('beat', from)
  for (let position = from; rests.length < MAX_RESTS; ) {
    const rest = await findNextRest(run, position, () => signal?.aborted === true)
    signal?.throwIfAborted()
    // This also tells a failed simulation from an idle one.
    const { settings, eventCount } = await fetchFrame(run, rest ?? position)
    const settledAt = endsAt + SETTLING.timeouts * settings.electionTimeoutMax
    if (rest === null || rest.at > settledAt) break
    await player.jumpToRest(rest.kind, rest)
    position = { ...player.getMoment()?.position, at: Math.floor(player.now) }
    const shown = readRest(run)
    if (shown === null) continue
    if (rest.at > endsAt && !shown.isStuck && ROUND_TOPICS.includes(shown.topic)) laterRounds++
    // Split votes usually end by chance, so their outcome is worth waiting for.
    if (shown.topic === 'splitVote') laterRounds = 0
    if (laterRounds > SETTLING.rounds) break
    rests.push(shown)
    copyNewRecords(run.records.facts, records.facts, eventCount)
    copyNewRecords(run.records.messages, records.messages, eventCount)
  }
  return { rests, records, isCutShort: rests.length === MAX_RESTS }
}

/** Returns the rest at which a run is paused, or `null` if it has no caption. */
function readRest(run: Run): (RunSlide & RestOutline) | null {
  const { stepping } = run.state.getState()
  const moment = run.player.getMoment()
  const subject = moment && findCaptionSubject(moment, { playing: false, stepping })
  if (moment === null || subject === null) return null
  const beat = moment.frame.violation === null ? moment.beat : null
  return {
    ...createRestSlide(run, subject, moment),
    firstEvent: subject.firstEvent,
    lastEvent: Math.max(subject.firstEvent, ...subject.neighbors.map(({ event }) => event)),
    topic: beat?.topic ?? 'violation',
    isStuck: stepping === 'stuck',
  }
}

async function fetchFrame(run: Run, position: PlaybackPosition): Promise<Frame> {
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

/** A longer suggestion is narrowed down, if it can be. */
const SUGGESTED_SLIDES = 20

/**
 * Returns the parts that are chosen at first: all but the routine ones. If that makes many slides, it keeps to what
 * the faults lead to, and then leaves out undecided elections. A violation always stays.
 */
export function suggestParts(slides: RunSlides): readonly RunPart[] {
  const { rests, parts } = slides
  const firstFault = rests.findIndex(isFault)
  const consequence = parts.map(getFirstRest).find((index) => index >= firstFault) ?? firstFault
  const hasViolation = (part: RunPart) => part.rests.some((index) => rests[index]?.topic === 'violation')
  const narrow = (from: readonly RunPart[], keeps: (part: RunPart) => boolean) =>
    from.some(keeps) ? from.filter((part) => keeps(part) || hasViolation(part)) : from
  // A command that is answered before the fault has led to anything is not part of its story.
  const isAffected = (part: RunPart) =>
    getLastRest(part) >= (isAnswered(part.episode) ? consequence : firstFault)
  let suggested = narrow(parts, (part) => !part.isRoutine || part === parts[0])
  for (const keeps of [isAffected, ({ episode }: RunPart) => !isUndecided(episode)])
    if (listSlides(slides, suggested).length > SUGGESTED_SLIDES) suggested = narrow(suggested, keeps)
  return suggested
}

const isAnswered = (episode: RunPart['episode']): boolean =>
  episode?.kind === 'command' && episode.outcome === 'answered'

/**
 * Lists the slides of some parts in the order of the run, each rest once. One slide sets the scene, and another does
 * so wherever a part follows rests that were left out.
 */
export function listSlides({ rests, openings }: RunSlides, chosen: readonly RunPart[]): RunSlide[] {
  const indexes = sort(union(...chosen.map((part) => part.rests)))
  return indexes.flatMap((index, i) => {
    const slide = rests[index] as RunSlide
    const opening = openings.get(index)
    const previous = indexes[i - 1]
    if (opening === undefined || previous === index - 1) return [slide]
    if (previous === undefined) return [opening, slide]
    return [{ ...opening, step: { ...opening.step, title: t('Later in the run') } }, slide]
  })
}
