// @module-tag long/linearizability

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { clientId, micros } from '../../base/ids.ts'
import { byTestSize } from '../../base/testing/test-size.ts'
import type { CommandResult, KeyValueCommand } from '../../raft/model/commands.ts'
import { LinearizabilityChecker } from './checker.ts'
import { inferKeyValueAccess, type ObservedClientOperation } from './client-operation.ts'
import { type LinearizabilityEvidence, truncateClientHistory } from './evidence.ts'
import { checkLinearizabilityOffline } from './testing/offline-checker.ts'
import { findLinearization } from './testing/wing-gong.ts'

const RUNS = byTestSize({ quick: 500, full: 2500, long: 50_000 })

const put = (value: string, key = 'x'): KeyValueCommand => ({ kind: 'Put', key, value })
const get = (key = 'x'): KeyValueCommand => ({ kind: 'Get', key })
const del = (key = 'x'): KeyValueCommand => ({ kind: 'Delete', key })
const cas = (expected: string, value: string, key = 'x'): KeyValueCommand => ({
  kind: 'CompareAndSet',
  key,
  expected,
  value,
})
const done: CommandResult = { kind: 'Done' }
const found = (value: string | null): CommandResult => ({ kind: 'Found', value })
const mismatch = (value: string | null): CommandResult => ({ kind: 'Mismatch', value })

const at = (place: number) => ({ place, event: place, at: micros(place) })

/** Builds an operation that spans positions `from` to `to`. Without a result, it is unanswered. */
function op(
  client: number,
  from: number,
  to: number,
  command: KeyValueCommand,
  result: CommandResult | null = null,
) {
  const answered = result === null ? null : { ...at(to), result }
  return { client: clientId(client), serial: from, command, invoked: at(from), answered }
}

/** Parses one string per client, such as `0-2 put 1, 3- get`. A span without an end is unanswered. */
function history(...lines: string[]): ObservedClientOperation[] {
  return lines.flatMap((line, i) =>
    line.split(',').map((text) => {
      const [span = '', ...words] = text.trim().split(' ')
      const [from, to] = span.split('-')
      const open = to === ''
      const [command, result] = parse(words)
      return op(11 + i, Number(from), open ? Number.NaN : Number(to), command, open ? null : result)
    }),
  )
}

const value = (word = ''): string | null => (word === 'none' ? null : word)

function parse([verb, a = '', b = '', c]: string[]): [KeyValueCommand, CommandResult] {
  if (verb === 'put') return [put(a), done]
  if (verb === 'delete') return [del(), done]
  if (verb === 'get') return [get(), found(value(a))]
  return [cas(a, b), c === undefined ? done : mismatch(value(c))]
}

/** Feeds a history to the online checker in chronological order. */
function play(
  operations: readonly ObservedClientOperation[],
  checker = new LinearizabilityChecker(),
  lost: (operation: ObservedClientOperation) => boolean = () => false,
): LinearizabilityChecker {
  for (const step of stepsOf(operations, lost)) step(checker)
  return checker
}

function stepsOf(
  operations: readonly ObservedClientOperation[],
  lost: (operation: ObservedClientOperation) => boolean,
) {
  const end = Math.max(0, ...operations.map(({ invoked }) => invoked.place))
  const steps = operations.flatMap((operation) => {
    const { client, serial, command, invoked, answered } = operation
    const { place } = invoked
    const begin = {
      place,
      step: (checker: LinearizabilityChecker) => checker.invoke(client, serial, command, place, at(0).at),
    }
    if (answered !== null) {
      const { result } = answered
      const take = (checker: LinearizabilityChecker) =>
        checker.answer(client!, serial, result, answered.place, at(0).at)
      return [begin, { place: answered.place, step: take }]
    }
    // Abandon it halfway between its invocation and the end of the history.
    const over = place + ((end - place) >> 1) + 0.5
    return lost(operation)
      ? [begin, { place: over, step: (checker: LinearizabilityChecker) => checker.abandon(client, serial) }]
      : [begin]
  })
  return steps.sort((a, b) => a.place - b.place).map(({ step }) => step)
}

