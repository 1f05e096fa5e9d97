import { Check, RotateCcw, X } from 'lucide-react'
import { useState } from 'react'
import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { getLogBoardNumbering, getServerLabel, toShownIndex } from '#analysis/logs/board.ts'
import { LOG_PUZZLES, puzzleProgressId } from '#content/practice/log-puzzles.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import { navigate } from '#services/routing/navigation.ts'
import { LOG_BOARD_URL_FRAGMENT, puzzleUrlFragment } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { StaticExercisePage } from '#ui/lesson/exercise/StaticExercisePage.tsx'
import { EXERCISES_HOME, placeInSeries } from '#ui/lesson/exercise/series.tsx'
import { NotFoundPage } from '#ui/workspace/NotFoundPage.tsx'
import { pickLogEntryToExplain } from './analysis.ts'
import { EditableLogGrid } from './EditableLogGrid.tsx'
import { useLogAnalysis } from './hooks.ts'
import { LogAnalysisPanel } from './LogAnalysisPanel.tsx'
import type { CommitStatus } from './model/analyze.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'
import {
  COMMIT_STATUSES,
  describeEarlierEntries,
  describeLeaderAndCommitIndex,
} from './model/text/answers.ts'
import {
  EMPTY_PUZZLE_GUESS,
  explainPuzzleMistakes,
  isPuzzleGuessComplete,
  type PuzzleGuess,
} from './puzzles.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'
import './log-board.css'
import '#ui/components/question-option.css'
import '#ui/lesson/question/step-content.css'

const TITLE = t('Read the logs')
/** The space for the legend and the note below the logs. */
const LEGEND_HEIGHT_PX = 80

/**
 * An exercise about a set of server logs, URL-encoded in `logs`. It asks whether a correct cluster can reach them, who
 * can win an election, and whether an entry is committed. Reveals the log board's analysis once the user answers.
 */
export function LogPuzzlePage({ logs }: { logs: string }) {
  const decoded = decodeClusterLogsFromUrl(logs)
  if (!decoded.ok)
    return <NotFoundPage title={t('Exercise not found')} reason={decoded.sentence} home={EXERCISES_HOME} />
  return <Questions logs={logs} board={decoded.board} />
}

/** The answer that was checked last. It outlives the page, so that it is still there after "Watch how". */
let lastAnswer: { logs: string; guess: PuzzleGuess; mistakes: readonly string[] } | null = null

function Questions({ logs, board: decodedBoard }: { logs: string; board: LogBoardState }) {
  // The parent decodes a new object on every render. Keep the first, so that the logs are analyzed only once.
  const [board] = useState(decodedBoard)
  const analysis = useLogAnalysis(board)
  const kept = lastAnswer?.logs === logs ? lastAnswer : null
  const [guess, setGuess] = useState(kept?.guess ?? EMPTY_PUZZLE_GUESS)
  // An explanation of each wrong answer, or `null` until the user submits the answers.
  const [mistakes, setMistakes] = useState(kept?.mistakes ?? null)
  const [activeCell, setActiveCell] = useState<LogBoardCell | null>(null)
  const cell = activeCell ?? (analysis === null ? null : pickQuestionCell(analysis))
  const check = () => {
    if (analysis === null) return
    const explanations = explainPuzzleMistakes(guess, analysis, cell)
    setMistakes(explanations)
    lastAnswer = { logs, guess, mistakes: explanations }
    if (explanations.length === 0) markCourseItemDone(puzzleProgressId(logs))
  }
  const incompleteReason = isPuzzleGuessComplete(guess, cell) ? null : t('Answer every question first.')
  const disabledReason = analysis === null ? t('The logs are still being analyzed.') : incompleteReason
  return (
    <StaticExercisePage
      series={placeInSeries(LOG_PUZZLES.map(puzzleUrlFragment), LOG_PUZZLES.indexOf(logs))}
      title={TITLE}
      check={mistakes === null ? { onSelect: check, disabledReason } : null}
      renderPicture={(height) => (
        <div className="board-logs" data-puzzle={mistakes === null ? 'open' : 'answered'}>
          <EditableLogGrid
            board={board}
            analysis={mistakes === null ? null : analysis}
            selected={cell}
            maxHeight={height - LEGEND_HEIGHT_PX}
            onSelect={mistakes === null ? undefined : setActiveCell}
          />
          <p className="board-hint">
            {joinSentences(
              describeLeaderAndCommitIndex(board),
              mistakes === null ? describeEarlierEntries(board) : '',
            )}
          </p>
        </div>
      )}
    >
      {mistakes === null ? (
        <GuessForm board={board} cell={cell} guess={guess} onChange={setGuess} />
      ) : (
        <>
          <p
            className="question-feedback"
            data-verdict={mistakes.length === 0 ? 'correct' : 'wrong'}
            tabIndex={-1}
            ref={focusOn}
          >
            <strong>
              {mistakes.length === 0 ? <Check aria-hidden="true" /> : <X aria-hidden="true" />}
              {mistakes.length === 0
                ? t(/* id: puzzleSolved */ 'All of your answers are correct.')
                : t('Incorrect.')}
            </strong>
          </p>
          {mistakes.length > 0 && (
            <ul className="board-reasons bullets" aria-label={t('Reasons')}>
              {mistakes.map((reason) => (
                <li key={reason}>{reason}</li>
              ))}
            </ul>
          )}
          <div className="button-row question-follow-ups">
            {mistakes.length > 0 && (
              <Button onClick={() => setMistakes(null)}>
                <RotateCcw aria-hidden="true" /> {t('Try again')}
              </Button>
            )}
            <Button onClick={() => navigate(`${LOG_BOARD_URL_FRAGMENT}/${logs}`)}>
              {t('Open on the log board')}
            </Button>
          </div>
          <div className="board-answers">
            <LogAnalysisPanel analysis={analysis} isStale={false} cell={cell} />
          </div>
        </>
      )}
    </StaticExercisePage>
  )
}

