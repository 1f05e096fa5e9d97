import type { Browser } from '@playwright/test'
import { sort } from 'd3-array'
import { type Checkout, sampleCheckouts } from '../common/checkouts.ts'
import { type Budget, NO_HIGHER, report } from '../common/report.ts'
import { COMMAND_WAITS } from './command-waits.ts'
import { PAGE_WAITS } from './page-waits.ts'
import { STORY_WAITS } from './story-waits.ts'
import { timeCommand } from './time-command.ts'
import { timeOnPage } from './time-on-page.ts'
import type { Cost, Wait } from './wait.ts'

const LARGE_INPUT_FACTOR = 10
/** Time and memory may grow as the input does, with room for noise. */
const LINEAR_GROWTH: Budget = { max: 1.2 * LARGE_INPUT_FACTOR }

type Measure = (checkout: Checkout, size: number) => Promise<Cost>

/** The costs of a wait with one input. Each list has the current checkout's first. */
interface Result {
  readonly name: string
  readonly budget: Budget
  readonly costs: readonly Cost[]
  /** For a large input, the costs of the small one. */
  readonly smallCosts?: readonly Cost[]
}

/** Measures the waits whose names match `only` in each checkout, and prints them, the longest first. */
export async function measureWaits(
  browser: Browser,
  checkouts: readonly Checkout[],
  only: RegExp,
): Promise<void> {
  const waits: Wait<Measure>[] = [
    ...[...PAGE_WAITS, ...STORY_WAITS].map(
      (wait): Wait<Measure> => ({
        ...wait,
        perform: (checkout, size) => timeOnPage(browser, checkout, wait.perform, size),
      }),
    ),
    ...COMMAND_WAITS.map(
      (wait): Wait<Measure> => ({
        ...wait,
        perform: (checkout, size) => timeCommand(checkout, wait.perform, size),
      }),
    ),
  ]
  const results: Result[] = []
  for (const wait of waits.filter(({ name }) => only.test(name)))
    try {
      results.push(...(await measureWait(wait, wait.isNew ? checkouts.slice(0, 1) : checkouts)))
    } catch (error) {
      // The other waits take minutes, so one that fails does not discard them.
      console.error(`${wait.name} failed: ${error}`)
      process.exitCode = 1
    }
  for (const result of sort(results, ({ costs }) => -(costs[0]?.ms ?? 0))) printResult(result)
}

async function measureWait(
  { name, size, budget = NO_HIGHER, rounds = 3, perform }: Wait<Measure>,
  checkouts: readonly Checkout[],
): Promise<Result[]> {
  const measure = async (inputSize: number): Promise<Result> => {
    const samples = await sampleCheckouts(checkouts, rounds, (checkout) => perform(checkout, inputSize))
    const costs = samples.flatMap((series) => sort(series, ({ ms }) => ms)[Math.floor(rounds / 2)] ?? [])
    return { name: name.replace('{size}', inputSize.toLocaleString('en')), budget, costs }
  }
  const small = await measure(size ?? 1)
  if (size === undefined) return [small]
  return [small, { ...(await measure(LARGE_INPUT_FACTOR * size)), smallCosts: small.costs }]
}

function printResult({ name, budget, costs, smallCosts }: Result): void {
  const stalls = costs.flatMap(({ stallMs }) => stallMs ?? [])
  const fileKilobytes = costs.flatMap(({ fileBytes }) => (fileBytes === undefined ? [] : fileBytes / 1000))
  const getGrowth = (field: 'ms' | 'peakMb') =>
    costs.map((cost, i) => cost[field] / (smallCosts?.[i]?.[field] ?? Number.NaN))
  report(
    `${name}, ms`,
    costs.map(({ ms }) => Math.round(ms)),
    budget,
  )
  if (stalls.some((ms) => ms > 0)) report('  longest stall, ms', stalls)
  if (fileKilobytes.length > 0) report('  file, kB', fileKilobytes)
  if (smallCosts === undefined) return
  report('  time, × that of a tenth of the input', getGrowth('ms'), LINEAR_GROWTH)
  if (process.platform === 'linux') report('  peak memory, the same', getGrowth('peakMb'), LINEAR_GROWTH)
}
