// Writes lesson steps (slides) about a simulated run, in the words of the captions that playback would show:
//
// 1. Simulate the run, and collect its *facts*, the structured records of what happened in each event.
// 2. Let `outlineRun` choose the *key events*, those important enough for a step.
// 3. Seek to each of them, and turn its caption into the step's title and text.
// 4. Add a last step about the state in which the cluster ends up.
//
// A *frame* is the cluster's state at one position. A *claim* is one sentence of a caption, as an ID with values.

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

/** The most steps that a run is turned into, including the last one about its outcome. */
const MAX_STEPS = 40
/** How long to simulate after the script ends, in maximum election timeouts. It allows for several split votes. */
const SETTLING_TIMEOUTS = 10
/** A long run evicts old records from its cache, so facts are collected in batches that are small enough to fit. */
const EVENTS_PER_BATCH = 500

/**
 * Returns steps for a run's key events, and then one for the state in which it settles. `omittedCount` is the
 * number of steps that were left out before that last one because the run is too long.
 * @param scene The scenario that `simulation` runs.
 * @param watchedTo How far the user has played the run, in µs. The whole script is covered in any case.
 * @param from Leaves out the key events up to this position, because other steps explain them.
 */
export async function narrateRun(
  scene: Scenario,
  simulation: Simulation,
  watchedTo: number,
  from?: StoredPosition,
): Promise<{ readonly steps: readonly NarratedStep[]; readonly omittedCount: number }> {
  const scriptEnd = scene.script.at(-1)?.at ?? 0
  const { settings } = await simulation.frameAt(positionAtTime(scriptEnd))
  const until = Math.max(watchedTo, scriptEnd + SETTLING_TIMEOUTS * settings.electionTimeoutMax)
  const firstEvent = from === undefined ? 0 : (await simulation.frameAt(toRunPosition(from))).eventCount
  // The outline has a list of key events for each step. Some simultaneous events, such as cut links, share a step.
  const outline = outlineRun(await collectFacts(simulation, until)).filter((items) =>
    items.some(({ record }) => record.event >= firstEvent),
  )

  const steps: NarratedStep[] = []
  for (const items of outline.slice(0, MAX_STEPS - 1)) {
    const { event } = (items.at(-1) as OutlineItem).record
    const frame = await simulation.frameAt({ kind: 'events', eventCount: event + 1 })
    steps.push(narrateItems(scene, items, toMoment(frame, simulation.records)))
  }

  // Replies and commit indexes are still in flight after the last key event, so wait one more election timeout.
  const lastKeyEventAt = outline.flat().at(-1)?.record.at ?? 0
  const settledAt = Math.max(scriptEnd, lastKeyEventAt) + settings.electionTimeoutMax
  const lastFrame = await simulation.frameAt(positionAtTime(Math.min(settledAt, until)))
  return { steps: [...steps, narrateOutcome(scene, lastFrame)], omittedCount: outline.length - steps.length }
}

const positionAtTime = (at: number): RunPosition => ({ kind: 'time', at: micros(Math.floor(at)) })

/** Simulates from the start to a time (µs) or the end of the run, and returns the facts that an outline needs. */
async function collectFacts(simulation: Simulation, until: number): Promise<FactRecord[]> {
  const { records } = simulation
  const facts: FactRecord[] = []
  for (let batchStart = 0; ; batchStart += EVENTS_PER_BATCH) {
    const eventCount = batchStart + EVENTS_PER_BATCH
    const frame = await simulation.frameAt({ kind: 'events', eventCount })
    const batch = records.facts.slice(records.factsUpTo(batchStart), records.factsUpTo(eventCount))
    facts.push(...batch.filter((record) => record.at <= until && canAffectOutline(record)))
    const hasRunEnded = frame.eventCount < eventCount
    if (frame.at > until || hasRunEnded) return facts
  }
}

const createStep = (scene: Scenario, frame: Frame): LessonStep => ({
  ...BLANK_STEP,
  scene,
  at: frame.at,
  // Several events can share the time `at`. This is how many of those have run.
  skip: frame.eventCountNow,
  shows: choosePanes(frame),
})

