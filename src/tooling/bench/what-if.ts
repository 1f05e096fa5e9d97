import { millis, serverId } from '../../core/base/ids.ts'
import { encodeLink } from '../../core/scenario/link.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { builtPage } from './build.ts'
import { steady } from './clusters.ts'
import { atMost, type Figure } from './figures.ts'
import { playing, sceneOf, watchPage } from './page.ts'
import { median } from './statistics.ts'

const SPLITS = 7

const own: Scenario = { ...steady, view: { ...steady.view, at: millis(2000), slowdown: 10 } }
/** A server is cut off, so that the two differ from then on. */
const other: Scenario = {
  ...own,
  script: [{ at: millis(2000), skip: 0, act: { kind: 'Isolate', server: serverId(2) } }],
}

/** Two runs of five servers each on one clock, and how soon the second one is there. */
export async function measureWhatIf(given: string | undefined): Promise<Figure[]> {
  const alone = await sceneOf('one run, 5 servers', own, 10)
  const beside = (await encodeLink(other, null)).slice(1)
  const both = {
    ...alone,
    name: 'two runs, 5 servers each',
    fragment: `${alone.fragment}~${beside}`,
    seconds: 20,
  }
  const report = watchPage({ dist: builtPage(given), scenes: [alone, both], loads: 0, splits: SPLITS })
  const [one, two] = report.watched
  if (one === undefined || two === undefined) throw new Error('a scene is missing')
  const elapsed = report.split.map((one) => one.elapsed)
  return [
    {
      section: 'page',
      name: '“What if” on the screen',
      measured: median(elapsed),
      unit: 'ms',
      target: atMost(150),
      note: `median of ${elapsed.length}: ${elapsed.map((time) => time.toFixed(0)).join(' ')}`,
    },
    {
      section: 'page',
      name: '  of the main thread’s processor time',
      measured: median(report.split.map(({ processor }) => processor)),
      unit: 'ms',
      target: null,
      note: 'the rest is for drawing, and for whatever else the machine runs',
    },
    ...playing(one, {}),
    ...playing(two, { smooth: true }),
  ]
}
