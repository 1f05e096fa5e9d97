// Checks what the caption says at rest against the servers' whole logs, and tries out what it says would settle things.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { logIndex, millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { type Act, crash, restart, shortRun } from '#core/simulation/testing/short-scripts.ts'
import { World } from '#core/simulation/world.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import { describeClusterStatus } from './status/cluster-status.ts'

/** A sentence's servers and commands in the order in which it names them, and the run at that time. */
interface Evidence {
  readonly servers: readonly number[]
  readonly commands: readonly string[]
  readonly world: World
  /** Returns the run a little while after a command has been sent to the first of the servers. */
  afterNextCommand(): World
}

const listCommands = (world: World, id: number) =>
  world.hosts
    .filter((host) => host.id === id)
    .flatMap(({ server: { log } }) => entriesBetween(log, logIndex(1), lastIndex(log)))
    .map(({ command, index, term }) => ({
      name: 'value' in command ? `x←${command.value}` : '',
      index,
      term,
    }))
const has = (world: World, id: number, command: string) =>
  listCommands(world, id).some(({ name }) => name === command)
const isCommitted = (world: World, command: string) =>
  world
    .ids()
    .flatMap((id) => listCommands(world, id))
    .some(
      ({ name, index, term }) =>
        name === command &&
        index <= world.committed &&
        world.committedTerms.findLast((first) => first.index <= index)?.term === term,
    )
const hasReply = ({ clients }: World, name: string) =>
  clients[0]?.done.some(
    ({ command, result }) => 'value' in command && `x←${command.value}` === name && result !== null,
  )
const leads = ({ hosts }: World, id = 0) => hosts[id - 1]?.server.role === 'leader'
const countReachable = ({ hosts, network }: World, id = 0) =>
  hosts.filter((host) => host.up && !network.isCut(host.id, hosts[id - 1]?.id ?? host.id)).length
const hasMajority = (world: World, id?: number) => 2 * countReachable(world, id) > world.hosts.length

/** Whether a sentence is true, by its ID. */
const ORACLES: Readonly<Record<string, (evidence: Evidence) => boolean>> = {
  statusStray: ({ servers: [leader, ...holders], commands, world, afterNextCommand }) =>
    leads(world, leader) &&
    commands.every(
      (command) =>
        !isCommitted(world, command) &&
        holders.every((id) => has(world, id, command) && !has(afterNextCommand(), id, command)),
    ),
  statusOldEntries: ({ commands, world, afterNextCommand }) =>
    commands.every((command) => !isCommitted(world, command) && isCommitted(afterNextCommand(), command)),
  statusUncommitted: ({ servers, commands, world }) =>
    commands.every(
      (command) => !isCommitted(world, command) && servers.every((id) => has(world, id, command)),
    ),
  statusMissing: ({ servers, commands, world }) =>
    commands.every((command) => servers.every((id) => !has(world, id, command))),
  statusNoReply: ({ commands, world }) => commands.every((command) => !hasReply(world, command)),
  statusUndelivered: ({ commands, world }) =>
    commands.every((command) => world.ids().every((id) => !has(world, id, command))),
  statusCommittedWithoutReply: ({ commands, world }) =>
    commands.every((command) => isCommitted(world, command) && !hasReply(world, command)),
  statusLost: ({ commands, world }) =>
    commands.every((command) => world.ids().every((id) => !has(world, id, command))),
  statusRivalIsCutOff: ({ servers, world }) =>
    servers.every((id) => leads(world, id) && hasMajority(world, id) === (id === servers.at(-1))),
  statusServersCutOff: ({ servers: [leader, ...others], world }) =>
    leads(world, leader) && others.every((id) => !hasMajority(world, id)),
  statusServersStopped: ({ servers: [leader, ...others], world }) =>
    leads(world, leader) && others.every((id) => !world.hosts[id - 1]?.up),
  keepTimingOut: ({ servers, world, afterNextCommand }) =>
    servers.every(
      (id) =>
        (afterNextCommand().hosts[id - 1]?.server.currentTerm ?? 0) >
        (world.hosts[id - 1]?.server.currentTerm ?? 0),
    ),
}

function simulate(setup: SimulationConfig, untilMs: number): World {
  const world = new World(setup)
  while (world.nextAt() <= millis(untilMs)) world.advance()
  return world
}

const send = (server: number, value: number): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value: String(value) },
  once: true,
})
const addAct = (setup: SimulationConfig, ms: number, act: Act) => ({
  ...setup,
  script: [...setup.script, scriptItemAt(ms, act)],
})

/** Runs in which commands, crashes and partitions hit a leader, at gaps that interrupt each stage of replication. */
const runs = fc
  .record({
    servers: fc.constantFrom(3, 4, 5),
    noOp: fc.constantFrom(false, false, true),
    moves: fc.array(
      fc.tuple(
        fc.constantFrom('send', 'send', 'crash', 'restart', 'split', 'heal'),
        fc.constantFrom(5, 15, 35, 500, 500),
      ),
      { minLength: 2, maxLength: 9 },
    ),
  })
  .map(({ servers, noOp, moves }) => {
    let [setup, ms] = [shortRun({ servers, settings: { noOp } }), 400]
    for (const [i, [move, gapMs]] of moves.entries()) {
      const { hosts } = simulate(setup, ms)
      const leader = hosts.find(({ server }) => server.role === 'leader')?.id ?? 1
      const acts: Record<typeof move, Act> = {
        send: send(leader, i + 1),
        crash: crash(leader),
        restart: restart(hosts.find(({ up }) => !up)?.id ?? 1),
        split: { kind: 'Partition', groups: [servers > 3 ? [leader, (leader % servers) + 1] : [leader]] },
        heal: { kind: 'Heal' },
      }
      setup = addAct(setup, ms, acts[move])
      ms += gapMs
    }
    return { setup, restMs: ms + 1000 }
  })

const RUN_COUNT = byTestSize({ quick: 15, full: 400, long: 4000 })

test(`the caption at rest is true in ${RUN_COUNT} random runs`, { tags: 'sized' }, () => {
  const oracles = Object.entries(ORACLES).map(([id, isTrue]) => ({ id, isTrue, pattern: sourcePattern(id) }))
  const reached = new Set<string>()
  for (const { setup, restMs } of fc.sample(runs, { seed: FUZZ_SEED, numRuns: RUN_COUNT })) {
    const world = simulate(setup, restMs)
    const frame = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup }).frameAt({
      kind: 'time',
      at: millis(restMs),
      skip: null,
    })
    const captions = describeClusterStatus(frame)
    for (const sentence of captions.flatMap(({ headline, detail }) => [
      headline,
      ...detail.split(/(?<=\.) /),
    ])) {
      const servers = (sentence.match(/(?<=S)\d/g) ?? []).map(Number)
      const commands = sentence.match(/x←\d+/g) ?? []
      const afterNextCommand = () =>
        simulate(addAct(setup, restMs + 1, send(servers[0] ?? 1, 99)), restMs + 400)
      for (const { id, isTrue } of oracles.filter(({ pattern }) => pattern.test(sentence))) {
        reached.add(id)
        expect(
          isTrue({ servers, commands, world, afterNextCommand }),
          `${sentence} ${JSON.stringify(setup.script)}`,
        ).toBe(true)
      }
    }
  }
  expect(reached.size).toBeGreaterThanOrEqual(
    byTestSize({ quick: 3, full: oracles.length, long: oracles.length }),
  )
})