/** Ref callback that focuses the verdict, which also scrolls it into view. */
const focusOn = (verdict: HTMLElement | null) => verdict?.focus()

/**
 * Picks the log entry that the exercise asks about. It does so even if Raft cannot produce the logs, since a
 * missing question would give that away.
 */
function pickQuestionCell(analysis: AnalyzedLogs): LogBoardCell | null {
  const instructiveCell = analysis.result.kind === 'impossible' ? null : pickLogEntryToExplain(analysis)
  if (instructiveCell !== null) return instructiveCell
  // Fall back to the first server's last entry, unless that server's log appears empty.
  const index = analysis.board[0]?.log.length ?? 0
  const isShown = index > getLogBoardNumbering(analysis.board).placeholderCount
  return isShown ? { server: serverId(1), index } : null
}

const COMMIT_STATUS_CHOICES: Readonly<Record<CommitStatus, string>> = {
  yes: t('Definitely committed'),
  maybe: t('Possibly committed'),
  no: t('Not committed'),
}

interface GuessFormProps {
  readonly board: LogBoardState
  readonly cell: LogBoardCell | null
  readonly guess: PuzzleGuess
  readonly onChange: (guess: PuzzleGuess) => void
}

/** The puzzle's questions. Answering that the state is unreachable hides the other two. */
function GuessForm({ board, cell, guess, onChange }: GuessFormProps) {
  const { isReachable, winners, commitStatus } = guess
  const toggle = (id: ServerId) =>
    onChange({
      ...guess,
      winners: winners.includes(id) ? winners.filter((winner) => winner !== id) : [...winners, id],
    })
  return (
    <>
      <Choice
        title={t(
          'Can a correct cluster of {count, plural, one {# server} other {# servers}} reach this state?',
          { count: board.length },
        )}
      >
        {[true, false].map((yes) => (
          <ToggleButton
            key={`${yes}`}
            isOn={isReachable === yes}
            onClick={() => onChange({ ...guess, isReachable: yes })}
          >
            {yes ? t('Yes, it can') : t('No, it cannot')}
          </ToggleButton>
        ))}
      </Choice>
      {isReachable !== false && (
        <>
          <Choice title={t('Who can win an election now? Select all that apply.')}>
            {board.map((_, s) => (
              <ToggleButton
                key={s}
                isOn={winners.includes(serverId(s + 1))}
                onClick={() => toggle(serverId(s + 1))}
              >
                {getServerLabel(board, serverId(s + 1))}
              </ToggleButton>
            ))}
          </Choice>
          {cell !== null && (
            <Choice
              title={t('Is {server}’s entry at index {index} committed?', {
                server: getServerLabel(board, cell.server),
                index: toShownIndex(board, cell.index),
              })}
            >
              {COMMIT_STATUSES.map((status) => (
                <ToggleButton
                  key={status}
                  isOn={commitStatus === status}
                  onClick={() => onChange({ ...guess, commitStatus: status })}
                >
                  {COMMIT_STATUS_CHOICES[status]}
                </ToggleButton>
              ))}
            </Choice>
          )}
        </>
      )}
    </>
  )
}

const Choice = ({ title, children }: { title: string; children: React.ReactNode }) => (
  <div className="question">
    <h2>{title}</h2>
    <fieldset className="question-options" aria-label={title}>
      {children}
    </fieldset>
  </div>
)

const ToggleButton = ({
  isOn,
  ...buttonProps
}: {
  isOn: boolean
  onClick: () => void
  children: React.ReactNode
}) => <button type="button" aria-pressed={isOn} className="question-option" {...buttonProps} />