/**
 * Returns the input that captions need, as if playback were paused just after a frame's last event. Every event gets
 * the age 0, so that the caption treats whatever the step describes as recent.
 */
const toMoment = (frame: Frame, records: RunRecordsCache): PlaybackMoment => ({
  frame,
  position: { at: frame.at, eventCount: frame.eventCount },
  // No command or log repair is being shown stage by stage.
  stages: [],
  hasStages: false,
  request: null,
  findRepairOf: () => undefined,
  now: frame.at,
  // The last event's animation, which runs from 0 to 1, has finished.
  transition: 1,
  facts: records.facts,
  factCount: records.factsUpTo(frame.eventCount),
  messages: records.messages,
  statusChanges: records.statusChanges,
  ageOf: () => 0,
})

/**
 * Returns the step for some key events. Its title and text are their captions, and its speaker notes describe the last
 * event in Raft terminology.
 */
function narrateItems(scene: Scenario, items: readonly OutlineItem[], moment: PlaybackMoment): NarratedStep {
  const subjects = items.map((item) => findSubject(item, moment))
  const claims = subjects.flatMap((subject) => chooseCaption(subject, moment).claims)
  const { event: technicalDescription } = buildCaptionText(subjects.at(-1) as CaptionSubject, moment)
  const step = {
    ...createStep(scene, moment.frame),
    ...toTitleAndText(claims.map(formatClaim)),
    notes: technicalDescription,
    targets: listTargets(items),
  }
  return { step, claims }
}

/** Returns the *subject* of an item's caption: the events to describe, in the form that `chooseCaption` takes. */
function findSubject(item: OutlineItem, moment: PlaybackMoment): CaptionSubject {
  // Captions compare records by identity. After a seek in a long run, the cache may hold new objects for the same
  // facts, so replace each record with its equal in the cache.
  const facts = item.facts.map(
    (record) => moment.facts.find((other) => other.event === record.event && dequal(other, record)) ?? record,
  )
  const subject = findSubjectOfGroup({ ...item, facts, event: item.record.event }, moment) as CaptionSubject
  // `isPausedHere` keeps the caption on these events, in place of a summary of the cluster's state.
  return { ...subject, isPausedHere: true }
}

/** Lists the servers, entries and links to highlight for some key events, without duplicates. */
function listTargets(items: readonly OutlineItem[]): HighlightTarget[] {
  return items
    .flatMap(({ kind, facts }) => facts.filter(({ fact }) => fact.kind === kind))
    .flatMap(({ fact }) => findHighlightTargetsForFact(fact))
    .filter((target, i, all) => i === all.findIndex((other) => dequal(other, target)))
    .slice(0, MAX_HIGHLIGHT_TARGETS)
}

/**
 * Returns the last step. It describes the safety violation that halts the run, or else who leads or what is still
 * unsettled. A slide has space to explain one problem, so it only names the others, and the speaker notes explain them.
 */
function narrateOutcome(scene: Scenario, frame: Frame): NarratedStep {
  const step = createStep(scene, frame)
  if (frame.violation !== null)
    return { step: { ...step, ...toTitleAndText(describeSafetyViolation(frame.violation)) }, claims: [] }
  // The first sentence of a status is its headline. An idle cluster's other sentences only invite the user to act.
  const [main, ...others] = describeClusterStatus(frame).map(({ claims, isIdle }) =>
    isIdle ? claims.slice(0, 1) : claims,
  )
  if (main === undefined) return { step: { ...step, title: t('The outcome') }, claims: [] }
  const claims = [...main, ...others.flatMap((other) => other.slice(0, 1))]
  const notes = joinSentences(...others.flat().map(formatClaim))
  return { step: { ...step, ...toTitleAndText(claims.map(formatClaim)), notes }, claims }
}

/** Makes the first sentence the title and the others the text. A repeated sentence is used once. */
function toTitleAndText(sentences: readonly string[]): Pick<LessonStep, 'title' | 'text'> {
  const [first = '', ...rest] = new Set(sentences)
  return { title: toTitle(first), text: joinSentences(...rest) }
}