function verdicts(operations: readonly ObservedClientOperation[]): string[] {
  const offline = checkLinearizabilityOffline(operations).kind
  const online = play(operations).verdict().kind
  const lost = play(operations, new LinearizabilityChecker(), () => true).verdict().kind
  return [offline, online, lost]
}

const YES = ['yes', 'yes', 'yes']
const NO = ['no', 'no', 'no']

describe('a register', () => {
  it.for([
    ['nothing happened', YES, ['0-1 get none']],
    ['sequential operations', YES, ['0-1 put 1, 2-3 get 1, 4-5 delete, 6-7 get none']],
    ['a concurrent read may see the old value', YES, ['0-5 put 1', '1-2 get none']],
    ['a concurrent read may see the new value', YES, ['0-5 put 1', '1-2 get 1']],
    ['a client cannot see the new value and then the old', NO, ['0-9 put 1', '1-2 get 1, 3-4 get none']],
    ['two clients cannot see the new value and then the old', NO, ['0-9 put 1', '1-2 get 1', '3-4 get none']],
    ['concurrent reads may differ', YES, ['0-9 put 1', '1-4 get 1', '2-3 get none']],
    ['a stale read', NO, ['0-1 put 1, 2-3 put 2', '4-5 get 1']],
    ['a read of what nobody wrote', NO, ['0-1 put 1', '2-3 get 7']],
    ['a read of what is only written later', NO, ['2-3 put 1', '0-1 get 1']],
    ['a lost write', NO, ['0-1 put 1', '2-3 get none']],
    ['concurrent writes may take either order', YES, ['0-3 put 1', '1-2 put 2', '4-5 get 1']],
    ['all clients must see the same order', NO, ['0-3 put 1, 4-5 get 1', '1-2 put 2, 6-7 get 2']],
    // Herlihy & Wing 1990, Figures 1 and 2, adapted to a register.
    ['the linearizable example from the paper', YES, ['0-3 put 1, 6-9 get 2', '1-2 put 2, 5-8 get 2']],
    ['the non-linearizable example from the paper', NO, ['0-1 put 1, 8-9 get 1', '2-3 put 2, 4-5 get 2']],
    ['a chain of reads across writes', NO, ['0-9 put 1', '1-8 put 2', '2-3 get 1, 4-5 get 2, 6-7 get 1']],
    [
      'successive reads may see different concurrent writes',
      YES,
      ['0-9 put 1', '1-8 put 2', '2-3 get 1, 4-5 get 2'],
    ],
    ['a concurrent read may see an overwritten value', YES, ['0-9 put 1', '1-3 put 2', '2-8 get 1']],
    ['a later read cannot see an overwritten value', NO, ['0-3 put 1', '1-2 put 2', '4-5 get 2, 6-7 get 1']],
  ] as const)('%s', ([, verdict, lines]) => {
    expect(verdicts(history(...lines))).toEqual(verdict)
  })
})

describe('compare-and-set', () => {
  it.for([
    ['succeeds on what it expects', YES, ['0-1 put 1, 2-3 cas 1 2, 4-5 get 2']],
    ['fails on any other value and returns it', YES, ['0-1 put 1, 2-3 cas 3 2 1, 4-5 get 1']],
    ['cannot fail on what it expects', NO, ['0-1 put 1, 2-3 cas 1 2 1']],
    ['cannot succeed on anything else', NO, ['0-1 put 1, 2-3 cas 3 2']],
    ['fails on a key that is not there', YES, ['0-1 cas 3 2 none']],
    ['only one of two can win', NO, ['0-1 put 1, 2-5 cas 1 2', '3-4 cas 1 3']],
    ['the other sees what the first wrote', YES, ['0-1 put 1, 2-5 cas 1 2', '3-4 cas 1 3 2']],
    ['a lost update', NO, ['0-1 put 1, 2-5 cas 1 2, 8-9 get 2', '3-6 cas 1 3 1']],
    [
      'succeeds twice if a concurrent write restores the value',
      YES,
      ['0-1 put 1, 2-5 cas 1 2', '3-6 put 1', '7-8 cas 1 3'],
    ],
    ['may depend on unanswered writes', YES, ['0- put 1', '1- cas 1 2', '3-4 cas 2 3', '5-6 get 3']],
    ['cannot use an unanswered write twice', NO, ['0- put 1', '1- cas 1 2', '3-4 cas 2 3, 5-6 cas 2 3']],
  ] as const)('%s', ([, verdict, lines]) => {
    expect(verdicts(history(...lines))).toEqual(verdict)
  })
})

