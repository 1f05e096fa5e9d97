import { builtPage } from './build.ts'
import { atMost, type Figure } from './figures.ts'
import { inBrowser } from './page.ts'
import type { Start, StartOrder } from './report.ts'
import { median } from './statistics.ts'

const VISITS = 21

const MOMENTS: readonly { key: keyof Start; name: string; most?: number }[] = [
  { key: 'drawn', name: 'servers on the screen', most: 200 },
  { key: 'usable', name: 'takes keys and clicks', most: 300 },
  { key: 'running', name: 'the simulation answers', most: 300 },
  { key: 'whole', name: 'logs and timeline follow it' },
]

/** How soon a first visit has a cluster. The pages `beside` it are visited in turn with it, so that all meet the same noise. */
export function measureStart(given: string | undefined, beside: readonly string[]): Figure[] {
  const folders = [builtPage(given), ...beside]
  return [1, 4].flatMap((throttling) => {
    const starts = inBrowser<StartOrder, Start[][]>('start', { folders, visits: VISITS, throttling })
    return MOMENTS.map(({ key, name, most }) => {
      const [own = Number.NaN, ...others] = starts.map((visits) => median(visits.map((visit) => visit[key])))
      const ratios = others.map((ms, i) => `${(own / ms).toFixed(2)} × ${beside[i]} (${ms.toFixed(0)} ms)`)
      return {
        section: 'start',
        name: throttling === 1 ? name : `${name}, ${throttling}× slower`,
        measured: own,
        unit: 'ms',
        target: throttling === 1 && most !== undefined ? atMost(most) : null,
        note: [`median of ${VISITS} first visits`, ...ratios].join('; '),
      }
    })
  })
}
