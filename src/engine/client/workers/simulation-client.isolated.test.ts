import { beforeEach, expect, test } from 'vitest'
import type { WorkerRequestEnvelope } from '../../protocol/protocol.ts'
import { type FrameSourcePort, SimulationWorkerClient, startSimulationWorker } from './simulation-client.ts'
import { stubWorkers } from './testing/fake-worker.ts'

class SilentPort implements FrameSourcePort {
  onmessage: FrameSourcePort['onmessage'] = null
  onerror: FrameSourcePort['onerror'] = null
  readonly requests: WorkerRequestEnvelope[] = []
  postMessage(request: WorkerRequestEnvelope): void {
    this.requests.push(request)
  }
  terminate(): void {}
  respond(id: number): void {
    this.onmessage?.({ data: { id, kind: 'response', response: { epoch: 1 } } })
  }
}

let port: SilentPort
let client: SimulationWorkerClient
let failures: (string | null)[]
beforeEach(() => {
  port = new SilentPort()
  failures = []
  client = new SimulationWorkerClient(port, (message) => failures.push(message))
})

const sendRequest = () => client.request({ kind: 'find', target: 'notable', from: 0, direction: 1 })
/** Advances the watchdog in steps of one animation frame. */
const wait = (seconds: number) => {
  for (let i = 0; i < seconds * 60; i++) client.advanceWatchdog(1000 / 60)
}
const FAILED = 'no response for 10 seconds'

test('reports a timeout once after ten seconds without a response', () => {
  void sendRequest()
  wait(9.9)
  expect(failures).toEqual([])
  wait(0.2)
  expect(failures).toEqual([FAILED])
  wait(60)
  expect(failures).toEqual([FAILED])
})

test('a port can allow more time for its first response only', () => {
  Object.assign(port, { firstResponseTimeoutMs: 60_000 })
  client = new SimulationWorkerClient(port, (message) => failures.push(message))
  void sendRequest()
  wait(59)
  port.respond(1)
  expect(failures).toEqual([])
  void sendRequest()
  wait(11)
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
  const response = sendRequest()
  wait(11)
  port.respond(1)
  expect(failures).toEqual([FAILED, null])
  expect(await response).toEqual({ epoch: 1 })
})

test('a failure rejects pending and later requests, and is reported once', async () => {
  const open = sendRequest()
  port.onerror?.({ message: 'injected error' })
  await expect(open).rejects.toThrow('injected error')
  await expect(sendRequest()).rejects.toThrow('injected error')
  wait(20)
  port.respond(1)
  expect(failures).toEqual(['injected error'])
  expect(port.requests).toHaveLength(1)
})

test('stopping rejects pending requests without reporting a failure', async () => {
  const open = sendRequest()
  client.stop()
  await expect(open).rejects.toThrow('stopped')
  expect(failures).toEqual([])
})

const EMPTY = { inFlightMessages: [], servers: [], internUpdate: { added: [], dropped: [] } }
const frameReply = (fields: object) => ({ id: 1, kind: 'response', response: { ...EMPTY, ...fields } })

test.for([
  ['an empty reply', null],
  ['a frame with a message that was never sent', frameReply({ inFlightMessages: [7] })],
  ['a frame without servers', frameReply({ servers: undefined })],
] as const)('%s rejects the request and is reported once', async ([, reply]) => {
  const workers = stubWorkers()
  client = new SimulationWorkerClient(startSimulationWorker(), (message) => failures.push(message))
  const pending = sendRequest()
  workers[0]?.respond(reply)
  await expect(pending).rejects.toThrow('an answer of the simulation cannot be read')
  expect(failures).toHaveLength(1)
})

test('a worker that failed before the engine was attached rejects the first request', async () => {
  const workers = stubWorkers()
  const early = startSimulationWorker()
  workers[0]?.crash('injected error')
  client = new SimulationWorkerClient(early, () => undefined)
  await expect(sendRequest()).rejects.toThrow('injected error')
})

test('a worker that the browser refuses to start rejects the first request', async () => {
  stubWorkers(new Error('injected error'))
  client = new SimulationWorkerClient(startSimulationWorker(), () => undefined)
  await expect(sendRequest()).rejects.toThrow('injected error')
})

test('an unsupported request is rejected without failing the worker', async () => {
  const pending = sendRequest()
  port.onmessage?.({ data: { id: 1, kind: 'unsupported' } })
  await expect(pending).rejects.toThrow('unsupported request')
  expect(failures).toEqual([])
})