describe('an unanswered operation', () => {
  it.for([
    ['may never take effect', YES, ['0- put 1', '1-2 get none, 3-4 get none']],
    ['may take effect late', YES, ['0- put 1', '1-2 put 2, 3-4 get 2, 5-6 get 1']],
    ['takes effect at most once', NO, ['0- put 1', '1-2 put 2, 3-4 get 1, 5-6 put 2, 7-8 get 1']],
    ['two may take effect twice', YES, ['0- put 1', '0.5- put 1', '1-2 get 1, 5-6 put 2, 7-8 get 1']],
    ['cannot take effect before its invocation', NO, ['3- put 1', '1-2 get 1']],
    ['cannot be undone', NO, ['0- put 1', '1-2 put 2, 3-4 get 1, 5-6 get 2']],
    ['may delete', YES, ['0- delete', '1-2 put 2, 3-4 get 2, 5-6 get none']],
    ['imposes no constraint if it is a get', YES, ['0- get', '1-2 put 2, 3-4 get 2']],
    ['a compare-and-set may have failed', YES, ['0- cas 1 2', '1-2 put 1, 3-4 put 3, 5-6 get 3']],
    ['a compare-and-set may have succeeded', YES, ['0- cas 1 2', '1-2 put 1, 3-4 get 2']],
    ['a compare-and-set still needs its expected value', NO, ['0- cas 1 2', '1-2 put 3, 3-4 get 2']],
  ] as const)('%s', ([, verdict, lines]) => {
    expect(verdicts(history(...lines))).toEqual(verdict)
  })

  it('may come from the initial logs', () => {
    const checker = new LinearizabilityChecker()
    checker.invoke(null, 1, put('7'), 0, micros(0))
    checker.abandon(null, 1)
    checker.invoke(clientId(11), 1, get(), 1, micros(1))
    expect(checker.answer(clientId(11), 1, found('7'), 2, micros(2))).toBeNull()
    expect(checker.verdict()).toEqual({ kind: 'yes' })
  })
})

