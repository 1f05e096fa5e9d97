import { expect, test } from 'vitest'
import { logIndex, micros, millis, serverId } from '#core/base/ids.ts'
import { entriesBetween } from '#core/raft/model/log.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import { buildPutCommand, partitionNetwork, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { SimulationForkPoint } from '../ask/forked-simulation.ts'
import { planCrashDuringWrite } from './crash-during-write.ts'
import { planElection } from './elect.ts'
import type { Plan, PlanRefusal } from './plan.ts'
import { planSplitVote } from './split-vote.ts'

/** A run to which plans are added one after the other. Each starts from a replay of the whole script. */
function direct({ servers = 5, seed = 1, settings = {} } = {}) {
  const setup = { ...FRESH_SCENARIO, servers, seed, settings: { ...FRESH_SCENARIO.settings, ...settings } }
  const script: ScriptItem[] = []
  let now = 0
  const replay = () => {
    const world = new World({ ...setup, script })
    advanceWorldTo(world, micros(now))
    return world
  }
  const follow = (planner: (fork: SimulationForkPoint) => Plan | PlanRefusal) => {
    const plan = planner(new SimulationForkPoint({ ...setup, script }, replay().snapshot(), micros(now)))
    if ('refusal' in plan) return plan
    script.push(...plan.script)
    now = plan.until + 1
    return plan.outcome
  }
  return {
    script,
    elect: (id: number) => follow((fork) => planElection(fork, serverId(id))),
    split: () => follow(planSplitVote),
    crash: (...ids: number[]) =>
      follow((fork) =>
        planCrashDuringWrite(fork, {
          recipients: ids.map(serverId),
          command: buildPutCommand('x', `${now}`),
        }),
      ),
    act(act: Intervention, waitMs = 0) {
      const atMs = Math.ceil(now / 1000)
      script.push(scriptItemAtMs(atMs, act))
      now = millis(atMs + waitMs) + 1
    },
    logs: () =>
      replay().hosts.map(({ server: { log } }) =>
        entriesBetween(log, logIndex(1), logIndex(log.length))
          .map(({ term }) => term)
          .join(''),
      ),
  }
}

const SEND = { kind: 'Command', server: serverId(2), command: buildPutCommand('y', '1'), once: true } as const

test.each([1, 2, 3, 4, 5])('Figure 8 has the paper’s terms and logs with seed %i', (seed) => {
  const run = direct({ seed })
  run.elect(2)
  run.act(SEND, 100)
  expect(run.elect(1)).toMatchObject({ kind: 'victory', term: 2 })
  run.crash(2)
  expect(run.logs()).toEqual(['12', '12', '1', '1', '1'])
  expect(run.elect(5)).toMatchObject({ kind: 'victory', term: 3 })
  run.crash()
  expect(run.logs()).toEqual(['12', '12', '1', '1', '13'])
  expect(run.elect(1)).toMatchObject({ kind: 'victory', term: 4 })
  run.crash()
  expect(run.logs()).toEqual(['124', '12', '12', '12', '13'])
  expect(run.elect(5)).toMatchObject({ kind: 'victory', term: 5 })
  expect(run.logs()).toEqual(['124', '13', '13', '13', '13'])
})

test('a server that lacks an entry of the majority’s loses to their logs, in one term', () => {
  const run = direct()
  run.elect(1)
  run.crash(2, 3)
  const { length } = run.script
  expect(run.elect(4)).toEqual({ kind: 'defeat', server: 4, why: { kind: 'LogBehind', voters: [2, 3] } })
  expect(run.script.slice(length).map(({ act }) => act)).toEqual([{ kind: 'TimeOut', server: 4 }])
})

test('a server in a minority campaigns once, and no cut is healed', () => {
  const run = direct()
  run.act(partitionNetwork([1, 2]))
  expect(run.elect(1)).toEqual({ kind: 'defeat', server: 1, why: { kind: 'reach' } })
  expect(run.script.map(({ act }) => act.kind)).toEqual(['Partition', 'TimeOut'])
})

test('with PreVote, a leader’s followers refuse a rival, but elect it once the leader is gone', () => {
  const run = direct({ settings: { preVote: true } })
  run.elect(1)
  expect(run.elect(2)).toMatchObject({ why: { kind: 'HearsLeader', voters: [1, 3, 4, 5] } })
  run.crash()
  expect(run.elect(2)).toMatchObject({ kind: 'victory', term: 2 })
})

test.each([
  [2, false, [1, 1]],
  [3, false, [1, 1, 1]],
  [5, false, [2, 2, 1]],
  [5, true, [2, 2]],
  [9, true, [4, 4]],
])('%i servers (a leader to crash: %s) split their votes as %j', (servers, hasLeader, votes) => {
  const run = direct({ servers })
  if (hasLeader) run.elect(1)
  expect(run.split()).toMatchObject({ tallies: votes.map((count) => ({ votes: count })) })
})

test('an action that cannot have its outcome says why, and adds nothing', () => {
  const [alone, pair, five] = [direct({ servers: 1 }), direct({ servers: 2 }), direct()]
  expect(five.crash()).toEqual({ refusal: 'noLeader' })
  for (const run of [alone, pair, five]) run.elect(1)
  five.act({ kind: 'Crash', server: serverId(3) })
  const { length } = five.script
  expect(alone.crash()).toEqual({ refusal: 'isOwnMajority', server: 1 })
  expect(pair.split()).toEqual({ refusal: 'noMajority', leader: 1 })
  expect(five.elect(1)).toEqual({ refusal: 'isLeader', server: 1 })
  expect(five.crash(2, 3)).toEqual({ refusal: 'outOfReach', leader: 1, servers: [3] })
  expect(five.script).toHaveLength(length)
})
