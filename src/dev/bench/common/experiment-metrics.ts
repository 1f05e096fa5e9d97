import type { Page } from '@playwright/test'
import { World } from '#core/simulation/world.ts'
import { DEFAULT_EXPERIMENT } from '#tools/experiments/model/built-in.ts'
import { type ExperimentDefinition, resolveExperiment } from '#tools/experiments/model/definition.ts'
import { buildRunScenario } from '#tools/experiments/model/experiment.ts'
import { encodeExperimentLink } from '#tools/experiments/model/experiment-file.ts'
import { METRICS } from '#tools/experiments/model/metrics.ts'

/** Returns the default experiment with about `total` runs, which it divides among its series. */
export const buildExperiment = (total: number): ExperimentDefinition => ({
  ...DEFAULT_EXPERIMENT,
  runs: Math.round(total / DEFAULT_EXPERIMENT.vary.length),
})

/** Runs an experiment on this thread, and returns the number of events and the seconds that it took. */
export function runExperimentHeadless(definition: ExperimentDefinition): {
  eventCount: number
  seconds: number
} {
  const start = performance.now()
  const experiment = resolveExperiment(definition)
  let eventCount = 0
  for (const series of experiment.series)
    for (let run = 0; run < experiment.runs; run++) {
      const world = new World(buildRunScenario(experiment, series, run))
      METRICS[experiment.metric].measure(world, experiment.limit)
      eventCount += world.eventCount
    }
  return { eventCount, seconds: (performance.now() - start) / 1000 }
}

/**
 * Opens an experiment and returns the seconds from the appearance of its progress bar until the last run. The page
 * gets a single worker, so that the result does not depend on the number of cores.
 */
export async function runExperimentOnPage(
  page: Page,
  url: string,
  definition: ExperimentDefinition,
): Promise<number> {
  // The page leaves one core to itself, so two cores give one worker.
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2 }))
  await page.goto(`${url}#/experiments/${await encodeExperimentLink(definition)}`)
  const progress = await page.locator('progress').elementHandle()
  const start = performance.now()
  await page.waitForFunction((bar) => bar instanceof HTMLProgressElement && bar.position === 1, progress, {
    polling: 20,
    timeout: 300_000,
  })
  return (performance.now() - start) / 1000
}

/** The JavaScript heap of the page's main thread after garbage collection, in bytes. */
export async function measureHeapBytes(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  return (await session.send('Runtime.getHeapUsage')).usedSize
}