describe('evidence', () => {
  const evidenceOf = (operations: readonly ObservedClientOperation[]): LinearizabilityEvidence => {
    const offline = checkLinearizabilityOffline(operations)
    const online = play(operations).verdict()
    if (offline.kind !== 'no' || online.kind !== 'no') throw new Error('it is linearizable')
    expect(namesIn(online.evidence)).toEqual(namesIn(offline.evidence))
    return offline.evidence
  }
  const named = ({ client, command, answered }: ObservedClientOperation) =>
    [client, command.kind, 'value' in command ? command.value : '', answered?.result.kind].join(' ')
  const namesIn = ({ operation, found, possible, source, operations }: LinearizabilityEvidence) => ({
    operation: named(operation),
    found,
    possible,
    source: source && named(source),
    operations: operations.map(named),
  })

  it('names the get, the write that it missed, and where its value came from', () => {
    const noise = Array.from({ length: 200 }, (_, i) => `${3 * i}-${3 * i + 1} put ${i % 7}`).join(', ')
    const evidence = evidenceOf(
      history(`${noise}, 700-701 put 7, 702-703 put 8`, '704-709 get 7', '705-706 get 8'),
    )
    expect(namesIn(evidence)).toEqual({
      operation: '12 Get  Found',
      found: '7',
      possible: ['8'],
      source: '11 Put 7 Done',
      operations: ['11 Put 8 Done', '12 Get  Found'],
    })
    expect(evidence.before.values).toBe('any')
  })

  it('is just the get if its value was never written', () => {
    const evidence = evidenceOf(history('0-1 put 1, 2-3 put 2', '4-5 get 9', '6-7 put 9'))
    expect(evidence.operations.map(named)).toEqual(['12 Get  Found'])
    expect(evidence.source).toBeNull()
    expect(evidence.possible).toEqual(['2'])
  })

  it('keeps the write that overwrote the stale value', () => {
    const evidence = evidenceOf(history('0-1 put 1, 2-3 put 1, 4-5 put 2', '6-7 get 1'))
    expect(evidence.operations.map(named)).toEqual(['11 Put 2 Done', '12 Get  Found'])
  })

  it('names both compare-and-sets that cannot both have won', () => {
    const evidence = evidenceOf(history('0-1 put 1, 2-5 cas 1 2', '3-6 cas 1 3', '7-8 get 3'))
    expect(evidence).toMatchObject({ found: '1', operation: { client: 12 } })
    expect(evidence.operations.map(named)).toContain('11 CompareAndSet 2 Done')
    expect(evidence.possible).not.toContain(1)
  })

  it('refers to the key with the earliest invalid response', () => {
    const operations = [
      op(11, 0, 1, put('1', 'y'), done),
      op(11, 4, 5, get('y'), found(null)),
      op(12, 2, 3, get('z'), found('5')),
    ]
    expect(evidenceOf(operations)).toMatchObject({ key: 'z', found: '5', possible: [null] })
  })
})

it('an increment leaves its own key undecided, and other keys are still checked', () => {
  const counted = [op(11, 0, 1, { kind: 'Increment', key: 'x' }, done), op(11, 2, 3, get(), found('1'))]
  expect(play(counted).verdict()).toEqual({ kind: 'unknown', keys: ['x'] })
  expect(play([...counted, op(11, 4, 5, get('y'), found('1'))]).verdict().kind).toBe('no')
})

describe('search budgets', () => {
  it('the Wing-Gong search returns unknown when it runs out of steps', () => {
    const clients = Array.from({ length: 9 }, (_, i) => `${i}-100 put ${i}`)
    const operations = history(...clients, '200-201 get 3, 202-203 get 4')
    const steps = operations.map(({ command, invoked, answered }) => ({
      ...inferKeyValueAccess(command, answered?.result ?? null),
      invoked: invoked.place,
      answered: answered?.place ?? Infinity,
    }))
    expect(findLinearization(steps, [null], 500).kind).toBe('unknown')
    expect(findLinearization(steps, [null], 1_000_000).kind).toBe('no')
    expect(checkLinearizabilityOffline(operations, 500).kind).toBe('no')
  })

  it('the online checker marks a key as unknown until a checkpoint is restored', () => {
    const chain = Array.from({ length: 14 }, (_, i) =>
      op(11 + i, i, 90 + i, cas(`${i % 3}`, `${(i + 1) % 3}`), done),
    )
    const checker = new LinearizabilityChecker()
    const before = checker.checkpoint()
    play([...chain, op(40, 20, 30, put('0'), done), op(41, 21, 31, get(), found('2'))], checker)
    expect(checker.verdict()).toEqual({ kind: 'unknown', keys: ['x'] })
    checker.restore(before)
    expect(checker.verdict()).toEqual({ kind: 'yes' })
  })

  it('the offline checker can decide a history that the online checker cannot', () => {
    const losers = Array.from({ length: 10 }, (_, i) =>
      op(11 + i, i, 200 + i, cas(`${i % 3}`, `${(i + 1) % 3}`), mismatch(null)),
    )
    const writes = history('20-22 put 0, 23-25 put 1, 26-28 put 2, 29-31 put 0, 32-34 put 1')
    const wrong = op(99, 100, 101, get(), found('9'))
    const operations = [...losers, op(80, 20.5, 300, get(), found(null)), ...writes, wrong]
    expect(play(operations).verdict().kind).toBe('unknown')
    expect(checkLinearizabilityOffline(operations)).toMatchObject({
      kind: 'no',
      evidence: { operation: { client: 99 }, operations: [{ client: 99 }], possible: [] },
    })
  })

  it('thirty concurrent writes to one key stay within budget', () => {
    const open = Array.from({ length: 30 }, (_, i) => op(11, i, 1000 + i, put(`${i}`), done))
    const reads = [7, 29, 3].map((n, i) => op(12, 40 + 2 * i, 41 + 2 * i, get(), found(`${n}`)))
    expect(verdicts([...open, ...reads])).toEqual(YES)
    expect(verdicts([...open, ...reads, op(12, 50, 51, get(), found('29'))])).toEqual(NO)
  })
})

