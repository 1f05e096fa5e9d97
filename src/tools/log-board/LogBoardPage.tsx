import { Undo2 } from 'lucide-react'
import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { t } from '#core/i18n/translate.ts'
import { PUZZLE_ROUTE_PREFIX, type RouteOfKind } from '#services/routing/routes.ts'
import { isPresenting, stopPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { getShortcutHint } from '#ui/components/extensions/command-table.ts'
import { useWayBack } from '#ui/components/hooks/use-way-back.ts'
import {
  isKeyEventInsideElement,
  useKeyboardCommands,
} from '#ui/components/keyboard/use-keyboard-commands.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { BackButton } from '#ui/lesson/step/BackButton.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { pickLogEntryToExplain } from './analysis.ts'
import { BoardActions } from './BoardActions.tsx'
import { EditableLogGrid } from './EditableLogGrid.tsx'
import { ClusterEditor, LogEntryToolbar, TermAndVoteEditor } from './editors.tsx'
import { useLogAnalysis, useLogBoardEditor, usePasteLogs } from './hooks.ts'
import { LogAnalysisPanel } from './LogAnalysisPanel.tsx'
import { LogPuzzlePage } from './LogPuzzlePage.tsx'
import { LogInputReading, LogTextEditor } from './LogTextEditor.tsx'
import type { AnalyzedLogs } from './worker/protocol.ts'
import './log-board.css'

/** Loaded on demand, because exporting an image needs the outlines of the fonts. */
const LogDiagramExport = lazyDialog(() =>
  import('./LogDiagramExport.tsx').then((module) => module.LogDiagramExport),
)

/** Five logs of this height leave room for their controls on a laptop's screen. */
const LOGS_HEIGHT_PX = 300

/** The log board page, where users enter any Raft logs and see them analyzed, or solve a puzzle about given logs. */
export function LogBoardPage({ route }: { route: RouteOfKind<'board'> }) {
  const { logs } = route
  if (!logs?.startsWith(PUZZLE_ROUTE_PREFIX)) return <EditableBoard route={route} />
  return <LogPuzzlePage key={logs} logs={logs.slice(PUZZLE_ROUTE_PREFIX.length)} />
}

/** The editor for the board, with the answers about it alongside. */
function EditableBoard({ route }: { route: RouteOfKind<'board'> }) {
  const { board, input, enterText, selected, change, select, undo } = useLogBoardEditor(route)
  const isExportOpen = useUiState(({ dialog }) => dialog === 'exportLogs')
  const latestAnalysis = useLogAnalysis(board)
  // While the user's text cannot be parsed, the board still holds the previous logs. Hide the answers about those,
  // which would be mistaken for answers about the text.
  const hasParseError = input?.result.ok === false
  const analysis = hasParseError ? null : latestAnalysis
  const activeCell = selected ?? pickDefaultCell(analysis, board)
  const presenting = useUiState(isPresenting)
  const wayBack = useWayBack()
  useKeyboardCommands({
    only: ['presentation.toggle'],
    bindings: [{ id: 'page.cancel', run: stopPresenting }],
    focusOwnsKey: isInField,
  })
  usePasteLogs(enterText)
  return (
    <PageLayout
      title={t('Log board')}
      aside={wayBack && <BackButton {...wayBack} />}
      actions={<BoardActions board={board} />}
    >
      <div className="board" data-presenting={presenting || undefined}>
        <section className="card board-editor" aria-label={t('Logs')}>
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
            maxHeight={LOGS_HEIGHT_PX}
            onSelect={select}
            onChange={change}
          />
          <div className="board-bar">
            <LogEntryToolbar board={board} cell={activeCell} onChange={change} />
            <Button variant="quiet" label={t('Undo')} disabled={undo === null} onClick={() => undo?.()}>
              <Undo2 aria-hidden="true" />
            </Button>
            {presenting && (
              <Button hotkey={getShortcutHint('page.cancel')} onClick={stopPresenting}>
                {t('Exit')}
              </Button>
            )}
          </div>
          <ClusterEditor board={board} onChange={change} />
          <TermAndVoteEditor board={board} onChange={change} />
        </section>
        <aside className="card board-answers" aria-label={t('Answers')}>
          {hasParseError ? (
            <p className="board-loading">
              {t(
                /* id: boardUnread */ 'The grid is not up to date, because the text has a problem. Correct it to see the answers.',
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
      </div>
      {isExportOpen && <LogDiagramExport analysis={analysis} />}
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
