import { useEffect, useState } from 'react'
import type { LogBoardCell, LogBoardState } from '../../analysis/log-board/board.ts'
import { decodeBoardFromUrl, encodeBoardForUrl } from '../../content/log-board/address.ts'
import { parseBoard } from '../../content/log-board/parse.ts'
import { replaceFragment } from '../../services/routing/navigation.ts'
import { BOARD_ADDRESS, type Route, type RouteOf } from '../../services/routing/routes.ts'
import { say } from '../../services/ui-state/page.ts'
import { FIRST } from './examples.ts'

interface State {
  readonly route: Route
  readonly board: LogBoardState
  readonly selected: LogBoardCell | null
  /** What it was before each change, the latest last. */
  readonly before: readonly LogBoardState[]
}

export type Change = (board: LogBoardState, selected?: LogBoardCell | null) => void

/** The logs on the board. The address has them too, so that it can be shared, and Back leads to those before. */
export function useBoard(route: RouteOf<'board'>) {
  const [state, setState] = useState<State>(() => opened(route))
  if (state.route !== route) setState(opened(route))
  const problem = problemWith(route.logs)
  useEffect(() => {
    if (problem !== null) say(problem, 'bad')
  }, [problem])
  const { board, selected, before } = state
  const show = (next: Partial<State> & { readonly board: LogBoardState }) => {
    replaceFragment(`${BOARD_ADDRESS}/${encodeBoardForUrl(next.board)}`)
    setState((last) => ({ ...last, ...next }))
  }
  const change: Change = (next, cell = selected) => {
    const isSame = next === board
    show({ board: next, selected: cell, before: isSame ? before : [...before, board] })
  }
  const last = before.at(-1)
  return {
    board,
    selected,
    change,
    select: (cell: LogBoardCell | null) => setState((one) => ({ ...one, selected: cell })),
    undo:
      last === undefined ? null : () => show({ board: last, selected: null, before: before.slice(0, -1) }),
  }
}

function opened(route: RouteOf<'board'>): State {
  const read = decodeBoardFromUrl(route.logs ?? FIRST)
  const first = read.ok ? read : decodeBoardFromUrl(FIRST)
  return { route, board: first.ok ? first.board : [], selected: null, before: [] }
}

function problemWith(logs: string | null): string | null {
  const read = logs === null ? null : decodeBoardFromUrl(logs)
  return read === null || read.ok ? null : read.sentence
}

/** Logs can be pasted anywhere on the page. */
export function usePaste(change: Change): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      if (event.target instanceof Element && event.target.matches('input, textarea')) return
      const parsed = parseBoard(event.clipboardData?.getData('text') ?? '')
      if (parsed.ok) change(parsed.board, null)
      else say(parsed.sentence, 'bad')
    }
    addEventListener('paste', onPaste)
    return () => removeEventListener('paste', onPaste)
  }, [change])
}
