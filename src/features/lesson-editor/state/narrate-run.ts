import { dequal } from 'dequal'
import { BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import { describeSafetyViolation } from '#content/narration/safety/safety.ts'
import { toTitle } from '#content/narration/split-off-title.ts'
import { micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type HighlightTarget, MAX_HIGHLIGHT_TARGETS } from '#core/scenario/step.ts'
import { type RunPosition, type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { RunRecordsCache } from '#engine/client/run/record-cache.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { type CaptionSubject, findSubjectOfGroup } from '#ui/cluster/caption/caption-subject.ts'
import { buildCaptionText, chooseCaption } from '#ui/cluster/caption/caption-text.ts'
import { describeClusterStatus } from '#ui/cluster/caption/status/cluster-status.ts'
import { choosePanes } from './moments.ts'
import { canAffectOutline, type OutlineItem, outlineRun } from './run-outline.ts'

/** A scenario that can be simulated to any position. `records` then covers the events that led up to it. */
export interface Simulation {
  readonly records: RunRecordsCache
  frameAt(position: RunPosition): Frame | Promise<Frame>
}

/** A step, with the claims that its title and text are made of. */
export interface NarratedStep {
  readonly step: LessonStep
  readonly claims: readonly Claim[]
}

/** Including the outcome. */
const MAX_STEPS = 40
/** How many of the longest election timeouts a cluster gets to come to rest. It allows for several split votes. */
const SETTLING_TIMEOUTS = 10
/** Few enough that their records are read before any is evicted. */
const EVENTS_PER_BATCH = 500

/**
 * Tells a run as steps, in the words of its captions: its key events in order, and then the state in which it comes to
 * rest. `omittedCount` is the number of steps that a long run loses before that last one.
 * @param watchedTo How far the user has played the run, in µs. The whole script is told in any case.
 * @param from Leaves out the key events up to this position, because other steps explain them.
 */
export async function narrateRun(
  scene: Scenario,
  simulation: Simulation,
  watchedTo: number,
  from?: StoredPosition,
): Promise<{ readonly steps: readonly NarratedStep[]; readonly omittedCount: number }> {
  const scriptEnd = scene.script.at(-1)?.at ?? 0
  const { settings } = await simulation.frameAt(toPosition(scriptEnd))
  const until = Math.max(watchedTo, scriptEnd + SETTLING_TIMEOUTS * settings.electionTimeoutMax)
  const firstEvent = from === undefined ? 0 : (await simulation.frameAt(toRunPosition(from))).eventCount
  const outline = outlineRun(await collectFacts(simulation, until)).filter((items) =>
    items.some(({ record }) => record.event >= firstEvent),
  )

  const steps: NarratedStep[] = []
  for (const items of outline.slice(0, MAX_STEPS - 1)) {
    const { event } = (items.at(-1) as OutlineItem).record
    const frame = await simulation.frameAt({ kind: 'events', eventCount: event + 1 })
    steps.push(narrateItems(scene, items, toMoment(frame, simulation.records)))
  }

  // Replies and commit indexes are still on their way after the last key event.
  const restsAt = Math.max(scriptEnd, outline.flat().at(-1)?.record.at ?? 0) + settings.electionTimeoutMax
  const last = await simulation.frameAt(toPosition(Math.min(restsAt, until)))
  return { steps: [...steps, narrateOutcome(scene, last)], omittedCount: outline.length - steps.length }
}

const toPosition = (at: number): RunPosition => ({ kind: 'time', at: micros(Math.floor(at)) })

/** Simulates from the start to a time (µs) or the end of the run, and returns the facts that an outline needs. */
async function collectFacts(simulation: Simulation, until: number): Promise<FactRecord[]> {
  const { records } = simulation
  const facts: FactRecord[] = []
  for (let first = 0; ; first += EVENTS_PER_BATCH) {
    const eventCount = first + EVENTS_PER_BATCH
    const frame = await simulation.frameAt({ kind: 'events', eventCount })
    const batch = records.facts.slice(records.factsUpTo(first), records.factsUpTo(eventCount))
    facts.push(...batch.filter((record) => record.at <= until && canAffectOutline(record)))
    if (frame.at > until || frame.eventCount < eventCount) return facts
  }
}

const createStep = (scene: Scenario, frame: Frame): LessonStep => ({
  ...BLANK_STEP,
  scene,
  at: frame.at,
  skip: frame.eventCountNow,
  shows: choosePanes(frame),
})

/** Returns the moment just after a frame's last event. All that a step tells is news, so nothing has aged. */
const toMoment = (frame: Frame, records: RunRecordsCache): PlaybackMoment => ({
  frame,
  position: { at: frame.at, eventCount: frame.eventCount },
  stages: [],
  repairsStagedUntil: 0,
  now: frame.at,
  transition: 1,
  facts: records.facts,
  factCount: records.factsUpTo(frame.eventCount),
  messages: records.messages,
  statusChanges: records.statusChanges,
  ageOf: () => 0,
})

/** The caption's headline becomes the title, and its technical line the speaker notes. */
function narrateItems(scene: Scenario, items: readonly OutlineItem[], moment: PlaybackMoment): NarratedStep {
  const subjects = items.map((item) => findSubject(item, moment))
  const claims = subjects.flatMap((subject) => chooseCaption(subject, moment).claims)
  const step = {
    ...createStep(scene, moment.frame),
    ...toTitleAndText(claims.map(formatClaim)),
    notes: buildCaptionText(subjects.at(-1) as CaptionSubject, moment).event,
    targets: listTargets(items),
  }
  return { step, claims }
}

function findSubject(item: OutlineItem, moment: PlaybackMoment): CaptionSubject {
  // A long run records its events again after a seek, and captions compare records by identity.
  const facts = item.facts.map(
    (record) => moment.facts.find((other) => other.event === record.event && dequal(other, record)) ?? record,
  )
  const subject = findSubjectOfGroup({ ...item, facts, event: item.record.event }, moment) as CaptionSubject
  return { ...subject, isPausedHere: true }
}

function listTargets(items: readonly OutlineItem[]): HighlightTarget[] {
  return items
    .flatMap(({ kind, facts }) => facts.filter(({ fact }) => fact.kind === kind))
    .flatMap(({ fact }) => findHighlightTargetsForFact(fact))
    .filter((target, i, all) => i === all.findIndex((other) => dequal(other, target)))
    .slice(0, MAX_HIGHLIGHT_TARGETS)
}

/**
 * A run ends with the violation that halts it, or else with who leads or what is still unsettled. A slide has room to
 * explain one problem, so it only names the others, and the speaker notes explain them.
 */
function narrateOutcome(scene: Scenario, frame: Frame): NarratedStep {
  const step = createStep(scene, frame)
  if (frame.violation !== null)
    return { step: { ...step, ...toTitleAndText(describeSafetyViolation(frame.violation)) }, claims: [] }
  const [main, ...others] = describeClusterStatus(frame).map(({ claims, isIdle }) =>
    isIdle ? claims.slice(0, 1) : claims,
  )
  if (main === undefined) return { step: { ...step, title: t('The outcome') }, claims: [] }
  const claims = [...main, ...others.flatMap((other) => other.slice(0, 1))]
  const notes = joinSentences(...others.flat().map(formatClaim))
  return { step: { ...step, ...toTitleAndText(claims.map(formatClaim)), notes }, claims }
}

function toTitleAndText(sentences: readonly string[]): Pick<LessonStep, 'title' | 'text'> {
  const [first = '', ...rest] = new Set(sentences)
  return { title: toTitle(first), text: joinSentences(...rest) }
}
