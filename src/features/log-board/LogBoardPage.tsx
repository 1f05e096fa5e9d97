import { QrCode, Undo2 } from 'lucide-react'
import { useState } from 'react'
import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { MAX_SERVERS } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import {
  EXERCISES_URL_FRAGMENT,
  LOG_BOARD_URL_FRAGMENT,
  PUZZLE_ROUTE_PREFIX,
  puzzleUrlFragment,
  type RouteOfKind,
} from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { isPresenting, stopPresenting, togglePresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import { getShortcutHint } from '#ui/extensions/command-table.ts'
import { isKeyEventInsideElement, useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import { lazyPane } from '#ui/lazy/lazy-component.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { pickLogEntryToExplain } from './analysis.ts'
import { EditableLogGrid } from './EditableLogGrid.tsx'
import { LeaderAndCommitEditor, LogEntryToolbar, TermAndVoteEditor } from './editors.tsx'
import { withLogBoardServerCount } from './edits.ts'
import { LOG_BOARD_EXAMPLES } from './examples.ts'
import { useLogAnalysis, useLogBoardEditor, usePasteLogs } from './hooks.ts'
import { LogAnalysisPanel } from './LogAnalysisPanel.tsx'
import { LogPuzzlePage } from './LogPuzzlePage.tsx'
import { LogInputReading, LogTextEditor } from './LogTextEditor.tsx'
import { encodeClusterLogsForUrl } from './model/notation/board-url.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'
import './log-board.css'

/** Loaded on demand, because exporting an image needs the outlines of the fonts. */
const LogDiagramExport = lazyPane(() =>
  import('./LogDiagramExport.tsx').then((module) => module.LogDiagramExport),
)

const CLUSTER_SIZES = Array.from({ length: MAX_SERVERS }, (_, i) => i + 1)

/** The log board page, where users enter any Raft logs and see them analyzed, or solve a puzzle about given logs. */
export function LogBoardPage({ route }: { route: RouteOfKind<'board'> }) {
  const { logs } = route
  if (!logs?.startsWith(PUZZLE_ROUTE_PREFIX)) return <EditableBoard route={route} />
  return <LogPuzzlePage key={logs} logs={logs.slice(PUZZLE_ROUTE_PREFIX.length)} />
}

/** The editor for the board, with the answers about it alongside. */
function EditableBoard({ route }: { route: RouteOfKind<'board'> }) {
  const { board, input, enterText, selected, change, select, undo } = useLogBoardEditor(route)

  const [isExportOpen, setExportOpen] = useState(false)
  const latestAnalysis = useLogAnalysis(board)
  // While the user's text cannot be parsed, the board still holds the previous logs. Hide the answers about those,
  // which would be mistaken for answers about the text.
  const hasParseError = input?.result.ok === false
  const analysis = hasParseError ? null : latestAnalysis
  const activeCell = selected ?? pickDefaultCell(analysis, board)
  const presenting = useUiState(isPresenting)
  useKeyboardCommands({
    only: ['presentation.toggle'],
    bindings: [{ id: 'page.cancel', run: stopPresenting }],
    focusOwnsKey: isInField,
  })
  usePasteLogs(enterText)
  const share = () => copyLink(buildPublicUrl(`${LOG_BOARD_URL_FRAGMENT}/${encodeClusterLogsForUrl(board)}`))
  return (
    <PageLayout title={t('Log board')}>
      <div className="board" data-presenting={presenting || undefined}>
        <section className="board-logs" aria-label={t('Logs')}>
          <p className="board-hint">
            {tRich('Select a cell to change its term, or paste logs like <code>1 1 2 4</code>.')}
          </p>
          <LogTextEditor board={board} input={input} onText={enterText} />
          <div aria-live="polite">
            {input !== null && input.source !== 'typed' && (
              <LogInputReading input={input} onText={enterText} />
            )}
          </div>
          <EditableLogGrid
            board={board}
            analysis={analysis}
            selected={activeCell}
            onSelect={select}
            onChange={change}
          />
          <LogEntryToolbar board={board} cell={activeCell} onChange={change} />
          <LeaderAndCommitEditor board={board} onChange={change} />
          <div className="board-tools">
            <label>
              {t('Servers')}{' '}
              <select
                className="field"
                value={board.length}
                onChange={({ currentTarget }) =>
                  change(withLogBoardServerCount(board, Number(currentTarget.value)), null)
                }
              >
                {CLUSTER_SIZES.map((size) => (
                  <option key={size}>{size}</option>
                ))}
              </select>
            </label>
            <Button variant="quiet" disabled={undo === null} onClick={() => undo?.()}>
              <Undo2 aria-hidden="true" /> {t('Undo')}
            </Button>
            <Button
              className="board-present"
              hotkey={getShortcutHint(presenting ? 'page.cancel' : 'presentation.toggle')}
              onClick={togglePresenting}
            >
              {presenting ? t('Exit') : t('Present')}
            </Button>
            <Button onClick={() => void share()}>{t('Copy link')}</Button>
            <a className="button" href={puzzleUrlFragment(encodeClusterLogsForUrl(board))}>
              {t('Open as an exercise')}
            </a>
            <Button aria-expanded={isExportOpen} onClick={() => setExportOpen(!isExportOpen)}>
              {t('Export image')}
            </Button>
            <CommandButton command="dialog.qrCode" hideShortcut label={t('Show QR code')}>
              <QrCode aria-hidden="true" />
            </CommandButton>
          </div>
          {isExportOpen && <LogDiagramExport analysis={analysis} />}
        </section>
        <aside className="card board-answers" aria-label={t('Answers')}>
          {hasParseError ? (
            <p className="board-loading">
              {t(
                /* id: boardUnread */ 'There are no answers, because your logs could not be read yet. The grid does not show them.',
              )}
            </p>
          ) : (
            <LogAnalysisPanel
              analysis={analysis}
              isStale={analysis?.board !== board}
              cell={activeCell}
              onChange={change}
            />
          )}
        </aside>
        <div className="board-more">
          <TermAndVoteEditor board={board} onChange={change} />
          <section aria-label={t('Examples')}>
            <h2>{t('Examples')}</h2>
            <ul className="board-examples">
              {LOG_BOARD_EXAMPLES.map(({ name, about, logs }) => (
                <li key={name}>
                  <a className="card" href={`${LOG_BOARD_URL_FRAGMENT}/${logs}`}>
                    <b>{name}</b> <span>{about}</span>
                  </a>
                </li>
              ))}
            </ul>
            <p className="board-hint">
              <a href={EXERCISES_URL_FRAGMENT}>{t('All exercises')}</a>
            </p>
          </section>
        </div>
      </div>
    </PageLayout>
  )
}

/** Returns the most instructive entry, which is selected until the user selects another, or `null` if there is none. */
function pickDefaultCell(analysis: AnalyzedLogs | null, board: LogBoardState): LogBoardCell | null {
  if (analysis === null || analysis.result.kind === 'impossible') return null
  // The analysis may predate the last edit. Its cells do not fit the board if the logs now start at another index.
  const hasSameFirstIndex = analysis.board[0]?.firstIndex === board[0]?.firstIndex
  return hasSameFirstIndex ? pickLogEntryToExplain(analysis) : null
}

const isInField = (event: KeyboardEvent): boolean => isKeyEventInsideElement(event, 'input, textarea, select')
