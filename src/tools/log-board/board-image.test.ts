import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { boxesOverlap } from '#ui/pictures/common/geometry.ts'
import { type BoardImage, layOutBoardImage } from './board-image.ts'
import { analyzeLogBoard } from './model/analyze.ts'
import { parseClusterLogs } from './model/notation/board-text.ts'
import { decodeClusterLogsFromUrl } from './model/notation/board-url.ts'

const FIGURE_8 = '124.12.12.1.13d'
/** S1 and S2 agree at index 3, but not at index 2. */
const UNREACHABLE = '113.123.1'

function layOut(logs: string, hasAnswers: boolean): BoardImage {
  const decoded = decodeClusterLogsFromUrl(logs)
  if (!decoded.ok) throw new Error(decoded.sentence)
  return layOutBoardImage({ board: decoded.board, result: analyzeLogBoard(decoded.board) }, hasAnswers)
}

const listEntries = ({ rows }: BoardImage) => rows.flatMap(({ log }) => log.entries)

test('an image shows each name and term', () => {
  const words = layOut(FIGURE_8, false).rows.flatMap(({ name, log }) => [
    name.text,
    ...(log.notes ?? []),
    ...log.entries.map(({ term }) => term),
  ])
  expect(words.join(' ')).toBe('S1 1 2 4 S2 1 2 S3 1 2 S4 1 S5 down 1 3')
})

test('an image shows a command in every copy of its entry', () => {
  const parsed = parseClusterLogs('S1: 1:x=3 1:y=8 2:x=5 leader term 2\nS2: 1:x=3 1:y=8\nS3: 1')
  const board = parsed.ok ? parsed.board : expect.unreachable()
  const entries = listEntries(layOutBoardImage({ board, result: analyzeLogBoard(board) }, false))
  expect(entries.map(({ label }) => label).join(' ')).toBe('x←3 y←8 x←5 x←3 y←8 x←3')
})

test.for([FIGURE_8, UNREACHABLE])('an image of %s without the answers reveals none', (logs) => {
  const image = layOut(logs, false)
  expect(listEntries(image).filter(({ look, outline }) => look !== 'stored' || outline)).toEqual([])
  expect([...image.texts, ...image.swatches]).toEqual([])
})

test('an image with the answers shows who can win, and what may be committed', () => {
  const image = layOut(FIGURE_8, true)
  const texts = image.texts.map(({ text }) => text)
  expect(texts).toContain(
    `${sourceText('boardWins', { server: 'S1' })} ${sourceText('boardVoters', { voters: 'S2, S3 and S4', count: 3 })}`,
  )
  expect(texts).toContain('not committed')
  expect(image.rows[0]?.log.entries.map(({ look }) => look)).toEqual(['possible', 'stored', 'stored'])
})

test('an entry whose status is unknown is not drawn as uncommitted', () => {
  const decoded = decodeClusterLogsFromUrl('1.1')
  const board = decoded.ok ? decoded.board : expect.unreachable()
  const result = { kind: 'undecided', candidates: [], commitStatuses: [[null], [null]] } as const
  const entries = listEntries(layOutBoardImage({ board, result }, true))
  expect(entries.map(({ look }) => look)).toEqual(['unknown', 'unknown'])
})

test.for([FIGURE_8, UNREACHABLE])('nothing in the image of %s is cut off or covered', (logs) => {
  const { rows, texts, width, height } = layOut(logs, true)
  const boxes = [...rows.flatMap(({ cells }) => cells), ...texts].map(({ box }) => box)
  expect(boxes.filter((box) => box.x + box.width > width || box.y + box.height > height)).toEqual([])
  expect(boxes.filter((a) => boxes.some((b) => a !== b && boxesOverlap(a, b)))).toEqual([])
})
