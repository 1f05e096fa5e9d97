import { expect, test } from 'vitest'
import { millis } from '../../base/ids.ts'
import { hashWorldState } from '../cluster/state-hash.ts'
import type { ScriptItem } from '../model/script.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '../testing/observed-run.ts'
import type { World } from '../world.ts'
import { type SimulationChecker, SimulationHistory } from './history.ts'

/** A checker that reports a violation only when the world halts. */
const createChecker = (): SimulationChecker<string> => ({
  initialViolation: null,
  afterEvent: (world: World) => (world.halted === null ? null : 'at fault'),
  checkpoint: () => null,
  restore: () => undefined,
})

const apart: readonly ScriptItem[] = [
  scriptItemAt(0.5, { kind: 'Isolate', server: 2 }),
  ...ELECT_S1_SCRIPT,
  scriptItemAt(60, clientPutIntervention('1')),
]
const together = [...apart, scriptItemAt(6000, { kind: 'Heal' })]
/**
 * S2 starts with an entry from a term that no other server has seen, which a real run cannot produce. After
 * rejoining, it wins an election and erases committed entries.
 */
const doctored = (script: readonly ScriptItem[] = together) =>
  createTestSimulationConfig({ logs: ['', '5', ''], script })
const FAR = { kind: 'time', at: millis(20_000) } as const

function ended() {
  const history = new SimulationHistory(doctored(), createChecker)
  history.goTo(FAR)
  if (history.end === null) throw new Error('the run did not end')
  return { history, end: history.end }
}

test('an invariant violation ends the run with both the halt fact and the checker’s verdict', () => {
  const { history, end } = ended()
  const invariant = { kind: 'ErasesCommitted', index: 1, commitIndex: 1, leader: 2 }
  expect(end).toMatchObject({ fact: { kind: 'Impossible', invariant }, verdict: 'at fault' })
  expect(end.at).toBeGreaterThan(millis(6000))
  expect(history.simulatedCount).toBe(end.event + 1)
  expect(history.simulatedTo).toBe(end.at)
})

test('seeking stops at the end of the run', () => {
  const { history, end } = ended()
  for (const eventCount of [end.event + 2, 1_000_000]) expect(history.seek(eventCount)).toBe(end.event + 1)
  expect(history.nextEventTime()).toBe(Infinity)
  expect(history.world.advance()).toBe(false)
  expect(history.goTo(FAR)).toBe(true)
  expect(history.world.eventCount).toBe(end.event + 1)
  for (const what of ['notable', 'election', 'commit', 'act'] as const)
    expect(history.findNextEvent(what, end.event + 1, () => false)).toBe(-1)
  expect(history.recording.facts.filter(({ fact }) => fact.kind === 'Impossible')).toHaveLength(1)
})

test('replaying after seeking back reaches the same end', () => {
  const { history, end } = ended()
  history.seek(1_000_000)
  const hash = hashWorldState(history.world)
  for (const eventCount of [end.event, end.event - 3, 256, 0]) {
    expect(history.seek(eventCount)).toBe(eventCount)
    expect(history.world.halted).toBeNull()
    const until = history.nextEventTime()
    history.seek(eventCount + 1)
    expect(history.world.now).toBe(until)
    expect(history.seek(1_000_000)).toBe(end.event + 1)
    expect(history.lastEvent?.facts.at(-1)).toEqual(end.fact)
    expect(hashWorldState(history.world)).toBe(hash)
    expect(history.end).toEqual(end)
  }
})

test('the run continues once the cause of the violation is removed', () => {
  const { history, end } = ended()
  expect(end.event).toBeGreaterThan(256)
  history.replaceScript(doctored(apart))
  expect(history.end).toBeNull()
  expect(history.goTo(FAR)).toBe(true)
  expect(history.end).toBeNull()
  const straight = new SimulationHistory(doctored(apart), createChecker)
  straight.seek(history.simulatedCount)
  expect(history.simulatedTo).toBe(straight.simulatedTo)
  expect(history.recording.messages).toEqual(straight.recording.messages)
  history.replaceScript(doctored())
  history.goTo(FAR)
  expect(history.end).toEqual(end)
})

test('an edit after the end does not change the run', () => {
  const { history, end } = ended()
  history.replaceScript(doctored([...together, scriptItemAt(15_000, { kind: 'Crash', server: 1 })]))
  expect(history.seek(1_000_000)).toBe(end.event + 1)
  expect(history.end).toEqual(end)
})

test('checker notes survive seeking and are discarded with their events', () => {
  const counting = (): SimulationChecker<string, { readonly event: number }> => {
    const notingChecker: { findings: readonly { readonly event: number }[] } & Omit<
      SimulationChecker<string>,
      'findings'
    > = {
      ...createChecker(),
      findings: [],
      afterEvent(world: World) {
        notingChecker.findings = world.eventCount % 100 === 0 ? [{ event: world.event }] : []
        return null
      },
    }
    return notingChecker
  }
  const history = new SimulationHistory(createTestSimulationConfig({ script: apart }), counting)
  history.seek(950)
  const findings = [99, 199, 299, 399, 499, 599, 699, 799, 899].map((event) => ({ event }))
  expect(history.findings).toEqual(findings)
  history.seek(10)
  history.seek(950)
  expect(history.findings).toEqual(findings)
  history.seek(560)
  const { now } = history.world
  history.replaceScript(
    createTestSimulationConfig({ script: [...apart, { at: now, skip: 0, act: { kind: 'Heal' } }] }),
  )
  expect(history.findings.every(({ event }) => event < 560)).toBe(true)
  history.seek(950)
  expect(history.findings).toEqual(findings)
})
