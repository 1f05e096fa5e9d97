import { beforeEach, expect, test } from 'vitest'
import type { RequestEnvelope } from '../../protocol/protocol.ts'
import { type FrameSourcePort, SimulationClient, startSimulationWorker } from './simulation-client.ts'
import { stubWorkers } from './testing/fake-worker.ts'

class SilentPort implements FrameSourcePort {
  onmessage: FrameSourcePort['onmessage'] = null
  onerror: FrameSourcePort['onerror'] = null
  readonly requests: RequestEnvelope[] = []
  postMessage(ask: RequestEnvelope): void {
    this.requests.push(ask)
  }
  terminate(): void {}
  respond(id: number): void {
    this.onmessage?.({ data: { id, kind: 'answer', answer: { epoch: 1 } } })
  }
}

let port: SilentPort
let engine: SimulationClient
let failures: (string | null)[]
beforeEach(() => {
  port = new SilentPort()
  failures = []
  engine = new SimulationClient(port, (message) => failures.push(message))
})

const sendRequest = () => engine.request({ kind: 'find', what: 'beat', from: 0, direction: 1 })
/** Advances the watchdog in steps of one animation frame. */
const wait = (seconds: number) => {
  for (let i = 0; i < seconds * 60; i++) engine.advanceWatchdog(1000 / 60)
}
const FAILED = 'no answer for 10 seconds'

test('reports a timeout once after ten seconds without a response', () => {
  void sendRequest()
  wait(9.9)
  expect(failures).toEqual([])
  wait(0.2)
  expect(failures).toEqual([FAILED])
  wait(60)
  expect(failures).toEqual([FAILED])
})

test('an idle worker never times out', async () => {
  const first = sendRequest()
  port.respond(1)
  await first
  wait(60)
  void sendRequest()
  wait(9)
  expect(failures).toEqual([])
})

test('each response resets the timeout', () => {
  for (let i = 0; i < 10; i++) void sendRequest()
  for (let id = 1; id <= 10; id++) {
    wait(9)
    port.respond(id)
  }
  expect(failures).toEqual([])
})

test('a late response clears the failure', async () => {
  const answer = sendRequest()
  wait(11)
  port.respond(1)
  expect(failures).toEqual([FAILED, null])
  expect(await answer).toEqual({ epoch: 1 })
})

test('a failure rejects pending and later requests, and is reported once', async () => {
  const open = sendRequest()
  port.onerror?.({ message: 'a planted fault' })
  await expect(open).rejects.toThrow('a planted fault')
  await expect(sendRequest()).rejects.toThrow('a planted fault')
  wait(20)
  port.respond(1)
  expect(failures).toEqual(['a planted fault'])
  expect(port.requests).toHaveLength(1)
})

test('stopping rejects pending requests without reporting a failure', async () => {
  const open = sendRequest()
  engine.stop()
  await expect(open).rejects.toThrow('stopped')
  expect(failures).toEqual([])
})

const EMPTY = { flights: [], servers: [], upcoming: [], delivery: { added: [], dropped: [] } }
const frameReply = (fields: object) => ({ id: 1, kind: 'answer', answer: { ...EMPTY, ...fields } })

test.for([
  ['an empty reply', null],
  ['a frame with a message that was never sent', frameReply({ flights: [7] })],
  ['a frame without servers', frameReply({ servers: undefined })],
] as const)('%s rejects the request and is reported once', async ([, reply]) => {
  const workers = stubWorkers()
  engine = new SimulationClient(startSimulationWorker(), (message) => failures.push(message))
  const pending = sendRequest()
  workers[0]?.respond(reply)
  await expect(pending).rejects.toThrow('an answer of the simulation cannot be read')
  expect(failures).toHaveLength(1)
})

test('a worker that failed before the engine was attached rejects the first request', async () => {
  const workers = stubWorkers()
  const early = startSimulationWorker()
  workers[0]?.crash('a planted fault')
  engine = new SimulationClient(early, () => undefined)
  await expect(sendRequest()).rejects.toThrow('a planted fault')
})

test('a worker that the browser refuses to start rejects the first request', async () => {
  stubWorkers(new Error('a planted fault'))
  engine = new SimulationClient(startSimulationWorker(), () => undefined)
  await expect(sendRequest()).rejects.toThrow('a planted fault')
})

test('an unsupported request is rejected without failing the worker', async () => {
  const pending = sendRequest()
  port.onmessage?.({ data: { id: 1, kind: 'unsupported' } })
  await expect(pending).rejects.toThrow('unsupported request')
  expect(failures).toEqual([])
})
