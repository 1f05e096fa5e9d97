import { expect, test } from 'vitest'
import { arrangePanels } from './arrange-panels.ts'

test.for([
  { count: 5, width: 1326, expected: { columnCount: 5, panelWidth: 257, fontSize: 14 } },
  { count: 6, width: 1326, expected: { columnCount: 3, panelWidth: 435, fontSize: 16 } },
  { count: 1, width: 1326, expected: { columnCount: 1, panelWidth: 440, fontSize: 16 } },
  { count: 5, width: 200, expected: { columnCount: 1, panelWidth: 200, fontSize: 12 } },
])('$count panels fill their rows evenly at a width of $width', ({ count, width, expected }) => {
  expect(arrangePanels(count, width, 16, (fontSize) => 16 * fontSize)).toEqual(expected)
})
