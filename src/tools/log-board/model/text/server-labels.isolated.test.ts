import { expect, test } from 'vitest'
import { importInChinese } from '#content/locales/testing/chinese.ts'
import { serverId } from '#core/base/ids.ts'
import { logBoardFromStrings } from '../testing/boards.ts'

const { formatServerList, withServerLabels } = await importInChinese(() => import('./server-labels.ts'))

test.for([
  ['S2', 'S0'],
  ['(a)', '(b)'],
  ['节点1', '节点2'],
])('a Chinese list shows the labels %s and %s as they were typed', (labels) => {
  const board = logBoardFromStrings(['1', '1']).map((server, s) => ({ ...server, label: labels[s] ?? '' }))
  expect(withServerLabels(board, () => formatServerList([1, 2].map(serverId)))).toBe(labels.join(' 和 '))
})
