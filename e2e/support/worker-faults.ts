// Injects faults and delays into the page's workers. All but `breakSimulationWorker` must precede the page load.

import type { Page } from '@playwright/test'

const SIMULATION_WORKER_URL = '**/assets/worker-*.js'

const violationScript = (fromMicros: number) => `
const post = self.postMessage.bind(self)
self.postMessage = (reply) => {
  const frame = reply.response
  if (frame?.servers !== undefined && frame.time >= ${fromMicros}) {
    const event = frame.eventCount - 1
    const violation = { kind: 'ElectionSafety', event, at: frame.lastEventAt, servers: [3, 4], term: 1 }
    frame.violation = violation
    frame.safety = { ...frame.safety, heldPropertyCount: 4, findings: [violation], violatedProperties: [violation.kind] }
    frame.end = { event, at: frame.lastEventAt, fact: null, violation }
  }
  post(reply)
}`

const mutationScript = (fromMs: number, mutation: string) => `
const post = self.postMessage.bind(self)
self.postMessage = (reply) => {
  const frame = reply.response
  if (frame?.servers !== undefined && frame.time >= ${fromMs * 1000}) { ${mutation} }
  post(reply)
}`

async function prependToWorker(page: Page, code: string): Promise<void> {
  await page.route(SIMULATION_WORKER_URL, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: `{${code}\n}${await response.text()}` })
  })
}

/** Makes the running simulation worker throw "injected fault" on every further request, or ignore it. */
export async function breakSimulationWorker(page: Page, fault: 'throw' | 'hang'): Promise<void> {
  const worker = page.workers().find((it) => it.url().includes('/assets/worker-'))
  if (worker === undefined) throw new Error('the simulation worker has not started')
  await worker.evaluate((fault) => {
    self.onmessage = () => {
      if (fault === 'throw') throw new Error('injected fault')
    }
  }, fault)
}

/**
 * Makes every frame from simulated time `fromMs` on report an Election Safety violation. Long seeks advance
 * in chunks and stop at the first such frame.
 */
export const injectSafetyViolation = (page: Page, fromMs = 200): Promise<void> =>
  prependToWorker(page, violationScript(fromMs * 1000))
/**
 * Corrupts every frame from simulated time `fromMs` on. `mutation` is JavaScript source that modifies the
 * variable `frame`.
 */
export const injectMalformedFrames = (page: Page, fromMs: number, mutation: string): Promise<void> =>
  prependToWorker(page, mutationScript(fromMs, mutation))
/** Removes the injected faults from simulation workers that start after this call. */
export const clearWorkerFaults = (page: Page): Promise<void> => page.unroute(SIMULATION_WORKER_URL)
/** Makes requests for the simulation worker's script fail with a 404. */
export async function blockWorkerScript(page: Page): Promise<void> {
  await page.route(SIMULATION_WORKER_URL, (route) => route.fulfill({ status: 404 }))
}

/**
 * Keeps a background job from finishing, however fast the machine is. Once a worker has sent `allowed`
 * messages of this `kind`, the next one and everything after it are held back. Call it before loading the page.
 * Returns a function that delivers the held messages and stops holding.
 */
export async function holdWorkerMessages(
  page: Page,
  kind: string,
  allowed = 0,
): Promise<() => Promise<void>> {
  await page.addInitScript(
    ([kind, allowed]) => {
      let held: (() => void)[] | null = []
      const setListener = Object.getOwnPropertyDescriptor(Worker.prototype, 'onmessage')?.set
      Object.defineProperty(Worker.prototype, 'onmessage', {
        set(listener: (event: MessageEvent) => void) {
          let count = 0
          setListener?.call(this, (event: MessageEvent) => {
            if (event.data?.kind === kind) count++
            if (held === null || count <= allowed) listener(event)
            else held.push(() => listener(event))
          })
        },
      })
      addEventListener('release-workers', () => {
        const late = held ?? []
        held = null
        for (const deliver of late) deliver()
      })
    },
    [kind, allowed] as const,
  )
  return async () => {
    for (const frame of page.frames()) await frame.evaluate(() => dispatchEvent(new Event('release-workers')))
  }
}
