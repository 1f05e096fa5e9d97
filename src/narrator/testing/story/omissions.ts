import { sum } from 'd3-array'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { InnerStage } from '#core/scenario/stages.ts'
import { type Change, listChanges } from './changes.ts'
import { type ClusterState, listClusterStates } from './cluster-state.ts'
import { makesStatement, type Statement } from './statements.ts'
import { listUnsettled, type Unsettled } from './unsettled.ts'
import type { CaptionSample, Viewing } from './viewer.ts'

/** How long a statement must be on screen in all, to be read. */
const READING_MS = 1000
/** How soon after a change it must have been told. */
const DEADLINE_MS = 5000
/** The caption of a candidacy also waits while up to four rivals are seen to time out, to name them all. */
const RIVALS_MS = 2400
/** The last stretch of a viewing, in which the explanations of what is unsettled may take turns. */
const ENDING_MS = 40_000

/** What becomes of the user's commands. It must be told even if the user interrupts. */
const COMMAND_OUTCOMES: readonly Change['kind'][] = ['commit', 'duplicate', 'loss']

/** The changes that a headline about repeated elections stands for. */
const PATTERN_STEPS: readonly Change['kind'][] = [
  'candidacy',
  'withdrawal',
  'splitVote',
  'victory',
  'stepDown',
  'catchUp',
]
/** The changes that need no caption while a click is waiting. */
const LEFT_OUT_OF_WAITS: readonly Change['kind'][] = ['candidacy', 'withdrawal', 'splitVote', 'stepDown']
const PATTERNS: readonly (Claim['id'] | undefined)[] = ['electionsRepeat', 'deposeEachOther']

/** Something that the captions should have said from `atMs` on. */
export interface Omission extends Statement {
  readonly atMs: number
}

/** Lists the changes that a viewing's captions do not tell, and what they leave unexplained at its end. */
export function listOmissions({ scenario, samples }: Viewing): Omission[] {
  const { eventCount, atMs: endMs } = samples.at(-1) as CaptionSample
  const states = listClusterStates(scenario, eventCount)
  const changes = listChanges(states, scenario.settings.latencyMax)
  const unsettled = listUnsettled(states.at(-1) as ClusterState, changes)
  const ending = samples.filter(({ atMs }) => atMs >= endMs - ENDING_MS)
  return [
    ...listUntoldChanges(changes, samples),
    ...unsettled.flatMap((item) => checkExplanation(item, ending)),
  ]
}

/** Lists the changes that no caption tells in time. Those just before the end of the samples are not due yet. */
export function listUntoldChanges(changes: readonly Change[], samples: readonly CaptionSample[]): Omission[] {
  const { atMs: endMs } = samples.at(-1) as CaptionSample
  return changes
    .flatMap((change) => checkChange(change, samples))
    .filter(({ atMs }) => atMs + DEADLINE_MS <= endMs)
}

/** Formats an omission, as in `stepDown S3 at 21.4 s`. */
export const formatOmission = ({ kind, server, command, atMs }: Omission): string =>
  [kind, server, command, `at ${atMs / 1000} s`].filter(Boolean).join(' ')

function checkChange(change: Change, samples: readonly CaptionSample[]): Omission[] {
  const later = listSamplesAfter(change.event, samples).filter((sample) => isOnScreen(change, sample))
  if (later.length === 0) return []
  const { atMs } = later[0] as CaptionSample
  const dueMs = atMs + (change.kind === 'candidacy' ? RIVALS_MS : 0)
  const timely = later.filter((sample) => sample.atMs < dueMs + DEADLINE_MS)
  if (isReadable(change, timely)) return []

  const isInterrupted = timely.some((sample) => sample.isInterrupted)
  if (COMMAND_OUTCOMES.includes(change.kind))
    return isInterrupted && isReadable(change, later) ? [] : [{ ...change, atMs }]
  if (isCutShort(change, timely, dueMs) || isSummedUp(change, timely)) return []
  if (LEFT_OUT_OF_WAITS.includes(change.kind) && isAmidWait(change, samples)) return []
  if (change.repeatsEvent === undefined) return [{ ...change, atMs }]

  const summary = { kind: 'repeatedElections', atMs } as const
  const series = listSamplesAfter(change.repeatsEvent, samples)
  // The user's next action can come before the summary, while the first defeats are still being told.
  const isEndedAtDefeat = later.some(
    (sample) => sample.isInterrupted && makesStatement(sample.claims, { kind: 'defeat' }),
  )
  return isInterrupted || isEndedAtDefeat || isReadable(summary, series) ? [] : [summary]
}

/** The stages of its event during which the picture does not show a change yet. */
const STAGES_BEFORE: Partial<Record<Change['kind'], readonly InnerStage[]>> = {
  stepDown: ['request'],
  erasure: ['request', 'roleChange', 'match'],
  loss: ['request', 'roleChange', 'match'],
  catchUp: ['request', 'roleChange', 'match', 'delete'],
  commit: ['append'],
  splitVote: ['roleChange', 'compare'],
}

const isOnScreen = ({ kind, event }: Change, { eventCount, stage }: CaptionSample): boolean =>
  eventCount > event + 1 || stage === undefined || !STAGES_BEFORE[kind]?.includes(stage)

/** Whether a step of an election happens under the steady caption that says why elections keep repeating. */
const isSummedUp = ({ kind }: Change, [first]: readonly CaptionSample[]): boolean =>
  PATTERN_STEPS.includes(kind) && PATTERNS.includes(first?.claims[0]?.id)

/** Whether a click is waiting as a change happens, or begins to before its caption is due. */
function isAmidWait({ event }: Change, samples: readonly CaptionSample[]): boolean {
  const index = samples.findIndex(({ eventCount }) => eventCount > event)
  const dueMs = (samples[index]?.atMs ?? 0) + RIVALS_MS
  return samples.slice(index - 1).some(({ atMs, isWaiting }) => isWaiting && atMs <= dueMs)
}

/** Whether the user's next action replaced the caption of a change, or left no time to read one. */
function isCutShort(change: Change, samples: readonly CaptionSample[], changeMs: number): boolean {
  return samples.some(
    ({ isInterrupted, atMs, claims }) =>
      isInterrupted && (atMs < changeMs + READING_MS || makesStatement(claims, change)),
  )
}

function checkExplanation(item: Unsettled, ending: readonly CaptionSample[]): Omission[] {
  const { atMs } = ending[0] as CaptionSample
  if (!isReadable(item, ending)) return [{ ...item, atMs }]
  const remedies = item.remedies.map((kind) => ({ kind, atMs }))
  return remedies.some((remedy) => isReadable(remedy, ending)) ? [] : remedies
}

function isReadable(statement: Statement, samples: readonly CaptionSample[]): boolean {
  return (
    sum(samples, ({ claims, durationMs }) => (makesStatement(claims, statement) ? durationMs : 0)) >=
    READING_MS
  )
}

const listSamplesAfter = (event: number, samples: readonly CaptionSample[]): CaptionSample[] =>
  samples.filter(({ eventCount }) => eventCount > event)
