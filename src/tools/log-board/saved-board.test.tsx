import { act, renderHook } from '@testing-library/react'
import { expect, test } from 'vitest'
import { withLogBoardServerCount } from './edits.ts'
import { DEFAULT_EXAMPLE_LOGS } from './examples.ts'
import { useLogBoardEditor } from './hooks.ts'
import { encodeClusterLogsForUrl } from './model/notation/board-url.ts'

function open(logs: string | null) {
  history.replaceState(null, '', '#/board')
  const route = { kind: 'board', logs } as const
  return renderHook(() => useLogBoardEditor(route)).result
}

test('the board reopens the logs that were last edited, unless the URL names others', () => {
  const editor = open(null)
  const example = editor.current.board
  const edited = withLogBoardServerCount(example, 2)
  act(() => editor.current.change(edited))
  expect(open(DEFAULT_EXAMPLE_LOGS).current.board).toEqual(example)
  expect(open(null).current.board).toEqual(edited)
  expect(location.hash).toBe(`#/board/${encodeClusterLogsForUrl(edited)}`)
})
