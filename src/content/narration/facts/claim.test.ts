import { expect, onTestFinished, test } from 'vitest'
import { clientId, serverId } from '#core/base/ids.ts'
import { activateCatalog, SOURCE_CATALOG } from '#core/i18n/translate.ts'
import { type ClaimValues, formatClaim } from './claim.ts'

// Oracles check a claim's values, so this is what checks that they are printed faithfully.
test.for<[ClaimValues, readonly string[]]>([
  [{ server: serverId(2) }, ['S2']],
  [{ client: clientId(12) }, ['C2']],
  [{ voters: [serverId(1), serverId(3), serverId(4)] }, ['S1', 'S3', 'S4']],
  [{ entries: { first: 5, last: 5 } }, ['5']],
  [{ entries: { first: 5, last: 7 } }, ['5', '7']],
  [{ log: 3 }, ['3']],
  [{ log: 0 }, []],
  [{ index: 9 }, ['9']],
  [{ duration: 212_440 }, ['212.4']],
  [{ message: { kind: 'RequestVote', from: serverId(3) } }, ['S3']],
])('%j is printed as %j', ([values, expected]) => {
  const text = formatClaim({ id: null, message: `{${Object.keys(values)}}`, values })
  expect(text.match(/[SC]?\d[\d.]*/g) ?? []).toEqual(expected)
})

test('in Chinese, a placeholder keeps its spaces only beside Latin letters and digits', () => {
  const message = '{server} learns that {contents} is committed.'
  const messages = { [message]: '{server} 得知 {contents} 已提交。', 'entry {index}': '条目 {index}' }
  activateCatalog({ locale: 'zh-CN', messages })
  onTestFinished(() => activateCatalog(SOURCE_CATALOG))
  const values = { server: serverId(2), contents: { first: 3, last: 3, commands: [] } }
  expect(formatClaim({ id: null, message, values })).toBe('S2 得知条目 3 已提交。')
})
