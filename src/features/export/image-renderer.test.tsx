import { expect, test } from 'vitest'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { buildRunScene, growingRun, playToEnd } from '#ui/pictures/logs/testing/logs-runs.ts'
import { layOutExportImage } from './image-renderer.tsx'

test.for(splitByTestSize([3, 5, 9], 3))(
  'an image of %i servers has room for a dozen commands',
  { tags: 'sized' },
  (servers) => {
    const run = growingRun(12, servers)
    const moment = playToEnd(run)
    for (const sections of [['logs'], ['ring', 'logs']] as const) {
      const box = layOutExportImage(sections, moment.frame).boxes.at(-1)
      const { columns } = buildRunScene(run, moment, { ...box, minFontSize: 12 })
      expect(columns).toMatchObject({ firstVisibleIndex: 1, lastVisibleIndex: 12, hasLabels: true })
    }
  },
)
