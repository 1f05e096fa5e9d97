// Injects faults by appending code to a worker's script. Call these functions before loading the page.

import type { Page } from '@playwright/test'

const WORKER = '**/assets/worker-*.js'

const FAULT = `
const answer = self.onmessage
let asked = 0
self.onmessage = (event) => {
  if (++asked > 12) throw new Error('injected fault')
  return answer(event)
}`

const SILENCE = `
const answer = self.onmessage
let asked = 0
self.onmessage = (event) => ++asked > 12 ? undefined : answer(event)`

const violation = (from: number) => `
const post = self.postMessage.bind(self)
self.postMessage = (reply) => {
  const { answer } = reply
  if (answer?.servers !== undefined && answer.time >= ${from}) {
    const event = answer.events - 1
    const violation = { kind: 'ElectionSafety', event, at: answer.at, servers: [3, 4], term: 1 }
    answer.violation = violation
    answer.safety = { ...answer.safety, held: 4, notes: [violation], broken: [violation.kind] }
    answer.end = { event, at: answer.at, fact: null, violation }
    answer.upcoming = []
  }
  post(reply)
}`

const malformed = (from: number, spoil: string) => `
const tell = self.postMessage.bind(self)
self.postMessage = (reply) => {
  const { answer } = reply
  if (answer?.servers !== undefined && answer.time >= ${from * 1000}) { ${spoil} }
  tell(reply)
}`

const NO_PAINTER = `
addEventListener('message', () => { throw new Error('injected fault') })`

async function append(page: Page, code: string, file = WORKER): Promise<void> {
  await page.route(file, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()) + code })
  })
}

/** Makes the simulation worker throw "injected fault" on every request after the 12th. */
export const plantFault = (page: Page): Promise<void> => append(page, FAULT)
/** Makes the simulation worker ignore every request after the 12th. */
export const plantSilence = (page: Page): Promise<void> => append(page, SILENCE)
/**
 * Makes every frame from simulated time `fromMs` on report an Election Safety violation. Long seeks advance
 * in chunks and stop at the first such frame.
 */
export const plantViolation = (page: Page, from = 200): Promise<void> => append(page, violation(from * 1000))
/**
 * Corrupts every frame from simulated time `fromMs` on. `mutation` is JavaScript source that modifies the
 * variable `frame`.
 */
export const plantMalformed = (page: Page, from: number, spoil: string): Promise<void> =>
  append(page, malformed(from, spoil))
/** Makes the canvas rendering worker throw "injected fault" on every message. */
export const plantPainterFault = (page: Page): Promise<void> =>
  append(page, NO_PAINTER, '**/assets/render-worker-*.js')
/** Removes the injected faults from simulation workers that start after this call. */
export const mendWorker = (page: Page): Promise<void> => page.unroute(WORKER)
/** Makes requests for the simulation worker's script fail with a 404. */
export async function loseWorker(page: Page): Promise<void> {
  await page.route(WORKER, (route) => route.fulfill({ status: 404 }))
}
