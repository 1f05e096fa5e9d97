import { expect, test } from 'vitest'
import { button, click, listInterventions, renderControls } from '#app/testing/render-controls.tsx'
import { serverId } from '#core/base/ids.ts'
import {
  crashServer,
  isolateServer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { ActionBar } from '../actions/ActionBar.tsx'
import { RingPane } from './RingPane.tsx'

const command = { kind: 'Put', key: 'x', value: '1' } as const
/** S3 leads from 183 ms on. */
const WRITE = scriptItemAtMs(310, { kind: 'Command', server: serverId(3), command, once: true })
const hasRetry = () => document.querySelector('.retry-button') !== null

test.for([
  ['its leader has crashed', crashServer(3), 1000],
  ['its leader is cut off', isolateServer(3), 1000],
  ['it has given up', crashServer(3), 20_000],
] as const)('the client offers to retry after %s', async ([, fault, ms]) => {
  const run = await renderControls(<RingPane />, ms, { script: [WRITE, scriptItemAtMs(311, fault)] })
  await click(button('Retry x←1'))
  const retry = listInterventions(run)[2]
  expect(retry).toMatchObject({ kind: 'Command', command })
  expect(retry).not.toMatchObject({ server: 3 })
  expect(hasRetry()).toBe(false)
})

test('there is no Retry while the leader is going to answer', async () => {
  await renderControls(<RingPane />, 312, { script: [WRITE, scriptItemAtMs(311, crashServer(1))] })
  expect(document.querySelector('.client')).not.toBeNull()
  expect(hasRetry()).toBe(false)
})

test('a lesson’s ring has no Retry', async () => {
  await renderControls(<RingPane isLesson />, 1000, { script: [WRITE, scriptItemAtMs(311, crashServer(3))] })
  expect(document.querySelector('.client')).not.toBeNull()
  expect(hasRetry()).toBe(false)
})

test.for([
  [[[3, 4]], ['Send to majority', 'Send to S3']],
  [[[3, 5]], ['Send to S3', 'Send to majority']],
  // The sides keep their places when S3 crosses the wall.
  [
    [
      [4, 5],
      [3, 4, 5],
      [3, 4],
    ],
    ['Send to S3', 'Send to majority'],
  ],
] as const)(
  'after the partitions %j, the Send buttons are %j, like their sides',
  async ([groups, labels]) => {
    const script = groups.map((group, i) => scriptItemAtMs(300 + 5 * i, partitionNetwork([...group])))
    await renderControls(
      <>
        <RingPane />
        <ActionBar />
      </>,
      320,
      { script },
    )
    expect(
      [...document.querySelectorAll('[data-action^=send]')].map(({ textContent }) => textContent),
    ).toEqual(labels)
  },
)
