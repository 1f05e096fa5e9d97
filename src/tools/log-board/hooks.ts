import { useEffect, useRef, useState } from 'react'
import type { LogBoardCell, LogBoardState } from '#analysis/logs/board.ts'
import { getExcursionOrigin, replaceUrlFragment } from '#services/routing/navigation.ts'
import { LOG_BOARD_URL_FRAGMENT, type Route, type RouteOfKind } from '#services/routing/routes.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { DEFAULT_EXAMPLE_LOGS } from './examples.ts'
import { type ClusterLogsParseResult, parseClusterLogs } from './model/notation/board-text.ts'
import { decodeClusterLogsFromUrl, encodeClusterLogsForUrl } from './model/notation/board-url.ts'
import { boardDraft, copiedBoardHistory, lastBoard } from './stored-values.ts'
import type { AnalyzedLogs } from './worker/protocol.ts'
import { LogAnalysisWorkerClient } from './worker-client.ts'

/** Analyzes the user's logs in a worker, and returns the latest analysis. It is `null` at first. */
export function useLogAnalysis(board: LogBoardState): AnalyzedLogs | null {
  const [analysis, setAnalysis] = useState<AnalyzedLogs | null>(null)
  const client = useRef<LogAnalysisWorkerClient | null>(null)
  useEffect(() => {
    const workerClient = new LogAnalysisWorkerClient({
      onResponse: setAnalysis,
      onFail: notifyChunkLoadError,
    })
    client.current = workerClient
    return () => workerClient.close()
  }, [])
  useEffect(() => client.current?.request(board), [board])
  return analysis
}

/** What the user last entered, and how it was read. It is forgotten when the logs are edited in another way. */
export interface LogBoardInput {
  readonly source: 'typed' | 'pasted' | 'link'
  /** The text, or `null` for a link. */
  readonly text: string | null
  readonly result: ClusterLogsParseResult
}

/** Callback that receives logs as text. */
export type LogBoardTextHandler = (text: string, source: LogBoardInput['source']) => void

interface State {
  readonly input: LogBoardInput | null
  /** The route from which this state was initialized. Navigating to another one starts over. */
  readonly route: Route
  readonly board: LogBoardState
  readonly selected: LogBoardCell | null
  /** Earlier versions of the logs, most recent last. */
  readonly undoStack: readonly LogBoardState[]
}

/** Callback that receives the edited logs and the entry to select. Omit `selected` to keep the selection. */
export type LogBoardChangeHandler = (board: LogBoardState, selected?: LogBoardCell | null) => void

/**
 * Holds the log board's state (logs, selected entry and undo stack) and mirrors the logs in the URL. A URL without logs
 * reopens the ones that were last edited.
 */
export function useLogBoardEditor(route: RouteOfKind<'board'>) {
  const [state, setState] = useState<State>(() => initialState(route))
  if (state.route !== route) setState(initialState(route))
  useEffect(() => {
    // If the logs came from storage, put them into the URL, because the QR code shares the URL.
    const saved = route.logs === null ? lastBoard.get() : null
    if (saved !== null) replaceUrlFragment(`${LOG_BOARD_URL_FRAGMENT}/${saved}`)
  }, [route])
  const { board, input, selected, undoStack } = state
  /** Applies a change to the state, and writes the new logs to the URL and to storage. */
  const update = (next: Partial<State> & Pick<State, 'board' | 'undoStack'>) => {
    const logs = encodeClusterLogsForUrl(next.board)
    replaceUrlFragment(`${LOG_BOARD_URL_FRAGMENT}/${logs}`)
    if (next.board !== board) saveBoard(logs, next.undoStack)
    boardDraft.remove()
    setState((previous) => ({ ...previous, input: null, ...next }))
  }
  const change: LogBoardChangeHandler = (next, cell = selected) => {
    const isSame = next === board
    update({ board: next, selected: cell, undoStack: isSame ? undoStack : [...undoStack, board] })
  }
  const enterText: LogBoardTextHandler = (text, source) => {
    const result = parseClusterLogs(text)
    const input = { source, text, result }
    if (result.ok) update({ board: result.board, input, selected: null, undoStack: [...undoStack, board] })
    else {
      boardDraft.set({ url: location.href, text })
      setState((previous) => ({ ...previous, input }))
    }
  }
  const previousBoard = undoStack.at(-1)
  return {
    board,
    input,
    enterText,
    selected,
    change,
    select: (cell: LogBoardCell | null) => setState((previous) => ({ ...previous, selected: cell })),
    /** `null` if there is nothing to undo. */
    undo:
      previousBoard === undefined
        ? null
        : () => update({ board: previousBoard, selected: null, undoStack: undoStack.slice(0, -1) }),
  }
}

/** Loads the logs from the URL, or else from storage. If they are invalid, shows the default example and the error. */
function initialState(route: RouteOfKind<'board'>): State {
  const decoded = decodeClusterLogsFromUrl(route.logs ?? lastBoard.get() ?? DEFAULT_EXAMPLE_LOGS)
  const loaded = decoded.ok ? decoded : decodeClusterLogsFromUrl(DEFAULT_EXAMPLE_LOGS)
  const input: LogBoardInput = loadDraft() ?? { source: 'link', text: null, result: decoded }
  return {
    route,
    input,
    board: loaded.ok ? loaded.board : [],
    selected: null,
    undoStack: isCopyOfRun() ? loadEarlierCopies(route.logs) : [],
  }
}

/** The most versions that `copiedBoardHistory` keeps. */
const MAX_STORED_VERSIONS = 1000

const isCopyOfRun = (): boolean => getExcursionOrigin() !== undefined

function saveBoard(logs: string, undoStack: readonly LogBoardState[]): void {
  if (!isCopyOfRun()) return void lastBoard.set(logs)
  // With every edit undone, there is nothing to keep.
  if (undoStack.length === 0) return copiedBoardHistory.remove()
  copiedBoardHistory.set([...undoStack.map(encodeClusterLogsForUrl), logs].slice(-MAX_STORED_VERSIONS))
}

/** Returns the versions that Undo leads to from a copy of a run. They include the edits to earlier copies. */
function loadEarlierCopies(logs: string | null): LogBoardState[] {
  const versions = copiedBoardHistory.get()
  return (versions.at(-1) === logs ? versions.slice(0, -1) : versions)
    .map(decodeClusterLogsFromUrl)
    .flatMap((decoded) => (decoded.ok ? [decoded.board] : []))
}

/** Returns the unreadable text that was last entered at the current URL, or `null`. */
function loadDraft(): LogBoardInput | null {
  const { url, text } = boardDraft.get()
  if (url !== location.href || typeof text !== 'string') return null
  return { source: 'typed', text, result: parseClusterLogs(text) }
}

/** Passes on text that is pasted outside any text field. */
export function usePasteLogs(onText: LogBoardTextHandler): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      if (event.target instanceof Element && event.target.matches('input, textarea')) return
      onText(event.clipboardData?.getData('text') ?? '', 'pasted')
    }
    addEventListener('paste', onPaste)
    return () => removeEventListener('paste', onPaste)
  }, [onText])
}
