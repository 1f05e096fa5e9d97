import { Check } from 'lucide-react'
import { useState } from 'react'
import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { getLogBoardNumbering, getServerLabel, toShownIndex } from '#analysis/logs/board.ts'
import { LOG_PUZZLES, puzzleProgressId } from '#content/practice/log-puzzles.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { markCourseItemDone } from '#services/persistence/progress.ts'
import {
  EXERCISES_URL_FRAGMENT,
  LOG_BOARD_URL_FRAGMENT,
  puzzleUrlFragment,
} from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { usePageTitle } from '#ui/hooks/browser.ts'
import { useFocusRecovery } from '#ui/keyboard/focus.ts'
import { useOpenScenarioWithAutoplay } from '#ui/tour/use-open-in-simulator.ts'
import { pickLogEntryToExplain } from './analysis.ts'
import { EditableLogGrid } from './EditableLogGrid.tsx'
import { useLogAnalysis } from './hooks.ts'
import { LogAnalysisPanel } from './LogAnalysisPanel.tsx'
import type { CommitStatus } from './model/analyze.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'
import {
  describeEarlierEntries,
  describeLeaderAndCommitIndex,
  withServerLabels,
} from './model/text/answers.ts'
import {
  EMPTY_PUZZLE_GUESS,
  explainPuzzleMistakes,
  isPuzzleGuessComplete,
  type PuzzleGuess,
} from './puzzles.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'

/**
 * Quiz page about a set of server logs, URL-encoded in `logs`. Reveals the solution once the user answers.
 */
export function LogPuzzlePage({ logs }: { logs: string }) {
  const number = LOG_PUZZLES.indexOf(logs) + 1
  const title =
    number === 0 ? t('Puzzle') : t('Puzzle {number} of {total}', { number, total: LOG_PUZZLES.length })
  const decoded = decodeClusterLogsFromUrl(logs)
  useFocusRecovery()
  usePageTitle(title)
  return (
    <CourseLayout title={title}>
      {decoded.ok ? (
        <Questions logs={logs} board={decoded.board} number={number} />
      ) : (
        <p>{decoded.sentence}</p>
      )}
      <p className="board-hint">
        <a href={EXERCISES_URL_FRAGMENT}>{t('All exercises')}</a>
      </p>
    </CourseLayout>
  )
}

function Questions({ logs, board: first, number }: { logs: string; board: LogBoardState; number: number }) {
  const [board] = useState(first)
  const open = useOpenScenarioWithAutoplay()
  const { analysis, requestLoss } = useLogAnalysis(board, open)
  const [guess, setGuess] = useState(EMPTY_PUZZLE_GUESS)
  const [reasons, setReasons] = useState<readonly string[] | null>(null)
  const [activeCell, setActiveCell] = useState<LogBoardCell | null>(null)
  const cell = activeCell ?? (analysis === null ? null : questionCell(analysis))
  const check = () => {
    if (analysis === null) return
    const found = explainPuzzleMistakes(guess, analysis, cell)
    setReasons(found)
    if (found.length === 0) markCourseItemDone(puzzleProgressId(logs))
  }
  const next = LOG_PUZZLES[number]
  return (
    <div className="board" data-puzzle={reasons === null ? 'open' : 'answered'}>
      <section className="board-logs" aria-label={t('Logs')}>
        <EditableLogGrid
          board={board}
          analysis={reasons === null ? null : analysis}
          selected={cell}
          onSelect={reasons === null ? undefined : setActiveCell}
        />
        <p className="board-hint">
          {joinSentences(
            describeLeaderAndCommitIndex(board),
            reasons === null ? describeEarlierEntries(board) : '',
          )}
        </p>
      </section>
      <aside className="board-answers" aria-label={t('Your answers')}>
        {reasons === null ? (
          <>
            <GuessForm board={board} cell={cell} guess={guess} onChange={setGuess} />
            <div className="board-actions">
              <Button
                variant="primary"
                onClick={check}
                disabledReason={
                  analysis === null
                    ? t('The logs are still being analyzed.')
                    : isPuzzleGuessComplete(guess, cell)
                      ? null
                      : t('Answer every question first.')
                }
              >
                {t('Check answers')}
              </Button>
            </div>
          </>
        ) : (
          <section aria-live="polite">
            <h2 tabIndex={-1} ref={focusOn}>
              {reasons.length === 0 ? t('Correct') : t('Not quite')}
            </h2>
            {reasons.length === 0 && (
              <p>
                <Check className="good" aria-hidden="true" />{' '}
                {t(/* id: puzzleSolved */ 'All of your answers are correct.')}
              </p>
            )}
            <ul className="board-reasons" aria-label={t('Reasons')}>
              {reasons.map((reason) => (
                <li key={reason}>{withServerLabels(reason, board)}</li>
              ))}
            </ul>
            <div className="board-actions">
              {reasons.length > 0 && <Button onClick={() => setReasons(null)}>{t('Try again')}</Button>}
              {number > 0 && next !== undefined && (
                <a className="button" href={puzzleUrlFragment(next)}>
                  {t('Next puzzle')}
                </a>
              )}
              <a className="button quiet" href={`${LOG_BOARD_URL_FRAGMENT}/${logs}`}>
                {t('Open on the log board')}
              </a>
            </div>
          </section>
        )}
        {reasons !== null && (
          <LogAnalysisPanel
            analysis={analysis}
            isStale={false}
            cell={cell}
            onOpen={open}
            onShowLoss={requestLoss}
          />
        )}
      </aside>
    </div>
  )
}

/** Ref callback that focuses the quiz result's heading, which also scrolls it into view. */
const focusOn = (heading: HTMLElement | null) => heading?.focus()

/**
 * Picks the log entry that the quiz asks about. It does so even if Raft cannot produce the logs, since a
 * missing question would give that away.
 */
function questionCell(analysis: AnalyzedLogs): LogBoardCell | null {
  const found = analysis.result.kind === 'impossible' ? null : pickLogEntryToExplain(analysis)
  const index = analysis.board[0]?.log.length ?? 0
  return (
    found ?? (index > getLogBoardNumbering(analysis.board).hidden ? { server: serverId(1), index } : null)
  )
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

function GuessForm({ board, cell, guess, onChange }: GuessFormProps) {
  const { isReachable, winners, commitStatus } = guess
  const toggle = (id: ServerId) =>
    onChange({
      ...guess,
      winners: winners.includes(id) ? winners.filter((winner) => winner !== id) : [...winners, id],
    })
  return (
    <>
      <Choice title={t('Can a correct cluster reach this state?')}>
        {([true, false] as const).map((yes) => (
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
          <Choice title={t('Who can win an election now?')}>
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
              {(Object.keys(COMMIT_STATUS_CHOICES) as CommitStatus[]).map((status) => (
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
  <section>
    <h2>{title}</h2>
    <fieldset className="board-actions" aria-label={title}>
      {children}
    </fieldset>
  </section>
)

const ToggleButton = ({
  isOn,
  ...rest
}: {
  isOn: boolean
  onClick: () => void
  children: React.ReactNode
}) => <Button aria-pressed={isOn} className="board-pick" {...rest} />
