import { beforeEach, expect, test } from 'vitest'
import type { Ask } from '../../protocol/protocol.ts'
import { type FrameSourcePort, startSimulationWorker } from '../workers/simulation-worker.ts'
import { stubWorkers } from '../workers/testing/fake-worker.ts'
import { Engine } from './engine.ts'

class SilentPort implements FrameSourcePort {
  onmessage: FrameSourcePort['onmessage'] = null
  onerror: FrameSourcePort['onerror'] = null
  readonly asked: Ask[] = []
  postMessage(ask: Ask): void {
    this.asked.push(ask)
  }
  terminate(): void {}
  answer(id: number): void {
    this.onmessage?.({ data: { id, kind: 'answer', answer: { epoch: 1 } } })
  }
}

let port: SilentPort
let engine: Engine
let told: (string | null)[]
beforeEach(() => {
  port = new SilentPort()
  told = []
  engine = new Engine(port, (message) => told.push(message))
})

const ask = () => engine.ask({ kind: 'find', what: 'beat', from: 0, direction: 1 })
/** As the animation frames of a page that is looked at. */
const wait = (seconds: number) => {
  for (let i = 0; i < seconds * 60; i++) engine.passTime(1000 / 60)
}
const FAILED = 'no answer for 10 seconds'

test('a worker that owes an answer for ten seconds is taken for dead, which is told once', () => {
  void ask()
  wait(9.9)
  expect(told).toEqual([])
  wait(0.2)
  expect(told).toEqual([FAILED])
  wait(60)
  expect(told).toEqual([FAILED])
})

test('one that owes nothing may be silent for ever', async () => {
  const first = ask()
  port.answer(1)
  await first
  wait(60)
  void ask()
  wait(9)
  expect(told).toEqual([])
})

test('one that answers now and then works, however much it is asked', () => {
  for (let i = 0; i < 10; i++) void ask()
  for (let id = 1; id <= 10; id++) {
    wait(9)
    port.answer(id)
  }
  expect(told).toEqual([])
})

test('one that was only slow goes on with its answer', async () => {
  const answer = ask()
  wait(11)
  port.answer(1)
  expect(told).toEqual([FAILED, null])
  expect(await answer).toEqual({ epoch: 1 })
})

test('after a failure nothing is waited for any more, and nothing more is told', async () => {
  const open = ask()
  port.onerror?.({ message: 'a planted fault' })
  await expect(open).rejects.toThrow('a planted fault')
  await expect(ask()).rejects.toThrow('a planted fault')
  wait(20)
  port.answer(1)
  expect(told).toEqual(['a planted fault'])
  expect(port.asked).toHaveLength(1)
})

test('whoever waits for a worker that is stopped hears of it, but nobody is told of a failure', async () => {
  const open = ask()
  engine.stop()
  await expect(open).rejects.toThrow('stopped')
  expect(told).toEqual([])
})

const EMPTY = { flights: [], servers: [], upcoming: [], delivery: { added: [], dropped: [] } }
const frameReply = (fields: object) => ({ id: 1, kind: 'answer', answer: { ...EMPTY, ...fields } })

test.for([
  ['an empty reply', null],
  ['a frame with a message that was never sent', frameReply({ flights: [7] })],
  ['a frame without servers', frameReply({ servers: undefined })],
] as const)('%s rejects the request and is reported once', async ([, reply]) => {
  const workers = stubWorkers()
  engine = new Engine(startSimulationWorker(), (message) => told.push(message))
  const pending = ask()
  workers[0]?.respond(reply)
  await expect(pending).rejects.toThrow('an answer of the simulation cannot be read')
  expect(told).toHaveLength(1)
})

test('a worker that failed before the engine was attached rejects the first request', async () => {
  const workers = stubWorkers()
  const early = startSimulationWorker()
  workers[0]?.crash('a planted fault')
  engine = new Engine(early, () => undefined)
  await expect(ask()).rejects.toThrow('a planted fault')
})

test('a worker that the browser refuses to start rejects the first request', async () => {
  stubWorkers(new Error('a planted fault'))
  engine = new Engine(startSimulationWorker(), () => undefined)
  await expect(ask()).rejects.toThrow('a planted fault')
})

test('an unsupported request is rejected without failing the worker', async () => {
  const pending = ask()
  port.onmessage?.({ data: { id: 1, kind: 'unsupported' } })
  await expect(pending).rejects.toThrow('unsupported request')
  expect(told).toEqual([])
})