/** Decides linearizability by trying every order, across all keys, against an independent store. */
function bruteForce(operations: readonly ObservedClientOperation[]): boolean {
  const explain = (
    left: readonly ObservedClientOperation[],
    store: Readonly<Record<string, string>>,
  ): boolean => {
    if (left.every(({ answered }) => answered === null)) return true
    return left.some((item) => {
      const rest = left.filter((other) => other !== item)
      if (rest.some(({ answered }) => answered !== null && answered.place < item.invoked.place)) return false
      const after = apply(store, item.command)
      const fits =
        item.answered === null || JSON.stringify(item.answered.result) === JSON.stringify(after.result)
      return fits && explain(rest, after.store)
    })
  }
  return explain(operations, {})
}

function apply(store: Readonly<Record<string, string>>, command: KeyValueCommand) {
  const { key } = command
  const now = store[key] ?? null
  const { [key]: _, ...others } = store
  switch (command.kind) {
    case 'Put':
      return { store: { ...others, [key]: command.value }, result: done }
    case 'Delete':
      return { store: others, result: done }
    case 'Increment':
      throw new Error('the checkers do not decide keys that are incremented')
    case 'Get':
      return { store, result: found(now) }
    case 'CompareAndSet':
      if (now !== command.expected) return { store, result: mismatch(now) }
      return { store: { ...others, [key]: command.value }, result: done }
  }
}

const letter = fc.constantFrom('1', '2', '3')
const key = fc.constantFrom('x', 'x', 'x', 'y')
const command: fc.Arbitrary<KeyValueCommand> = fc.oneof(
  { weight: 3, arbitrary: fc.tuple(letter, key).map(([v, k]) => put(v, k)) },
  { weight: 3, arbitrary: key.map(get) },
  { weight: 1, arbitrary: key.map(del) },
  { weight: 3, arbitrary: fc.tuple(letter, letter, key).map(([e, v, k]) => cas(e, v, k)) },
)

interface Draft {
  readonly command: KeyValueCommand
  /** The times of the invocation, the effect and the response. */
  readonly times: readonly [number, number, number]
  readonly open: boolean
  /** A value to return instead of the correct one, or `undefined` for a correct response. */
  readonly wrongValue: string | null | undefined
  readonly lost: boolean
}

const time = fc.integer({ min: 0, max: 1000 })
const draft: fc.Arbitrary<Draft> = fc.record({
  command,
  times: fc
    .tuple(time, fc.integer({ min: 0, max: 300 }), fc.integer({ min: 0, max: 300 }))
    .map(([from, a, b]) => [from, from + a, from + a + b] as const),
  open: fc.integer({ min: 0, max: 4 }).map((n) => n === 0),
  wrongValue: fc.oneof(
    { weight: 6, arbitrary: fc.constant(undefined) },
    fc.constantFrom('1', '2', '3', null),
  ),
  lost: fc.boolean(),
})

