import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { EncodedWorkerResponse } from '../protocol/encoding.ts'
import type { FrameSource, WorkerRequest } from '../protocol/protocol.ts'
import { createWorkerRequestHandler } from './dispatcher.ts'
import { SimulationWorkerSession } from './session.ts'

async function repliesTo(
  source: FrameSource,
  ...requests: WorkerRequest[]
): Promise<EncodedWorkerResponse[]> {
  const replies: EncodedWorkerResponse[] = []
  const dispatch = createWorkerRequestHandler(source, (reply) => replies.push(reply))
  await Promise.all(requests.map((request, id) => dispatch({ data: { id, request } })))
  return replies
}

const load = { kind: 'load', scenario: DEFAULT_SCENARIO, epoch: 7 } as const
const lines = { kind: 'lines', eventCount: 1 } as const

test('every request gets one reply, even if its method throws or is missing', async () => {
  expect(await repliesTo(new SimulationWorkerSession(), { kind: 'causes', event: 0 }, lines, load)).toEqual([
    { id: 0, kind: 'failure', message: 'no scenario has been loaded' },
    { id: 1, kind: 'unsupported' },
    { id: 2, kind: 'response', response: { epoch: 7 } },
  ])
})

test('an asynchronous method does not delay later requests', async () => {
  const source = Object.assign(new SimulationWorkerSession(), { lines: () => Promise.resolve({ lines: [] }) })
  expect(await repliesTo(source, lines, load)).toEqual([
    { id: 1, kind: 'response', response: { epoch: 7 } },
    { id: 0, kind: 'response', response: { lines: [] } },
  ])
})
