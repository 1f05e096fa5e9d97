import { useEffect, useState } from 'react'
import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import { decodeBoardFromUrl, encodeBoardForUrl, parseBoard } from '../../content/log-board/board-text.ts'
import { replaceFragment } from '../../services/routing/navigation.ts'
import { BOARD_URL_FRAGMENT, type Route, type RouteOf } from '../../services/routing/routes.ts'
import { showToast } from '../../services/ui-state/page.ts'
import { DEFAULT_BOARD_LOGS } from './examples.ts'

interface State {
  readonly route: Route
  readonly board: LogBoardState
  readonly selected: LogBoardCell | null
  /** Earlier boards, most recent last. */
  readonly undoStack: readonly LogBoardState[]
}

/** Receives an edited board and the cell to select. Omit `selected` to keep the selection. */
export type BoardChangeHandler = (board: LogBoardState, selected?: LogBoardCell | null) => void

/** Holds the edited board, its selection and its undo stack, and mirrors the board in the URL fragment. */
export function useBoardEditor(route: RouteOf<'board'>) {
  const [state, setState] = useState<State>(() => initialState(route))
  if (state.route !== route) setState(initialState(route))
  const problem = findParseError(route.logs)
  useEffect(() => {
    if (problem !== null) showToast(problem, 'bad')
  }, [problem])
  const { board, selected, undoStack } = state
  const show = (next: Partial<State> & { readonly board: LogBoardState }) => {
    replaceFragment(`${BOARD_URL_FRAGMENT}/${encodeBoardForUrl(next.board)}`)
    setState((last) => ({ ...last, ...next }))
  }
  const change: BoardChangeHandler = (next, cell = selected) => {
    const isSame = next === board
    show({ board: next, selected: cell, undoStack: isSame ? undoStack : [...undoStack, board] })
  }
  const last = undoStack.at(-1)
  return {
    board,
    selected,
    change,
    select: (cell: LogBoardCell | null) => setState((one) => ({ ...one, selected: cell })),
    undo:
      last === undefined
        ? null
        : () => show({ board: last, selected: null, undoStack: undoStack.slice(0, -1) }),
  }
}

function initialState(route: RouteOf<'board'>): State {
  const read = decodeBoardFromUrl(route.logs ?? DEFAULT_BOARD_LOGS)
  const first = read.ok ? read : decodeBoardFromUrl(DEFAULT_BOARD_LOGS)
  return { route, board: first.ok ? first.board : [], selected: null, undoStack: [] }
}

function findParseError(logs: string | null): string | null {
  const read = logs === null ? null : decodeBoardFromUrl(logs)
  return read === null || read.ok ? null : read.sentence
}

/** Replaces the board with logs that are pasted anywhere outside a text field. */
export function usePasteLogs(change: BoardChangeHandler): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      if (event.target instanceof Element && event.target.matches('input, textarea')) return
      const parsed = parseBoard(event.clipboardData?.getData('text') ?? '')
      if (parsed.ok) change(parsed.board, null)
      else showToast(parsed.sentence, 'bad')
    }
    addEventListener('paste', onPaste)
    return () => removeEventListener('paste', onPaste)
  }, [change])
}
