import { replayEvent } from '#analysis/causes/causal-events.ts'
import type { RecoveryCounterexample, RecoveryFailure, RecoveryObstacle } from '#analysis/search/recovery.ts'
import { micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { ENGINE_VERSION } from '#core/scenario/scenario.ts'
import { highlightServers, MAX_SCENARIO_STEPS, type ScenarioStep } from '#core/scenario/step.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { captionsToSteps } from './caption-steps.ts'
import { type CaptionedEvent, captionCausalEvents } from './captions.ts'
import {
  type CounterexampleScenario,
  formatCounterexampleName,
  NULL_CHECKER,
} from './counterexample-scenario.ts'
import {
  describeEndOfFaults,
  describeLikelyRecoveryCauses,
  describeRecoveryObstacle,
  describeRecoveryTimeout,
} from './recovery-text.ts'

/**
 * Turns a run that did not recover into a scenario that opens where the faults have just stopped, so that playing it
 * shows the cluster failing. Its steps cover the faults, that moment and the time limit.
 * @param title Names the deliberate bug, or is empty if there is none.
 */
export function buildRecoveryScenario(
  { failure }: RecoveryCounterexample,
  title: string,
): CounterexampleScenario {
  const { run, stoppedAt, timeLimit, obstacle } = failure
  const captions = captionInterventions(failure)
  const stopped = { at: stoppedAt, skip: replayUntilFaultsStop(failure).eventCountNow }
  const step = { targets: [], shows: [], question: null, notes: '' }
  const ending: ScenarioStep[] = [
    {
      ...step,
      ...stopped,
      text: joinSentences(
        `**${describeEndOfFaults(failure)}**`,
        describeRecoveryTimeout(failure),
        ...describeLikelyRecoveryCauses(failure),
      ),
    },
    {
      ...step,
      ...afterEventsAt(micros(stoppedAt + timeLimit)),
      text: joinSentences(`**${t('The time is up.')}**`, describeRecoveryObstacle(obstacle)),
      targets: highlightServers(...listStuckServers(obstacle)),
    },
  ]
  const { seed, servers, settings, initial, script } = run
  const scenario = {
    engine: ENGINE_VERSION,
    name: formatCounterexampleName(
      title,
      t('No recovery in {seconds} s', { seconds: timeLimit / 1_000_000 }),
    ),
    seed,
    servers,
    settings,
    initial,
    script,
    view: { ...stopped, selection: null },
    // The page adds an introduction.
    steps: [...captionsToSteps(captions), ...ending].slice(-MAX_SCENARIO_STEPS + 1),
  }
  return { scenario, captions }
}

/** Encodes the result of `buildRecoveryScenario` as a URL fragment (`#w…`) with the state hash where it opens. */
export const encodeRecoveryLink = (
  { failure }: RecoveryCounterexample,
  { scenario }: CounterexampleScenario,
): Promise<string> => encodeScenarioLink(scenario, hashWorldState(replayUntilFaultsStop(failure)))

function replayUntilFaultsStop({ run, stoppedAfterEvents }: RecoveryFailure): World {
  const world = new World(run)
  while (world.eventCount < stoppedAfterEvents && world.advance());
  return world
}

/** Captions the faults, their repairs and the new command. */
function captionInterventions({ run, stoppedAfterEvents }: RecoveryFailure): CaptionedEvent[] {
  const history = new SimulationHistory(run, () => NULL_CHECKER)
  history.seek(stoppedAfterEvents)
  const events = history.interventionEvents.filter((event) => event < stoppedAfterEvents)
  return captionCausalEvents(
    events.flatMap((event) => {
      const executed = replayEvent(history, event)
      if (executed === null) return []
      const subject = { kind: 'facts', facts: executed.facts } as const
      return [{ event, at: executed.at, skip: history.world.eventCountNow, subject, isMilestone: true }]
    }),
  )
}

const listStuckServers = (obstacle: RecoveryObstacle): number[] =>
  'leader' in obstacle ? [...new Set([obstacle.leader, ...obstacle.members.map(({ server }) => server)])] : []
