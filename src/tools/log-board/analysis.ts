import { getLogBoardNumbering, type LogBoardCell, type LogBoardState } from '#analysis/logs/board.ts'
import { type Micros, serverId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import { findServersWithEntry } from './model/entry-loss.ts'
import type { LeaderHistoryReplay } from './model/replay.ts'
import { describeMissedCommitIndex } from './model/text/reachability.ts'
import {
  buildScenarioProducingLogs,
  describeSimulatorDifferences,
  withSimulatorNames,
} from './model/text/scenarios.ts'
import { formatServerList } from './model/text/server-labels.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/**
 * Returns the last entry that is stored on a majority and can still be lost (Raft Figure 8). Falls back to
 * the last entry on a majority, or `null` if there is none.
 */
export function pickLogEntryToExplain({ board, losses }: AnalyzedLogs): LogBoardCell | null {
  // Skip the hidden entries.
  const fillerCount = getLogBoardNumbering(board).placeholderCount
  const cells = board.flatMap(({ log }, s) =>
    log.map((_, i) => ({ server: serverId(s + 1), index: i + 1 }) satisfies LogBoardCell).slice(fillerCount),
  )
  const onMajority = cells
    .filter((cell) => findServersWithEntry(board, cell).length * 2 > board.length)
    .sort((a, b) => b.index - a.index)
  const canBeLost = ({ server, index }: LogBoardCell) => (losses[server - 1]?.[index - 1] ?? null) !== null
  return onMajority.find(canBeLost) ?? onMajority[0] ?? null
}

const START = beforeEventsAt(0 as Micros)
const STEP_DEFAULTS = { targets: [], shows: ['logs'], question: null, notes: '' } as const

/**
 * Builds the scenario that "Watch how" opens at time 0: an introduction, a step for each leader and a conclusion.
 * `replay` is the run from empty logs to the board's.
 * @param enteredCount How many of the board's servers the user entered. Any others were added because the logs
 *   are only possible in a larger cluster.
 */
export function buildWatchHowScenario(
  { board, replay }: { readonly board: LogBoardState; readonly replay: LeaderHistoryReplay },
  enteredCount = board.length,
): Scenario {
  const scenario = buildScenarioProducingLogs(board, replay)
  // That scenario opens at the end of its run.
  const endOfRun = { at: scenario.view.at, skip: scenario.view.skip }
  const introduction: ScenarioStep = {
    ...START,
    ...STEP_DEFAULTS,
    text: joinSentences(
      t(
        /* id: boardStepsStart */ 'Every cluster starts with empty logs. **Watch how this one ends up with the given logs.**',
      ),
      withSimulatorNames(board, () => describeAddedServers(board, enteredCount)),
      describeSimulatorDifferences(board),
      scenario.script.some(({ act }) => act.kind === 'SetVariable')
        ? t(
            /* id: boardSkipsElections */ 'To skip a long series of failed elections, this run sets a server’s term directly.',
          )
        : '',
    ),
  }
  const conclusion: ScenarioStep = {
    ...endOfRun,
    ...STEP_DEFAULTS,
    text: joinSentences(
      t(/* id: boardStepsEnd */ '**The servers now have the given logs.**'),
      // Say so if the run ends with a commit index other than the one that the user entered.
      replay.matchesCommitIndex ? '' : withSimulatorNames(board, () => describeMissedCommitIndex(board)),
    ),
  }
  return {
    ...scenario,
    steps: joinSteps(introduction, scenario.steps, conclusion),
    view: { ...scenario.view, ...START },
  }
}

/**
 * Puts the steps in order. If a leader's step is at the same time as the conclusion, their texts are joined. An empty
 * run gets a single step, with the conclusion's text.
 */
function joinSteps(
  introduction: ScenarioStep,
  leaderSteps: readonly ScenarioStep[],
  conclusion: ScenarioStep,
): ScenarioStep[] {
  const isRunEmpty = conclusion.at === 0
  if (isRunEmpty) return [{ ...introduction, text: conclusion.text }]
  const merged = leaderSteps.map((step) =>
    step.at === conclusion.at ? { ...step, text: joinSentences(step.text, conclusion.text) } : step,
  )
  const hasFinalStep = leaderSteps.at(-1)?.at === conclusion.at
  return hasFinalStep ? [introduction, ...merged] : [introduction, ...merged, conclusion]
}

function describeAddedServers(board: LogBoardState, enteredCount: number): string {
  const added = board.map((_, s) => serverId(s + 1)).slice(enteredCount)
  if (added.length === 0) return ''
  return t('{servers} {count, plural, one {was} other {were}} added to complete the cluster.', {
    servers: formatServerList(added),
    count: added.length,
  })
}
