import { expect, test } from 'vitest'
import { READ_AFTER_POWER_CUT } from '#analysis/causes/testing/cases.ts'
import { millis } from '#core/base/ids.ts'
import { Run } from '#engine/client/run/run.ts'
import { fakeRunState } from '#engine/client/run/testing/fake-state.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'
import { executeHostPageCommand, forwardEventsToHostPage } from './host-page.ts'

test('the host page hears once of each violation that a seek passes, and finds them in the state', () => {
  const session = new SimulationWorkerSession(() => 0)
  session.load({ scenario: READ_AFTER_POWER_CUT, epoch: 1 })
  const run = new Run()
  const posted: [string, Readonly<Record<string, unknown>> | undefined][] = []
  const post = (type: string, payload?: Readonly<Record<string, unknown>>) =>
    void posted.push([type, payload])
  forwardEventsToHostPage(run, post)
  for (const ms of [0, 2000, 2500]) {
    const position = { kind: 'time', at: millis(ms) } as const
    fakeRunState(run, {
      frame: session.frame({ position, window: { first: 'head', columns: 1 }, lastDelta: 0 }),
    })
  }
  const violations = posted.filter(([type]) => type === 'violation').map(([, payload]) => payload)
  expect(violations.map((violation) => violation?.['property'])).toEqual([
    'CommittedStays',
    'LeaderCompleteness',
    'StateMachineSafety',
    'Linearizability',
  ])
  executeHostPageCommand(run, { whitewater: 'state' }, post)
  expect(posted.at(-1)).toMatchObject(['state', { violations }])
})
