import { act } from '@testing-library/react'
import { expect, test } from 'vitest'
import {
  button,
  click,
  listInterventions,
  playFor,
  renderControls,
  setReducedMotion,
} from '#app/testing/render-controls.tsx'
import { serverId } from '#core/base/ids.ts'
import {
  crashServer,
  isolateServer,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { ActionBar } from '../../controls/actions/ActionBar.tsx'
import { RingPane } from './RingPane.tsx'

const command = { kind: 'Put', key: 'x', value: '1' } as const
/** S3 leads from 183 ms on. */
const WRITE = scriptItemAtMs(310, { kind: 'Command', server: serverId(3), command, once: true })
const RING_AND_BAR = (
  <>
    <RingPane />
    <ActionBar />
  </>
)
const hasRetry = () => document.querySelector('.retry-button') !== null

test.for([
  ['its leader has crashed', crashServer(3), 1000],
  ['its leader is cut off', isolateServer(3), 1000],
  ['it has given up', crashServer(3), 20_000],
] as const)('the client offers to retry after %s', async ([, fault, ms]) => {
  const run = await renderControls(RING_AND_BAR, ms, { script: [WRITE, scriptItemAtMs(311, fault)] })
  await click(button('Retry x←1'))
  const retry = listInterventions(run)[2]
  expect(retry).toMatchObject({ kind: 'Command', command })
  expect(retry).not.toMatchObject({ server: 3 })
  expect(hasRetry()).toBe(false)
})

test('there is no Retry while the leader is going to answer', async () => {
  await renderControls(RING_AND_BAR, 312, { script: [WRITE, scriptItemAtMs(311, crashServer(1))] })
  expect(document.querySelector('.client')).not.toBeNull()
  expect(hasRetry()).toBe(false)
})

test('a ring without an action bar, as in a lesson or in print, has no Retry', async () => {
  await renderControls(<RingPane />, 1000, { script: [WRITE, scriptItemAtMs(311, crashServer(3))] })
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
    await renderControls(RING_AND_BAR, 320, { script })
    expect(
      [...document.querySelectorAll('[data-action^=send]')].map(({ textContent }) => textContent),
    ).toEqual(labels)
  },
)

test('a waiting Retry keeps its button and its command when another is sent', async () => {
  const script = [
    WRITE,
    scriptItemAtMs(311, crashServer(3)),
    scriptItemAtMs(1000, { kind: 'Restart', server: serverId(3) }),
  ]
  // The button is hidden while the servers glide to their sides.
  setReducedMotion(true)
  const run = await renderControls(RING_AND_BAR, 11_000, { script })
  await click('Split the network')
  await click('Retry x←1')
  await click(/^Send to S/)
  expect(document.querySelector('.retry-button')?.textContent).toBe('Waiting…')
  act(() => run.player.play())
  await playFor(20_000)
  const sent = listInterventions(run).flatMap((act) => (act.kind === 'Command' ? act.command : []))
  expect(sent).toMatchObject([command, { key: 'y' }, command])
})

test('a waiting command stays in view when the slot of Send joins', async () => {
  await renderControls(RING_AND_BAR, 300, { script: [scriptItemAtMs(300, isolateServer(3))] })
  await click('Send to majority')
  await click('Crash the leader')
  expect(document.querySelector('[data-action=send]')?.textContent).toBe('Waiting for a leader…')
})
