// @module-tag slow
import { afterAll, expect, test, vi } from 'vitest'

const messages = {
  'Assign homework': '布置作业',
  'Grade homework': '批改作业',
  'result files': '结果文件',
  'Grade an assignment': '批改作业',
  Page: '页面',
}

vi.resetModules()
const { activateCatalog } = await import('#core/i18n/translate.ts')
activateCatalog({ locale: 'zh-CN', messages })
const { Run } = await import('#engine/client/run/run.ts')
const { listPaletteItems, searchPaletteItems } = await import('./palette-items.ts')
afterAll(() => void vi.resetModules())

const items = listPaletteItems(new Run(), [])

test.for([
  ['作业', ['布置作业', '批改作业']],
  ['作业批改', ['批改作业']],
  ['页面 布置', ['布置作业']],
  ['结果文件', ['批改作业']],
  ['grade homework', ['批改作业']],
  ['result files', ['批改作业']],
] as const)('in Chinese, "%s" finds %j', ([query, labels]) => {
  expect(searchPaletteItems(items, query).map(({ label }) => label)).toEqual(labels)
})
