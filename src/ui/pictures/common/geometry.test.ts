import { expect, test } from 'vitest'
import { estimateLabelWidth, truncateLabel } from './geometry.ts'

test.for(['x←1', 'will fill', 'W'.repeat(100_000), '已提交😀的条目'])(
  'label %$ keeps as many letters as fit',
  (text) => {
    const letters = [...text]
    for (const width of [20, 35, 60, 200]) {
      const label = truncateLabel(text, 12, width)
      expect(estimateLabelWidth(label, 12)).toBeLessThanOrEqual(width + 0.01)
      expect(label === text).toBe(estimateLabelWidth(text, 12) <= width)
      if (label === text) continue
      const count = [...label].length - 1
      expect(label).toBe(`${letters.slice(0, count).join('')}…`)
      expect(estimateLabelWidth(`${letters.slice(0, count + 1).join('')}…`, 12)).toBeGreaterThan(width)
    }
  },
)
