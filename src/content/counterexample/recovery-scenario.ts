import { replayEvent } from '#analysis/causes/causal-events.ts'
import type { RecoveryCounterexample, RecoveryFailure, RecoveryObstacle } from '#analysis/search/recovery.ts'
import { micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { ENGINE_VERSION } from '#core/scenario/scenario.ts'
import { highlightServers, type ScenarioStep } from '#core/scenario/step.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { NULL_CHECKER, SimulationHistory } from '#core/simulation/history/history.ts'
import { afterEventsAt, getWorldPosition, type StoredPosition } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { captionsToSteps, MAX_COUNTEREXAMPLE_STEPS } from './caption-steps.ts'
import { type CaptionedEvent, captionCausalEvents } from './captions.ts'
import { type CounterexampleScenario, formatCounterexampleName } from './counterexample-scenario.ts'
import {
  describeEndOfFaults,
  describeLikelyRecoveryCauses,
  describeRecoveryObstacle,
  describeRecoveryTimeout,
} from './recovery-text.ts'

const MICROS_PER_SECOND = 1_000_000

/**
 * Turns a run that did not recover into a scenario that opens where the faults have just stopped, so that playing it
 * shows the cluster failing. Its steps cover the faults, their end and the time limit.
 * @param title Names the deliberate bug, or is empty if there is none.
 */
export function buildRecoveryScenario(
  { failure }: RecoveryCounterexample,
  title: string,
): CounterexampleScenario {
  const { seed, servers, settings, initial, script } = failure.run
  const captions = captionInterventions(failure)
  const endOfFaults = getWorldPosition(replayUntilFaultsStop(failure))
  const steps = [...captionsToSteps(captions), ...buildClosingSteps(failure, endOfFaults)]
  const summary = t('No recovery in {seconds} s', { seconds: failure.timeLimit / MICROS_PER_SECOND })
  const scenario = {
    engine: ENGINE_VERSION,
    name: formatCounterexampleName(title, summary),
    seed,
    servers,
    settings,
    initial,
    script,
    view: { ...endOfFaults, selection: null },
    steps: steps.slice(-MAX_COUNTEREXAMPLE_STEPS),
  }
  return { scenario, captions }
}

/** Builds the last two steps: one where the faults end, and one at the time limit that says what is still wrong. */
function buildClosingSteps(failure: RecoveryFailure, endOfFaults: StoredPosition): ScenarioStep[] {
  const { stoppedAt, timeLimit, obstacle } = failure
  const defaults = { targets: [], shows: [], question: null, notes: '' }
  return [
    {
      ...defaults,
      ...endOfFaults,
      text: joinSentences(
        `**${describeEndOfFaults(failure)}**`,
        describeRecoveryTimeout(failure),
        ...describeLikelyRecoveryCauses(failure),
      ),
    },
    {
      ...defaults,
      ...afterEventsAt(micros(stoppedAt + timeLimit)),
      text: joinSentences(`**${t('The time is up.')}**`, describeRecoveryObstacle(obstacle)),
      targets: highlightServers(...listStuckServers(obstacle)),
    },
  ]
}

/**
 * Encodes the result of `buildRecoveryScenario` as the fragment of a link. It includes a hash of the cluster's state
 * where the scenario opens, with which the page can check that it replays the same run.
 */
export const encodeRecoveryLink = (
  { failure }: RecoveryCounterexample,
  { scenario }: CounterexampleScenario,
): Promise<string> => encodeScenarioLink(scenario, hashWorldState(replayUntilFaultsStop(failure)))

function replayUntilFaultsStop({ run, stoppedAfterEvents }: RecoveryFailure): World {
  const world = new World(run)
  while (world.eventCount < stoppedAfterEvents && world.advance());
  return world
}

/** Describes each intervention: the faults, their repairs and the new command. Each gets a step. */
function captionInterventions({ run, stoppedAfterEvents }: RecoveryFailure): CaptionedEvent[] {
  const history = new SimulationHistory(run, () => NULL_CHECKER)
  history.seek(stoppedAfterEvents)
  const events = history.interventionEvents.filter((event) => event < stoppedAfterEvents)
  return captionCausalEvents(
    events.flatMap((event) => {
      const executed = replayEvent(history, event)
      if (executed === null) return []
      const subject = { kind: 'facts', facts: executed.facts } as const
      return [{ event, at: executed.at, skip: history.world.eventCountAtTime, subject, isMilestone: true }]
    }),
  )
}

/** Returns the stable leader and the members that have not applied the new command, or none without such a leader. */
function listStuckServers(obstacle: RecoveryObstacle): number[] {
  if (!('leader' in obstacle)) return []
  const laggingServers = obstacle.members.map(({ server }) => server)
  return [...new Set([obstacle.leader, ...laggingServers])]
}
