import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { rolldown } from 'rolldown'
import type { Micros } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import { type ServedRequest, startStaticServer } from '../../../../e2e/support/serve.mjs'

/** A built copy of the project that is being served: the current one, or the baseline. */
export interface Checkout {
  readonly folder: string
  /** The URL at which the checkout's `dist` folder is served. */
  readonly url: string
  /** The requests that its server has answered so far. */
  readonly requests: readonly ServedRequest[]
  close(): void
}

/**
 * Returns a link that opens `scenario` at time `at`. The link carries the checkout's own engine version, because a
 * build refuses links from a newer engine and warns about older ones.
 */
export async function encodeLinkFor({ folder }: Checkout, scenario: Scenario, at: Micros): Promise<string> {
  const { ENGINE_VERSION: engine } = await importCore<{ ENGINE_VERSION: number }>(
    folder,
    'scenario/scenario.ts',
  )
  const view = { ...scenario.view, ...afterEventsAt(at) }
  return encodeScenarioLink({ ...scenario, engine, view }, null)
}

export async function serve(folder: string): Promise<Checkout> {
  const dist = resolve(folder, 'dist')
  if (!existsSync(resolve(dist, 'index.html'))) throw new Error(`Run "npm run build" in ${folder} first.`)
  return { folder, ...(await startStaticServer(dist, 0, { gzip: true })) }
}

/** Bundles and imports a module of a checkout's core. */
export async function importCore<Module>(folder: string, file: string): Promise<Module> {
  const input = resolve(folder, 'src/core', file)
  const build = await rolldown({ input })
  const { output } = await build.generate({ format: 'esm' })
  await build.close()
  return import(`data:text/javascript,${encodeURIComponent(output[0].code)}`)
}

/**
 * Measures each checkout `rounds` times, and returns the samples of each. The checkouts are measured alternately, in
 * reverse order in every other round, to even out machine load and warm-up.
 */
export async function sampleCheckouts<Sample>(
  checkouts: readonly Checkout[],
  rounds: number,
  measure: (checkout: Checkout) => Promise<Sample>,
): Promise<Sample[][]> {
  const samples = checkouts.map((): Sample[] => [])
  for (let round = 0; round < rounds; round++) {
    const turns = [...checkouts.entries()]
    if (round % 2 === 1) turns.reverse()
    for (const [i, checkout] of turns) samples[i]?.push(await measure(checkout))
  }
  return samples
}