/** Applies the drafts to one store and returns the history that clients see, including falsified responses. */
function toHistory(drafts: readonly Draft[]): ObservedClientOperation[] {
  let store: Readonly<Record<string, string>> = {}
  const points = drafts.flatMap(({ times }, i) => times.map((when, phase) => ({ i, phase, when })))
  points.sort((a, b) => a.when - b.when || a.i - b.i || a.phase - b.phase)
  const places = drafts.map(() => [0, 0, 0])
  const results: CommandResult[] = []
  for (const [place, { i, phase }] of points.entries()) {
    const { command, wrongValue } = drafts[i] as Draft
    places[i]![phase] = place
    if (phase !== 1) continue
    const after = apply(store, command)
    store = after.store
    results[i] =
      wrongValue === undefined || after.result.kind === 'Done'
        ? after.result
        : ({ ...after.result, value: wrongValue } as CommandResult)
  }
  return drafts.map(({ command, open }, i) => {
    const [from = 0, , to = 0] = places[i] ?? []
    return op(11 + i, from, to, command, open ? null : (results[i] ?? null))
  })
}

const drafts = (maxLength: number) => fc.array(draft, { minLength: 1, maxLength: maxLength })
const forAll = <T>(arbitrary: fc.Arbitrary<T>, check: (value: T) => void, runs = RUNS) =>
  fc.assert(fc.property(arbitrary, check), { numRuns: runs, seed: 4 })

