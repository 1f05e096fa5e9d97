import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { MANUAL_CLIENT_ID, millis } from '../../base/ids.ts'
import { byTestSize } from '../../base/testing/test-size.ts'
import {
  clientPutIntervention,
  ELECT_S1_SCRIPT,
  RecordingTestSimulation,
  scriptItemAt,
} from '../testing/observed-run.ts'

const idsUpTo = (servers: number) => Array.from({ length: servers }, (_, i) => i + 1)
const manualClient = ({ world }: RecordingTestSimulation) =>
  world.clients.find(({ id }) => id === MANUAL_CLIENT_ID)!

test.each([3, 5, 7, 9])(
  'a client escapes every minority of %i servers that holds the old leader',
  (servers) => {
    const ids = idsUpTo(servers)
    for (let mask = 1; mask < 2 ** servers; mask += 2) {
      const minority = ids.filter((id) => mask & (1 << (id - 1)))
      if (2 * minority.length > servers) continue
      const groups = [minority, ids.filter((id) => !minority.includes(id))]
      const script = [
        ...ELECT_S1_SCRIPT,
        scriptItemAt(200, { kind: 'Partition', groups }),
        scriptItemAt(200, clientPutIntervention('1')),
      ]
      const run = new RecordingTestSimulation({ servers, settings: { noOp: true }, script }).until(1200)
      expect(manualClient(run).done, `minority ${minority}`).toMatchObject([{ state: 'answered' }])
      expect(
        run.factsOfKind('CommandAppended').filter(({ server }) => server === 1).length,
      ).toBeLessThanOrEqual(2)
    }
  },
)

test('a client leaves a deposed leader that keeps telling it to wait', () => {
  const remove = (server: number) => ({ kind: 'ChangeMembers', add: [], remove: [server] }) as const
  const groups = [
    [1, 2],
    [3, 4, 5, 6, 7],
  ]
  const script = [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(150, clientPutIntervention('1')),
    scriptItemAt(200, { kind: 'Partition', groups }),
    scriptItemAt(700, remove(7)),
    scriptItemAt(720, remove(6)),
  ]
  const run = new RecordingTestSimulation({ servers: 7, settings: { noOp: true }, script }).until(3000)
  expect(run.factsOfKind('ClientToldToWait')[0]).toMatchObject({ server: 1 })
  expect(manualClient(run).done.map(({ state }) => state)).toEqual(['answered', 'answered', 'answered'])
})

const outages = fc.integer({ min: 3, max: 9 }).chain((servers) =>
  fc.record({
    servers: fc.constant(servers),
    seed: fc.nat(),
    minority: fc.shuffledSubarray(idsUpTo(servers), { minLength: 1, maxLength: (servers - 1) >> 1 }),
    faults: fc.array(fc.constantFrom('Crash', 'Pause', 'Isolate', null, null), { maxLength: 4 }),
    isOneWay: fc.boolean(),
    target: fc.option(fc.integer({ min: 1, max: servers })),
    sentAt: fc.integer({ min: 200, max: 900 }),
    kind: fc.constantFrom('Put', 'Get'),
    settings: fc.record({
      preVote: fc.boolean(),
      checkQuorum: fc.boolean(),
      sessions: fc.boolean(),
      clientRate: fc.constantFrom(0, 20),
      diskLatency: fc.constantFrom(0, millis(3)),
    }),
  }),
)

test('liveness: while a majority is connected, every request is answered', { tags: 'sized' }, async () => {
  await fc.assert(
    fc.property(outages, ({ servers, seed, minority, faults, isOneWay, target, sentAt, kind, settings }) => {
      const majority = idsUpTo(servers).filter((id) => !minority.includes(id))
      const command = kind === 'Put' ? { kind, key: 'x', value: '1' } : { kind, key: 'x' }
      const script = [
        scriptItemAt(1, { kind: 'TimeOut', server: minority[0]! }),
        ...(isOneWay
          ? minority.flatMap((from) => majority.map((to) => scriptItemAt(200, { kind: 'Cut', from, to })))
          : [scriptItemAt(200, { kind: 'Partition', groups: [minority, majority] })]),
        ...minority.flatMap((server, i) =>
          faults[i] ? [scriptItemAt(200, { kind: faults[i], server })] : [],
        ),
        scriptItemAt(sentAt, { kind: 'Command', server: target, command }),
      ]
      const run = new RecordingTestSimulation({
        servers,
        seed,
        script,
        settings: { ...settings, clientPatience: millis(4000) },
      })
      run.until(sentAt + 4300)
      expect(run.factsOfKind('ClientGaveUp')).toEqual([])
      expect(manualClient(run).done.at(-1)).toMatchObject({ command, state: 'answered' })
    }),
    { numRuns: byTestSize({ quick: 25, full: 500 }), seed: 1 },
  )
})
