import { Check, CircleHelp, Play, X } from 'lucide-react'
import type { LogBasedElectionResult, LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { GlossaryText } from '#ui/components/GlossaryText.tsx'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { useOpenScenarioWithAutoplay } from '#ui/lesson/use-open-in-simulator.ts'
import { pickLogEntryToExplain, withStepsExplainingLogs } from './analysis.ts'
import type { LogBoardAnalysis } from './model/analyze.ts'
import { findServersWithEntry, type LogEntryOverwritePlan } from './model/entry-loss.ts'
import {
  askWhetherEntryIsSafe,
  describeEarlierEntries,
  describeElectionResultFromLogs,
  describeWhetherEntryIsSafe,
  REACHABILITY_VERDICTS,
  summarizeRunThatProducesLogs,
  withServerLabels,
} from './model/text/answers.ts'
import {
  buildEntryLossScenario,
  buildScenarioProducingLogs,
  buildScenarioStartingFromLogs,
  describeSimulatorDifferences,
} from './model/text/scenarios.ts'
import { explainUnreachableLogs } from './model/text/unreachable.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

interface Props {
  /** The latest analysis of the logs, or `null` until the first one arrives. */
  readonly analysis: AnalyzedLogs | null
  /** Whether the analysis predates the latest edit. */
  readonly isStale: boolean
  /** The selected log entry. The panel explains whether it can still be lost. */
  readonly cell: LogBoardCell | null
}

/**
 * Shows whether Raft can produce the user's logs, who can win an election, and whether an entry can be lost.
 */
export function LogAnalysisPanel({ analysis, isStale, cell }: Props) {
  if (analysis === null) return <p className="board-loading">{t('Analyzing the logs…')}</p>
  const { board, result, losses } = analysis
  // A newly added entry is not in the analysis yet.
  const isAnalyzed = cell !== null && board[cell.server - 1]?.log[cell.index - 1] !== undefined
  const activeCell = isAnalyzed ? cell : pickLogEntryToExplain(analysis)
  return (
    <div className="board-results" data-stale={isStale || undefined} aria-busy={isStale}>
      <ReachabilitySection board={board} result={result} />
      {result.kind !== 'impossible' && (
        <>
          <Candidates board={board} candidates={result.candidates} />
          {activeCell !== null && (
            <EntrySafety
              board={board}
              cell={activeCell}
              result={result}
              loss={losses[activeCell.server - 1]?.[activeCell.index - 1] ?? null}
            />
          )}
        </>
      )}
    </div>
  )
}

interface SectionProps {
  readonly board: LogBoardState
  readonly result: LogBoardAnalysis
}

function ReachabilitySection({ board, result }: SectionProps) {
  const open = useOpenScenarioWithAutoplay()
  const assumption = describeEarlierEntries(board)
  return (
    <section>
      <div aria-live="polite">
        <Verdict board={board} result={result} />
        {assumption !== '' && <p className="board-assumption">{assumption}</p>}
      </div>
      {result.kind === 'possible' && (
        <div className="button-row board-actions">
          <Button
            onClick={() =>
              open(
                withStepsExplainingLogs(
                  buildScenarioProducingLogs(board, result.replay),
                  describeSimulatorDifferences(board),
                ),
              )
            }
          >
            <Play aria-hidden="true" /> {t('Watch how')}
          </Button>
          <Button
            variant="quiet"
            onClick={() => {
              open(buildScenarioStartingFromLogs(board, result.replay))
              announceDifferences(board)
            }}
          >
            {t('Play from here')}
          </Button>
        </div>
      )}
    </section>
  )
}

function announceDifferences(board: LogBoardState): void {
  const sentence = describeSimulatorDifferences(board)
  if (sentence !== '') showToast(sentence)
}

function Verdict({ board, result }: SectionProps) {
  if (result.kind === 'possible')
    return (
      <>
        <h2>
          <Check className="good" aria-hidden="true" />{' '}
          {t(/* id: boardReachable */ 'A correct cluster can reach this state')}
        </h2>
        <p>{withServerLabels(summarizeRunThatProducesLogs(result), board)}</p>
      </>
    )
  if (result.kind === 'undecided')
    return (
      <>
        <h2>
          <CircleHelp aria-hidden="true" /> {t('Inconclusive')}
        </h2>
        <p>{REACHABILITY_VERDICTS.undecided}</p>
      </>
    )
  const { sentences, name, rule } = explainUnreachableLogs(result.why, board)
  return (
    <>
      <h2>
        <X className="bad" aria-hidden="true" />{' '}
        {t(/* id: boardUnreachable */ 'A correct cluster cannot reach this state')}
      </h2>
      <p>{withServerLabels(joinSentences(...sentences), board)}</p>
      <p className="board-rule">
        {name !== null && <>{name} · </>}
        <PaperSectionLink rule={rule} />
      </p>
    </>
  )
}

function Candidates({
  board,
  candidates,
}: {
  board: LogBoardState
  candidates: readonly LogBasedElectionResult[]
}) {
  return (
    <section>
      <h2>
        {board.some(({ isLeader }) => isLeader)
          ? t('Who can win the next election?')
          : t('Who can win an election now?')}{' '}
        <PaperSectionLink rule="§5.4.1" />
      </h2>
      <ul className="board-candidates">
        {candidates.map((candidate) => {
          const { verdict, reason } = describeElectionResultFromLogs(candidate, candidates.length)
          return (
            <li key={candidate.server} data-down={candidate.up ? undefined : ''}>
              {candidate.wins ? (
                <Check className="good" aria-hidden="true" />
              ) : (
                <X className={candidate.up ? 'bad' : ''} aria-hidden="true" />
              )}
              <span>
                <b>{withServerLabels(verdict, board)}</b> {withServerLabels(reason, board)}
              </span>
            </li>
          )
        })}
      </ul>
    </section>
  )
}

interface EntrySafetyProps {
  readonly board: LogBoardState
  readonly cell: LogBoardCell
  readonly result: Exclude<LogBoardAnalysis, { kind: 'impossible' }>
  readonly loss: LogEntryOverwritePlan | null
}

function EntrySafety({ board, cell, result, loss }: EntrySafetyProps) {
  const open = useOpenScenarioWithAutoplay()
  const { server, index } = cell
  const status = result.commitStatuses[server - 1]?.[index - 1] ?? null
  const { verdict, reason } = describeWhetherEntryIsSafe(
    status,
    findServersWithEntry(board, cell).length,
    board.length,
    loss,
  )
  return (
    <section>
      <h2>{askWhetherEntryIsSafe(board, cell)}</h2>
      <p>
        <b>{verdict}</b> <GlossaryText text={withServerLabels(reason, board)} />
      </p>
      {loss !== null && !loss.needsOtherLeaders && result.kind === 'possible' && (
        <div className="button-row board-actions">
          <Button
            onClick={() => {
              open(
                buildEntryLossScenario(
                  board,
                  buildScenarioStartingFromLogs(board, result.replay),
                  loss,
                  cell,
                ),
              )
              announceDifferences(board)
            }}
          >
            <Play aria-hidden="true" /> {t('Watch it get overwritten')}
          </Button>
        </div>
      )}
    </section>
  )
}