describe('on small histories', () => {
  const lostIn = (all: readonly Draft[]) => (operation: ObservedClientOperation) =>
    all[(operation.client ?? 11) - 11]?.lost ?? false

  it('the offline and online checkers agree with brute force', { tags: 'slow' }, async () => {
    let wrong = 0
    await forAll(drafts(8), (all) => {
      const operations = toHistory(all)
      const expected = bruteForce(operations) ? 'yes' : 'no'
      if (expected === 'no') wrong++
      expect(checkLinearizabilityOffline(operations).kind).toBe(expected)
      expect(play(operations, undefined, lostIn(all)).verdict().kind).toBe(expected)
    })
    expect(wrong).toBeGreaterThan(RUNS / 10)
    expect(wrong).toBeLessThan(RUNS * 0.9)
  })

  it('every returned order is a valid linearization', { tags: 'sized' }, async () => {
    await forAll(drafts(8), (all) => {
      const result = checkLinearizabilityOffline(toHistory(all))
      if (result.kind !== 'yes') return
      for (const order of result.orders.values()) {
        let store = {}
        for (const [i, { command, answered, invoked }] of order.entries()) {
          const after = apply(store, command)
          store = after.store
          if (answered !== null) expect(answered.result).toEqual(after.result)
          for (const later of order.slice(i + 1))
            if (later.answered !== null) expect(later.answered.place).toBeGreaterThan(invoked.place)
        }
      }
    })
  })

  it('evidence is contradictory and minimal, and lists exactly the possible values', {
    tags: 'sized',
  }, async () => {
    let wrong = 0
    await forAll(drafts(8), (all) => {
      const operations = toHistory(all)
      const result = checkLinearizabilityOffline(operations)
      const online = play(operations, undefined, lostIn(all)).verdict()
      if (result.kind !== 'no' || online.kind !== 'no') return
      wrong++
      const { evidence } = result
      const { operation } = online.evidence
      expect(operation.client).toBe(evidence.operation.client)
      const ofKey = operations.filter(({ command }) => command.key === evidence.key)
      const known = truncateClientHistory(ofKey, evidence.operation)
      // This is the shortest invalid prefix: without the last response, the history is linearizable.
      const unanswered = known.map((item) =>
        item.client === operation.client ? { ...item, answered: null } : item,
      )
      expect(bruteForce(known)).toBe(false)
      expect(bruteForce(unanswered)).toBe(true)
      const { before, operations: core } = evidence
      const own = core.map((item) => known.find(({ client }) => client === item.client)!)
      expect(contradictsByForce(known, own, before.place, before.values)).toBe(true)
      for (const left of own) {
        const fewer = own.filter((item) => item !== left)
        if (left.client !== operation.client)
          expect(contradictsByForce(known, fewer, before.place, before.values)).toBe(false)
      }
      expectPossible(unanswered, evidence)
      expect(new Set(online.evidence.possible)).toEqual(new Set(evidence.possible))
    })
    expect(wrong).toBeGreaterThan(RUNS / 10)
  })

  /** Asserts that the operation could have returned exactly the values in `possible`. */
  function expectPossible(
    unanswered: readonly ObservedClientOperation[],
    { operation, possible }: LinearizabilityEvidence,
  ) {
    const { command, answered } = operation
    const others = unanswered.filter(({ client }) => client !== operation.client)
    for (const candidate of ['1', '2', '3', null]) {
      const isDone = command.kind === 'CompareAndSet' && command.expected === candidate
      const other = command.kind === 'Get' ? found(candidate) : isDone ? done : mismatch(candidate)
      const instead = { ...operation, answered: { ...answered!, result: other } }
      expect(possible.includes(candidate)).toBe(bruteForce([...others, instead]))
    }
  }

  /** Checks a contradiction by brute force, modeling the key's starting value as an initial write. */
  function contradictsByForce(
    known: readonly ObservedClientOperation[],
    core: readonly ObservedClientOperation[],
    place: number,
    values: LinearizabilityEvidence['before']['values'],
  ): boolean {
    const free = known
      .filter((item) => !core.includes(item) && (item.answered?.place ?? Infinity) > place)
      .filter(({ answered }) => answered === null || answered.result.kind === 'Done')
      .map((item) => ({ ...item, answered: null }))
    const key = known[0]?.command.key ?? ''
    const starts = values === 'any' ? ['1', '2', '3', 'another', null] : values
    return starts.every((start) => {
      const first = start === null ? del(key) : put(start, key)
      return !bruteForce([op(99, -2, -1, first, done), ...core, ...free])
    })
  }

  it('restoring a checkpoint discards all later operations', { tags: 'sized' }, async () => {
    await forAll(
      fc.tuple(drafts(8), drafts(8), fc.nat(30)),
      ([all, others, cut]) => {
        const lost = lostIn(all)
        const steps = stepsOf(toHistory(all), lost)
        const checker = new LinearizabilityChecker()
        const straight = new LinearizabilityChecker()
        for (const step of steps.slice(0, cut)) step(checker)
        const checkpoint = checker.checkpoint()
        const shifted = toHistory(others).map((item) => ({ ...item, client: clientId(50 + item.client!) }))
        play(shifted, checker)
        checker.restore(checkpoint)
        for (const step of steps.slice(cut)) step(checker)
        for (const step of steps) step(straight)
        expect(checker.verdict()).toEqual(straight.verdict())
      },
      RUNS / 5,
    )
  })
})

describe('on longer histories', { tags: 'sized' }, () => {
  it('the offline and online checkers agree', async () => {
    let wrong = 0
    let unknown = 0
    const rarelyLie = (all: readonly Draft[]) =>
      all.map((item, i) => (i % 12 === 0 ? item : { ...item, wrongValue: undefined }))
    await forAll(
      fc.array(draft, { minLength: 20, maxLength: 60 }).map(rarelyLie),
      (all) => {
        const spread = all.map((item, i) => {
          const [from, a, b] = item.times
          const start = 60 * i
          return { ...item, times: [start, start + (a - from), start + (b - from)] as const }
        })
        const operations = toHistory(spread)
        const offline = checkLinearizabilityOffline(operations).kind
        const online = play(operations, undefined, ({ client }) => spread[client! - 11]?.lost ?? false)
        const onlineVerdict = online.verdict().kind
        if (offline === 'unknown' || onlineVerdict === 'unknown') unknown++
        else expect(onlineVerdict).toBe(offline)
        if (offline === 'no') wrong++
      },
      RUNS / 20,
    )
    expect(wrong).toBeGreaterThan(RUNS / 20 / 20)
    expect(unknown).toBeLessThan(RUNS / 20 / 50)
  })
})
