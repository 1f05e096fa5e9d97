import { Check, CircleHelp, Info, Play, Plus, X } from 'lucide-react'
import { useRef } from 'react'
import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { GlossaryText } from '#ui/components/GlossaryText.tsx'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { useOpenScenarioWithAutoplay } from '#ui/lesson/use-open-in-simulator.ts'
import { buildWatchHowScenario, pickLogEntryToExplain } from './analysis.ts'
import type { LogBoardChangeHandler } from './hooks.ts'
import type { LogBoardAnalysis } from './model/analyze.ts'
import { findServersWithEntry, type LogEntryOverwritePlan } from './model/entry-loss.ts'
import type { ElectionPrediction } from './model/next-election.ts'
import {
  askWhetherEntryIsSafe,
  describeEarlierEntries,
  describeElectionResultFromLogs,
  describeWhetherEntryIsSafe,
} from './model/text/answers.ts'
import { answerWhetherLogsCanOccur } from './model/text/reachability.ts'
import {
  buildEntryLossScenario,
  buildScenarioStartingFromLogs,
  describeSimulatorDifferences,
} from './model/text/scenarios.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'
import './log-board.css'

interface Props {
  /** The latest analysis of the logs, or `null` until the first one arrives. */
  readonly analysis: AnalyzedLogs | null
  /** Whether the analysis predates the latest edit. */
  readonly isStale: boolean
  /** The selected log entry. The panel explains whether it can still be lost. */
  readonly cell: LogBoardCell | null
  /** Lets the panel offer to add the servers that the logs need. */
  readonly onChange?: LogBoardChangeHandler
}

/**
 * Shows whether Raft can produce the user's logs, who can win an election, and whether an entry can be lost. Its
 * buttons open the simulator with a run that demonstrates an answer.
 */
export function LogAnalysisPanel({ analysis, isStale, cell, onChange }: Props) {
  if (analysis === null) return <p className="board-loading">{t('Analyzing the logs…')}</p>
  const { board, result, losses } = analysis
  // A newly added entry is not in the analysis yet. Until it is, explain the default entry.
  const isAnalyzed = cell !== null && board[cell.server - 1]?.log[cell.index - 1] !== undefined
  const activeCell = isAnalyzed ? cell : pickLogEntryToExplain(analysis)
  return (
    <div className="board-results" data-stale={isStale || undefined} aria-busy={isStale}>
      <ReachabilitySection board={board} result={result} isStale={isStale} onChange={onChange} />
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

interface ReachabilityProps extends SectionProps {
  readonly isStale: boolean
  readonly onChange: LogBoardChangeHandler | undefined
}

/** Says whether a correct cluster can reach the logs, and offers to show a run that does. */
function ReachabilitySection({ board, result, isStale, onChange }: ReachabilityProps) {
  const open = useOpenScenarioWithAutoplay()
  const watchButton = useRef<HTMLButtonElement>(null)
  const assumption = describeEarlierEntries(board)
  const { largerCluster } = result
  // The logs and the run that reaches them: with the user's servers if possible, or else with added ones.
  // If both exist, only the larger cluster's run ends at the entered commit index, so "Watch how" prefers that run.
  const playable = result.kind === 'possible' ? { board, replay: result.replay } : largerCluster
  return (
    <section>
      <div aria-live="polite">
        <Verdict board={board} result={result} />
        {assumption !== '' && <p className="board-assumption">{assumption}</p>}
      </div>
      {playable && (
        <div className="button-row board-actions">
          {largerCluster && onChange && (
            <Button
              disabled={isStale}
              onClick={() => {
                onChange(largerCluster.board)
                // This button is about to disappear, so pass the keyboard focus to its neighbor.
                watchButton.current?.focus()
              }}
            >
              <Plus aria-hidden="true" />{' '}
              {t('Add {count, plural, one {# server} other {# servers}}', {
                count: largerCluster.board.length - board.length,
              })}
            </Button>
          )}
          <Button
            ref={watchButton}
            onClick={() => open(buildWatchHowScenario(largerCluster ?? playable, board.length))}
          >
            <Play aria-hidden="true" /> {t('Watch how')}
          </Button>
          <Button
            variant="quiet"
            onClick={() => {
              open(buildScenarioStartingFromLogs(playable.board, playable.replay))
              announceDifferences(playable.board)
            }}
          >
            {t('Play from here')}
          </Button>
        </div>
      )}
    </section>
  )
}

/** Shows a toast if the simulator names the servers or numbers the entries differently than the user did. */
function announceDifferences(board: LogBoardState): void {
  const sentence = describeSimulatorDifferences(board)
  if (sentence !== '') showToast(sentence)
}

function Verdict({ board, result }: SectionProps) {
  const { verdict, reasons, citation, withMoreServers } = answerWhetherLogsCanOccur(result, board)
  return (
    <>
      <h2>
        <VerdictIcon result={result} /> {verdict}
      </h2>
      <p>{joinSentences(...reasons)}</p>
      {citation !== null && (
        <p className="board-rule">
          {citation.name !== null && <>{citation.name} · </>}
          <PaperSectionLink rule={citation.rule} />
        </p>
      )}
      {withMoreServers.length > 0 && (
        <p className="board-larger-cluster">{joinSentences(...withMoreServers)}</p>
      )}
    </>
  )
}

function VerdictIcon({ result }: { result: LogBoardAnalysis }) {
  if (result.kind === 'possible') return <Check className="good" aria-hidden="true" />
  if (result.largerCluster) return <Info aria-hidden="true" />
  return result.kind === 'undecided' ? (
    <CircleHelp aria-hidden="true" />
  ) : (
    <X className="bad" aria-hidden="true" />
  )
}

/** Lists how each server would fare if it started an election. */
function Candidates({
  board,
  candidates,
}: {
  board: LogBoardState
  candidates: readonly ElectionPrediction[]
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
          const { verdict, reason } = describeElectionResultFromLogs(candidate, board)
          return (
            <li key={candidate.server} data-down={candidate.up ? undefined : ''}>
              {candidate.wins ? (
                <Check className="good" aria-hidden="true" />
              ) : (
                <X className={candidate.up ? 'bad' : ''} aria-hidden="true" />
              )}
              <span>
                <b>{verdict}</b> {reason}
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
  /** An election after which the entry is overwritten, or `null` if the entry is safe. */
  readonly loss: LogEntryOverwritePlan | null
}

/** Says whether the entry at `cell` can still be overwritten, and offers to show that if one election is enough. */
function EntrySafety({ board, cell, result, loss }: EntrySafetyProps) {
  const open = useOpenScenarioWithAutoplay()
  const { server, index } = cell
  const status = result.commitStatuses[server - 1]?.[index - 1] ?? null
  const { verdict, reason } = describeWhetherEntryIsSafe(
    status,
    findServersWithEntry(board, cell).length,
    board,
    loss,
  )
  return (
    <section>
      <h2>{askWhetherEntryIsSafe(board, cell)}</h2>
      <p>
        <b>{verdict}</b> <GlossaryText text={reason} />
      </p>
      {loss !== null && !loss.needsOtherLeaders && result.kind === 'possible' && (
        <div className="button-row board-actions">
          <Button
            onClick={() => {
              const start = buildScenarioStartingFromLogs(board, result.replay)
              open(buildEntryLossScenario(board, start, loss, cell))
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
