import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { logIndex } from '../base/ids.ts'
import { entriesBetween, type LogEntry } from '../raft/model/log.ts'
import { currentConfiguration } from '../raft/model/server.ts'
import type { SimulationObserver } from '../simulation/cluster/event-context.ts'
import { previewForcedConfiguration } from '../simulation/interventions/forced-configuration.ts'
import type { Fact } from '../simulation/model/facts.ts'
import type { ScriptItem } from '../simulation/model/script.ts'
import {
  crashServer,
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  restartServer,
} from '../simulation/model/script-builders.ts'
import { addLearner, forceSurvivors } from '../simulation/testing/intervention-builders.ts'
import {
  scriptItemAt as at,
  ELECT_S1_SCRIPT,
  clientPutIntervention as put,
} from '../simulation/testing/observed-run.ts'
import type { World } from '../simulation/world.ts'
import { runChecked } from './testing/checked-run.ts'
import { safeFuzzPlans } from './testing/fuzz-plans.ts'
import { runFuzzPlan } from './testing/fuzz-run.ts'

const simulate = (servers: number, script: readonly ScriptItem[]) =>
  runChecked(
    { servers, settings: { noOp: true }, script: [...ELECT_S1_SCRIPT, at(100, put('1')), ...script] },
    4000,
  )

const crashAt = (time: number, ...servers: number[]) => servers.map((id) => at(time, crashServer(id)))

describe('a forced reconfiguration', () => {
  it('restores service from the most up-to-date survivor, without a violation if nothing is lost', () => {
    const { run, violations } = simulate(5, [
      at(200, isolateServer(4)),
      at(200, put('2')),
      ...crashAt(300, 1, 2, 3),
      at(300, HEAL_NETWORK),
      at(900, forceSurvivors(5, 4)),
      at(1500, put('3', 5)),
    ])
    expect(run.factsOfKind('ConfigurationForced')).toMatchObject([{ server: 5, voters: [4, 5], lost: null }])
    expect(currentConfiguration(run.server(4))).toEqual({ voters: [4, 5], next: null })
    expect(run.server(4).store.get('x')).toBe('3')
    expect(violations).toEqual([])
  })

  it('can recover from a learner alone', () => {
    const { run, violations } = simulate(3, [
      at(200, addLearner(4)),
      ...crashAt(500, 1, 2, 3),
      at(900, forceSurvivors(4)),
    ])
    expect(run.leaders()).toEqual([4])
    expect(run.server(4).store.get('x')).toBe('1')
    expect(violations).toEqual([])
  })

  it('names the acknowledged write that it loses, and the checker flags the loss', () => {
    const { run, violations } = simulate(3, [
      at(200, isolateServer(3)),
      at(200, put('2')),
      ...crashAt(300, 1, 2),
      at(900, forceSurvivors(3)),
    ])
    const writes = [{ index: 3, key: 'x', command: { kind: 'Put', key: 'x', value: '2' } }]
    expect(run.factsOfKind('ConfigurationForced')[0]?.lost).toEqual({ first: 3, last: 3, writes })
    expect(violations).toMatchObject([{ kind: 'LeaderCompleteness', index: 3, servers: [3, 1] }])
  })

  it('splits the brain if the old majority returns', () => {
    const { violations } = simulate(3, [
      ...crashAt(300, 1, 2),
      at(900, forceSurvivors(3)),
      at(1000, partitionNetwork([3])),
      at(1000, restartServer(1)),
      at(1000, restartServer(2)),
    ])
    expect(violations.at(-1)?.at).toBeGreaterThan(1_000_000)
    expect(['ElectionSafety', 'LeaderCompleteness', 'StateMachineSafety']).toContain(violations.at(-1)?.kind)
  })

  it('has no effect if a survivor is down', () => {
    const { run } = simulate(3, [...crashAt(300, 1, 2), at(900, forceSurvivors(2, 3))])
    expect(run.factsOfKind('NothingToDo')).toMatchObject([{ why: { kind: 'ServerDown', server: 2 } }])
    expect(run.leaders()).toEqual([])
  })
})

/** Records every committed entry and acknowledged write as it happens, independently of the world's summaries. */
class CommitOracle implements SimulationObserver {
  readonly committed = new Map<number, LogEntry>()
  readonly acknowledged = new Map<string, number>()
  forced: Fact | null = null
  private readonly world: World

  constructor(world: World) {
    this.world = world
  }

  fact(fact: Fact): void {
    if (fact.kind === 'ConfigurationForced') this.forced = fact
    const log = fact.kind === 'Committed' ? this.world.hostOf(fact.server)?.server.log : undefined
    if (fact.kind === 'Committed' && log !== undefined)
      for (const entry of entriesBetween(log, fact.first, fact.last)) this.committed.set(entry.index, entry)
  }

  ended: NonNullable<SimulationObserver['ended']> = ({ message }, lost) => {
    if (lost !== null || message.kind !== 'ClientReply' || message.result?.kind !== 'Done') return
    const command = this.world
      .client(message.to)
      .pending.find(({ serial }) => serial === message.serial)?.command
    if (command !== undefined && 'key' in command)
      this.acknowledged.set(command.key, Math.max(message.upTo, this.acknowledged.get(command.key) ?? 0))
  }
}

it('in random runs, the reported loss is exact, and the simulator never throws', {
  tags: 'slow',
}, async () => {
  const seen = { losses: 0, writes: 0, intact: 0 }
  for (const plan of await fc.sample(safeFuzzPlans, { numRuns: 80, seed: 28 })) {
    const trial = runFuzzPlan(
      { ...plan, after: 0 },
      { mayBreak: true, trace: (world) => new CommitOracle(world) },
    )
    const { world } = trial
    const oracle = world.observer as CommitOracle
    for (const {
      id,
      server: { log },
    } of world.hosts) {
      const missing = [...oracle.committed.values()]
        .filter(
          ({ index, term }) =>
            index > log.lastCompactedIndex && entriesBetween(log, index, index)[0]?.term !== term,
        )
        .map(({ index }) => index)
        .sort((a, b) => a - b)
      const { lost } = previewForcedConfiguration(world, [id])
      const reported =
        lost === null ? [] : Array.from({ length: lost.last - lost.first + 1 }, (_, i) => lost.first + i)
      expect(reported).toEqual(missing)
      const writes = [...oracle.acknowledged].filter(([, index]) => missing.includes(logIndex(index)))
      expect(new Map(lost?.writes.map(({ key, index }) => [key, index]))).toEqual(new Map(writes))
      for (const { index, command } of lost?.writes ?? [])
        if (command !== null) expect(command).toEqual(oracle.committed.get(index)?.command)
      seen[lost === null ? 'intact' : 'losses']++
      seen.writes += writes.length
    }
    const survivors = world.hosts
      .filter(({ id, up, paused }) => up && !paused && (plan.seed >> id) % 2 === 0)
      .map(({ id }) => id)
    if (survivors.length === 0 || world.halted !== null) continue
    const { source, lost } = previewForcedConfiguration(world, survivors)
    trial.intervene({ kind: 'ForceConfiguration', survivors })
    expect(oracle.forced).toEqual({ kind: 'ConfigurationForced', server: source, voters: survivors, lost })
    trial.intervene(HEAL_NETWORK)
    for (const { id } of world.hosts) trial.intervene(restartServer(id))
    trial.run(400)
  }
  expect(Math.min(seen.losses, seen.writes, seen.intact)).toBeGreaterThan(20)
})
