import { expect, test } from 'vitest'
import { Engine } from '../run/engine.ts'
import { portTo, type Thread } from './worker-port.ts'

/** A worker that says what a test makes it say. */
class FakeThread implements Thread {
  onmessage: Thread['onmessage'] = null
  onmessageerror: Thread['onmessageerror'] = null
  onerror: Thread['onerror'] = null
  postMessage(): void {}
  terminate(): void {}
  say(data: unknown): void {
    this.onmessage?.call(this as never, { data } as MessageEvent)
  }
}

const question = { kind: 'find', what: 'beat', from: 0, direction: 1 } as const
const EMPTY = { flights: [], servers: [], upcoming: [], delivery: { added: [], dropped: [] } }
const answer = (fields: object) => ({ id: 1, kind: 'answer', answer: { ...EMPTY, ...fields } })

test.for([
  ['nothing', null],
  ['a moment with a message that was never sent', answer({ flights: [7] })],
  ['a moment without servers', answer({ servers: undefined })],
] as const)('%s as an answer fails whoever asked, and the viewer is told', async ([, said]) => {
  const thread = new FakeThread()
  const told: (string | null)[] = []
  const engine = new Engine(
    portTo(() => thread),
    (message) => told.push(message),
  )
  const open = engine.ask(question)
  thread.say(said)
  await expect(open).rejects.toThrow('an answer of the simulation cannot be read')
  expect(told).toHaveLength(1)
})

test('a worker that failed before anybody listened is found out with the first question', async () => {
  const thread = new FakeThread()
  const port = portTo(() => thread)
  thread.onerror?.call(thread as never, { message: 'a planted fault' } as ErrorEvent)
  const engine = new Engine(port, () => undefined)
  await expect(engine.ask(question)).rejects.toThrow('a planted fault')
})

test('a worker that the browser refuses to start is one that failed', async () => {
  const port = portTo(() => {
    throw new Error('a planted fault')
  })
  await expect(new Engine(port, () => undefined).ask(question)).rejects.toThrow('a planted fault')
})
