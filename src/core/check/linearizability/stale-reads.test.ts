// @module-tag long/linearizability

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { millis, serverId } from '../../base/ids.ts'
import { byTestSize, FUZZ_SEED } from '../../base/testing/test-size.ts'
import { type CommandResult, isKeyValueCommand, type KeyValueCommand } from '../../raft/model/commands.ts'
import { StaleReadDetector } from '../../simulation/cluster/stale-reads.ts'
import type { Fact } from '../../simulation/model/facts.ts'
import type { Intervention, SimulationConfig } from '../../simulation/model/script.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  restartServer,
  scriptItemAtMs,
} from '../../simulation/model/script-builders.ts'
import { DEFAULT_SETTINGS, type Settings } from '../../simulation/model/settings.ts'
import { World } from '../../simulation/world.ts'
import type { ObservedClientOperation } from './client-operation.ts'
import { checkLinearizabilityOffline } from './testing/offline-checker.ts'

const put = (value: string) => buildPutCommand('x', value)
const GET = buildGetCommand('x')
const DONE: CommandResult = { kind: 'Done' }
const found = (value: string | null): CommandResult => ({ kind: 'Found', value })

type Operation = readonly [command: KeyValueCommand, sent: number, answered?: number, result?: CommandResult]
const CAS: KeyValueCommand = { kind: 'CompareAndSet', key: 'x', expected: '2', value: '3' }
const ONE_THEN_TWO: readonly Operation[] = [
  [put('1'), 0, 1, DONE],
  [put('2'), 2, 5, DONE],
]

test.for<[string, readonly Operation[], string | null]>([
  ['an overwritten value', [...ONE_THEN_TWO, [GET, 6, 7, found('1')]], 'AcknowledgedWrite'],
  ['no value after a write', [...ONE_THEN_TWO, [GET, 6, 7, found(null)]], 'AcknowledgedWrite'],
  [
    'an overwritten value that an increment has brought back',
    [
      [put('2'), 0, 1, DONE],
      [put('1'), 2, 3, DONE],
      [{ kind: 'Increment', key: 'x' }, 4, 5, DONE],
      [GET, 6, 7, found('2')],
    ],
    null,
  ],
  [
    'a deleted value',
    [
      [put('1'), 0, 1, DONE],
      [{ kind: 'Delete', key: 'x' }, 2, 3, DONE],
      [GET, 4, 5, found('1')],
    ],
    'AcknowledgedWrite',
  ],
  [
    'an overwritten value in a mismatch',
    [...ONE_THEN_TWO, [CAS, 6, 7, { kind: 'Mismatch', value: '1' }]],
    'AcknowledgedWrite',
  ],
  [
    'an unanswered write that was read and overwritten',
    [
      [put('1'), 0],
      [GET, 1, 2, found('1')],
      [put('2'), 3, 4, DONE],
      [GET, 5, 6, found('1')],
    ],
    'AcknowledgedWrite',
  ],
  [
    'an older value than an earlier read',
    [
      [put('1'), 0, 1, DONE],
      [put('2'), 2],
      [GET, 3, 4, found('2')],
      [GET, 5, 6, found('1')],
    ],
    'EarlierRead',
  ],
  ['a read that overlaps the write', [...ONE_THEN_TWO, [GET, 4, 7, found('1')]], null],
  [
    'a value that was written twice',
    [
      [put('1'), 0, 1, DONE],
      [put('1'), 2, 3, DONE],
      [GET, 4, 5, found('1')],
    ],
    null,
  ],
  ['a value that is being written again', [...ONE_THEN_TWO, [put('1'), 6], [GET, 7, 8, found('1')]], null],
  [
    'either of two concurrent writes',
    [
      [put('1'), 0, 2, DONE],
      [put('2'), 1, 3, DONE],
      [GET, 4, 5, found('1')],
    ],
    null,
  ],
  ['a value that nobody wrote', [...ONE_THEN_TWO, [GET, 6, 7, found('9')]], null],
])('checks %s', ([, operations, expected]) => {
  const detector = StaleReadDetector.create(null)
  let last: string | null | undefined
  for (let now = 0; now < 10; now++)
    for (const [command, sent, answered, result] of operations) {
      if (sent === now) detector.onRequest(command)
      if (answered === now && result) last = detector.onResult(command, result, sent, now)
    }
  expect(last).toBe(expected)
})

