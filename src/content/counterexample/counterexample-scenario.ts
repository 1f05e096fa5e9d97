import { findEventsBehindViolation } from '#analysis/causes/causal-events.ts'
import { findHarmlessFaults } from '#analysis/causes/harmless-faults.ts'
import type {
  Counterexample,
  FoundViolation,
  SearchableViolationKind,
} from '#analysis/search/counterexample.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { t } from '#core/i18n/translate.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { ENGINE_VERSION, type Scenario } from '#core/scenario/scenario.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { World } from '#core/simulation/world.ts'
import { captionsToSteps } from './caption-steps.ts'
import { type CaptionedEvent, captionCausalEvents } from './captions.ts'

/** A counterexample packaged as an ordinary scenario, with steps that lead up to the violation. */
export interface CounterexampleScenario {
  readonly scenario: Scenario
  /** Captions for all events that led to the violation, including those that are not steps. */
  readonly captions: readonly CaptionedEvent[]
}

/**
 * Turns a counterexample into a scenario that opens at the violation, with the offending server selected.
 * @param title Names the deliberate bugs that are switched on, or is empty if there are none.
 */
export function buildCounterexampleScenario(
  counterexample: Counterexample,
  title: string,
): CounterexampleScenario {
  const { setup, finding } = counterexample
  const { seed, servers, settings, initial, script } = setup
  const [offender] = finding.servers
  const view = {
    at: finding.at,
    skip: replayToViolation(counterexample).eventCountAtTime,
    selection: offender === undefined ? null : ({ kind: 'server', server: offender } as const),
  }
  // Each bug is switched on by a setting. If the violation also occurs without one of them, the title would blame a
  // bug that is not needed, so the name leaves the title out.
  const unneededBugs = findHarmlessFaults(setup, finding).settings
  const needsEveryBug = unneededBugs.length === 0
  const name = formatCounterexampleName(needsEveryBug ? title : '', summarizeFoundViolation(finding))
  const captions = captionCausalEvents(findEventsBehindViolation(createSafetyCheckedHistory(setup), finding))
  const steps = captionsToSteps(captions)
  const scenario = {
    engine: ENGINE_VERSION,
    name,
    seed,
    servers,
    settings,
    initial,
    script,
    view,
    steps,
  }
  return { scenario, captions }
}

/**
 * Encodes a counterexample as the fragment of a link. It includes a hash of the cluster's state at the violation, with
 * which the page can check that it replays the same run.
 */
export const encodeCounterexampleLink = (
  counterexample: Counterexample,
  { scenario }: CounterexampleScenario,
): Promise<string> => encodeScenarioLink(scenario, hashWorldState(replayToViolation(counterexample)))

/** Returns the simulation just after the event that caused the violation. */
function replayToViolation({ setup, finding }: Counterexample): World {
  const world = new World(setup)
  while (world.eventCount <= finding.event) {
    const hasAdvanced = world.advance()
    if (!hasAdvanced) break
  }
  return world
}

/** Formats a scenario name as `Title: Summary`, or just `Summary` if `title` is empty. */
export function formatCounterexampleName(title: string, summary: string): string {
  return title === '' ? summary : t('{rule}: {violation}', { rule: title, violation: summary })
}

const FINDING_SUMMARIES: Readonly<Record<SearchableViolationKind, string>> = {
  ElectionSafety: t('Two leaders in one term'),
  LeaderAppendOnly: t('A leader loses its own entry'),
  LogMatching: t('Logs do not match'),
  LeaderCompleteness: t('A leader lacks a committed entry'),
  StateMachineSafety: t('Different entries at one index'),
  TermsRise: t('A term decreases'),
  OneVote: t('Two votes in one term'),
  CommitRises: t('A commit index decreases'),
  IndexOrder: t('Applied before committed'),
  LogTermsRise: t('Terms in a log decrease'),
  StoreFollowsLog: t('State does not match the log'),
  CommittedStays: t('A committed entry on too few disks'),
  ExactlyOnce: t('A command applied twice'),
  TwoLeaders: t('Two leaders in one term'),
  CommitMovesBack: t('A commit index would decrease'),
  AcknowledgedPastLog: t('A leader lacks acknowledged entries'),
  ErasesCommitted: t('A committed entry would be erased'),
  Contradiction: t('A server cannot continue'),
  Linearizability: t('An impossible reply'),
}

/**
 * Returns a short title for a violation, such as `Two leaders in one term`. It says what has happened by then, and not
 * the harm that may follow. Some properties can be violated in a second way, which has a title of its own.
 */
export function summarizeFoundViolation({ kind, violation }: FoundViolation): string {
  if (violation?.kind === 'IndexOrder' && violation.commitIndex > violation.lastLogIndex)
    return t('A commit index is past the log')
  if (violation?.kind === 'CommitRises' && violation.variable === 'lastApplied')
    return t('A state machine moves back')
  if (violation?.kind === 'OneVote' && violation.votedFor === null) return t('A vote is forgotten')
  if (violation?.kind === 'LogTermsRise' && violation.term >= violation.before)
    return t('An entry from a future term')
  if (violation?.kind === 'LogMatching' && violation.isPast) return t('A log contradicts an earlier one')
  return FINDING_SUMMARIES[kind]
}
