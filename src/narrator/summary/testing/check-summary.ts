import { dequal } from 'dequal'
import { MANUAL_CLIENT_ID } from '#core/base/ids.ts'
import { isKeyValueCommand, isSamePayload } from '#core/raft/model/commands.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { formatSummaryText, type NamedCommand, type NamedEntry, type SummaryClaim } from '../sentences.ts'
import { summarizeRun } from '../summarize.ts'
import { MAX_PANELS, type RunSummary, type SummaryPanel } from '../summary.ts'
import { ELECTION_ORACLES } from './election-oracles.ts'
import { FAULT_ORACLES } from './fault-oracles.ts'
import { deriveHistory, isSameEntry, type RunHistory } from './history.ts'
import { listWrongMarks } from './marks.ts'
import { listOmissionsOfPanel, listOmissionsOfSummary } from './omissions.ts'
import { type Oracles, Part, type Verdict } from './part.ts'
import { replayRun } from './replay.ts'
import { OUTCOME_ORACLES, STATE_ORACLES } from './state-oracles.ts'
import { countUntoldFaults } from './untold-faults.ts'
import { WRITE_ORACLES } from './write-oracles.ts'

/** A run, and the position up to which it is summarized. */
export interface RunToSummarize {
  readonly setup: SimulationConfig
  readonly end: RunPosition
}

/** Runs `summarizeRun` to its end. */
export function summarize({ setup, end }: RunToSummarize): RunSummary {
  const progress = summarizeRun(setup, end)
  for (let step = progress.next(); ; step = progress.next()) if (step.done) return step.value
}

/** Describes everything that is false or missing in a run's summary. */
export function listSummaryProblems(summary: RunSummary, { setup, end }: RunToSummarize): string[] {
  const run = deriveHistory(replayRun(setup, end))
  const whole = new Part(run, 0, run.steps.length - 1)
  const context = { summary, sentences: [] }
  return [
    ...[...summary.setup, ...summary.outcome].flatMap((claim) =>
      listClaimProblems(claim, checkClaim(claim, whole, context), run),
    ),
    ...listOmissionsOfSummary(summary, run),
    ...summary.panels.flatMap((panel, i) =>
      listPanelProblems(panel, summary, run).map((problem) => `panel ${i + 1}: ${problem}`),
    ),
  ]
}

export const listClaims = ({ setup, panels, outcome }: RunSummary): SummaryClaim[] => [
  ...setup,
  ...panels.flatMap(({ heading, sentences }) => [heading, ...sentences]),
  ...outcome,
]

/** What the sentences about the summary itself need to know. */
interface Context {
  readonly summary: RunSummary
  /** Those of the claim's panel. */
  readonly sentences: readonly SummaryClaim[]
}

const createOracles = ({ summary, sentences }: Context): Oracles => ({
  ...ELECTION_ORACLES,
  ...WRITE_ORACLES,
  ...FAULT_ORACLES,
  ...STATE_ORACLES,
  ...OUTCOME_ORACLES,
  omitsFaults: ({ count }, part) => count > 0 && count <= countUntoldFaults(sentences, part).atMost,
  merges: ({ count }, { steps }) =>
    count > 1 && count <= steps.length + 1 && summary.panels.length >= MAX_PANELS,
})

const checkClaim = (claim: SummaryClaim, part: Part, context: Context): Verdict =>
  createOracles(context)[claim.id](claim as never, part)

function listPanelProblems(panel: SummaryPanel, summary: RunSummary, run: RunHistory): string[] {
  const { from, to, heading, sentences } = panel
  if (from.eventCount > to.eventCount || to.eventCount >= run.steps.length)
    return ['is not a part of the run']
  const part = new Part(run, from.eventCount, to.eventCount)
  const claims = [heading, ...sentences]
  const verdicts = claims.map((claim) => checkClaim(claim, part, { summary, sentences }))
  const hasSilentFaults =
    countUntoldFaults(sentences, part).atLeast > 0 && !sentences.some(({ id }) => id === 'omitsFaults')
  return [
    ...claims.flatMap((claim, i) => listClaimProblems(claim, verdicts[i] as Verdict, run)),
    ...(isInOrder(verdicts) ? [] : [`is out of order: ${formatSummaryText(sentences)}`]),
    ...(hasSilentFaults ? ['omits faults without saying so'] : []),
    ...listWrongMarks(panel, part).map((mark) => `wrong ${mark}`),
    ...listOmissionsOfPanel(panel, part),
  ]
}

/** Whether each sentence about events can stand at one of its steps, so that no step is before the last one's. */
function isInOrder(verdicts: readonly Verdict[]): boolean {
  let reached = 0
  for (const verdict of verdicts) {
    if (typeof verdict === 'boolean' || verdict.length === 0) continue
    reached = Math.min(...verdict.map(({ eventCount }) => eventCount).filter((count) => count >= reached))
  }
  return reached < Infinity
}

function listClaimProblems(claim: SummaryClaim, verdict: Verdict, run: RunHistory): string[] {
  const text = formatSummaryText([claim])
  const problems = {
    false: typeof verdict === 'boolean' ? !verdict : verdict.length === 0,
    malformed: /^$|[{}#]|<\/?b>|undefined|NaN|\[object/.test(text.replaceAll(/\{S[^}]*\}/g, '')),
    misnamed: !hasRightNames(claim, run),
  }
  return Object.entries(problems).flatMap(([problem, isFound]) =>
    isFound ? `${problem} ${claim.id}: ${text}` : [],
  )
}

/** Checks the flags that tell equal commands apart. */
function hasRightNames(claim: SummaryClaim, { gains, operations }: RunHistory): boolean {
  // A list that has all the entries with one command needs no indexes.
  const isNamedRight = (entry: NamedEntry, _: number, list: readonly NamedEntry[]) =>
    !isKeyValueCommand(entry.command) ||
    entry.isAmbiguous ===
      gains.some(
        ({ entry: other }) =>
          isSamePayload(entry.command, other.command) && !list.some((named) => isSameEntry(named, other)),
      )
  const isSentBefore = ({ client, serial, command }: NamedCommand) =>
    client === MANUAL_CLIENT_ID &&
    operations.findLast((old) => old.client === client && old.serial < serial && dequal(old.command, command))
      ?.result === null
  return (
    (!('entries' in claim) || claim.entries.every(isNamedRight)) &&
    (!('earlier' in claim) || claim.earlier.every(isNamedRight)) &&
    (!('commands' in claim) || claim.commands.every((named) => named.isRepeat === isSentBefore(named)))
  )
}