/** Compares each reply's flag with whether the reply can be linearized with the acceptable replies before it. */
function compareWithChecker(setup: SimulationConfig) {
  const world = new World(setup)
  const facts: Fact[] = []
  world.observer = { event() {}, fact: (fact) => facts.push(fact), sent() {}, ended() {}, redirected() {} }
  const [client] = world.clients
  const operations = new Map<number, ObservedClientOperation>()
  const replies: { stale: boolean; isImpossible: boolean }[] = []
  while (client && world.nextAt() < millis(3500) && world.advance()) {
    const now = { place: world.event, event: world.event, at: world.now }
    for (const { serial, command } of client.pending)
      if (isKeyValueCommand(command) && !operations.has(serial))
        operations.set(serial, { client: client.id, serial, command, invoked: now, answered: null })
    const reply = facts.splice(0).find((fact) => fact.kind === 'ClientAnswered')
    const operation = operations.get(client.done.at(-1)?.serial ?? 0)
    if (reply === undefined || operation === undefined) continue
    operations.set(operation.serial, { ...operation, answered: { ...now, result: reply.result } })
    const isImpossible = checkLinearizabilityOffline([...operations.values()]).kind === 'no'
    replies.push({ stale: reply.stale, isImpossible })
    if (isImpossible) operations.delete(operation.serial)
  }
  return replies
}

const UNSAFE_SETTINGS: readonly Partial<Settings>[] = [
  { followerReads: 'stale' },
  { reads: 'local' },
  { replyBeforeFsync: true, flushDelay: millis(1500), noOp: true },
]

/** Generates runs with reads, writes, partitions and power cuts, `gap` ms apart. */
const randomRuns = (gap: number, valueAt: (step: number) => number) =>
  fc
    .tuple(
      fc.nat(),
      fc.constantFrom(...UNSAFE_SETTINGS),
      fc.array(fc.nat(59), { minLength: 30, maxLength: 30 }),
    )
    .map(([seed, settings, steps]): SimulationConfig => {
      const all = [1, 2, 3]
      const actsOf = (n: number, i: number): Intervention[] => {
        const server = serverId((n % 3) + 1)
        if (n < 18) return [clientRequest(server, put(`${valueAt(i)}`))]
        if (n < 48) return [clientRequest(server, GET)]
        if (n < 54) return [HEAL_NETWORK, isolateServer(server)]
        if (n < 57) return [HEAL_NETWORK]
        return [...all.map(crashServer), ...all.map(restartServer), expireElectionTimer(server)]
      }
      const script = steps.flatMap((n, i) => actsOf(n, i).map((act) => scriptItemAtMs(300 + gap * i, act)))
      const withSessions = { ...DEFAULT_SETTINGS, sessions: true, ...settings }
      return { seed, servers: 3, settings: withSessions, initial: null, script }
    })

const numRuns = byTestSize({ quick: 15, full: 100, long: 1000 })

test('with distinct values, the reads that are flagged are those that cannot be linearized', {
  tags: 'sized',
}, async () => {
  const runs = randomRuns(90, (step) => step)
  const replies = (await fc.sample(runs, { seed: FUZZ_SEED, numRuns })).flatMap(compareWithChecker)
  expect(replies.filter(({ stale, isImpossible }) => stale !== isImpossible)).toEqual([])
  expect(replies.filter(({ stale }) => stale).length).toBeGreaterThan(numRuns / 5)
})

test('with repeated values and overlapping commands, no read that can be linearized is flagged', {
  tags: 'sized',
}, async () => {
  const runs = randomRuns(30, (step) => step % 3)
  const replies = (await fc.sample(runs, { seed: FUZZ_SEED, numRuns })).flatMap(compareWithChecker)
  expect(replies.filter(({ stale, isImpossible }) => stale && !isImpossible)).toEqual([])
  expect(replies.filter(({ stale }) => stale).length).toBeGreaterThan(numRuns / 5)
})
