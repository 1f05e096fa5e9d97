// @module-tag long/editor

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import { STATE_MESSAGES } from '#content/narration/facts/state-claims.ts'
import { toTitle } from '#content/narration/split-off-title.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { logIndex, micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { entriesBetween, lastIndex } from '#core/raft/model/log.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  advanceWorldTo,
  hasRunAllEventsBefore,
  hasRunAnyEventAfter,
  toRunPosition,
} from '#core/simulation/history/position.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  partitionNetwork,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { makesStatement, type Statement } from '#ui/cluster/caption/testing/story/statements.ts'
import { toScene } from './moments.ts'
import { type NarratedStep, narrateRun } from './narrate-run.ts'

type TimedAct = readonly [ms: number, act: Intervention]

/** S3 wins the first election of a fresh cluster. */
const createScene = (acts: readonly TimedAct[], changes: Partial<Scenario> = {}): Scenario =>
  toScene({ ...FRESH_SCENARIO, ...changes, script: acts.map(([ms, act]) => scriptItemAtMs(ms, act)) })

const send = (server: number, value: number): Intervention => ({
  kind: 'Command',
  server: serverId(server),
  command: buildPutCommand('x', `${value}`),
  once: true,
})

const narrate = (scene: Scenario, watchedMs = 0) =>
  narrateRun(scene, new HeadlessPlayback(scene), millis(watchedMs))
const listTitles = async (scene: Scenario, watchedMs = 0) =>
  (await narrate(scene, watchedMs)).steps.map(({ step }) => step.title)

test('a commit comes before the split that its reply follows, and the lesson goes on after the healing', async () => {
  const scene = createScene([
    [300, send(3, 1)],
    [352, partitionNetwork([3, 4])],
    [900, send(2, 2)],
    [1100, HEAL_NETWORK],
  ])
  expect(await listTitles(scene)).toMatchInlineSnapshot(`
    [
      "S3 is now the leader",
      "S3 is copying x←1 to the followers",
      "x←1 is committed",
      "The network is partitioned",
      "S2 is now the leader",
      "S2 is copying x←2 to the followers",
      "x←2 is committed",
      "All servers can reach each other again",
      "S3 sees term 2 and steps down",
      "S4 receives entry 2 from S2 and catches up",
      "S2 leads the cluster",
    ]
  `)
})

test('a command is appended before it is deleted, and a retry explains why it comes back', async () => {
  const scene = createScene([
    [300, isolateServer(3)],
    [500, clientRequest(3, buildPutCommand('y', '2'))],
    [600, send(5, 3)],
    [620, HEAL_NETWORK],
  ])
  checkAgainstStates(scene, (await narrate(scene)).steps)
  expect(await listTitles(scene)).toMatchInlineSnapshot(`
    [
      "S3 is now the leader",
      "S3 is isolated",
      "S5 is now the leader",
      "S3 appends y←2 to its log",
      "S5 is copying x←3 to the followers",
      "All servers can reach each other again",
      "S3 sees term 2 and steps down",
      "x←3 is committed",
      "C1 stops waiting for S3",
      "S5 is copying y←2 to the followers",
      "y←2 is committed",
      "S5 leads the cluster",
    ]
  `)
})

test('a split vote is named', async () => {
  const scene = createScene(
    [
      [1, expireElectionTimer(1)],
      [1, expireElectionTimer(2)],
    ],
    { servers: 2 },
  )
  expect(await listTitles(scene)).toMatchInlineSnapshot(`
    [
      "S1 starts an election",
      "S1 and S2 split the vote, 1 to 1",
      "S2 is now the leader",
      "S2 leads the cluster",
    ]
  `)
})

test('crashes at one instant share a step, and endless elections get one', async () => {
  const scene = createScene([1, 2, 3].map((id) => [300, crashServer(id)]))
  expect(await listTitles(scene, 5000)).toMatchInlineSnapshot(`
    [
      "S3 is now the leader",
      "S1, S2 and S3 have crashed",
      "S5 starts an election",
      "There is no leader",
    ]
  `)
})

test('a steady load is summed up, even if the run outgrows its records', { tags: 'slow' }, async () => {
  const settings = { ...FRESH_SCENARIO.settings, clientRate: 100 }
  const scene = createScene(
    [
      [1000, crashServer(1)],
      [1000, crashServer(2)],
      [1200, restartServer(1)],
      [40_000, crashServer(3)],
    ],
    { settings },
  )
  expect(await listTitles(scene)).toMatchInlineSnapshot(`
    [
      "S3 is now the leader",
      "get z is committed",
      "S1 and S2 have crashed",
      "get x is committed",
      "S1 has restarted as a follower",
      "x←7 is committed",
      "S1 receives entries 102–111 from S3 and catches up",
      "S3 has crashed",
      "S5 is now the leader",
      "A majority has entry 3983",
      "Entries 3981–3984 are committed",
      "S5 leads, and C2 keeps sending commands",
    ]
  `)
})

test('a lesson that is cut short still ends on the outcome', async () => {
  const commands = Array.from({ length: 22 }, (_, i): TimedAct => [300 + 80 * i, send(3, i)])
  const { steps, omittedCount } = await narrate(
    createScene([...commands, ...[1, 2, 3].map((id): TimedAct => [2200, crashServer(id)])]),
  )
  expect([steps.length, omittedCount]).toEqual([40, 8])
  expect(steps.at(-1)?.step.title).toMatchInlineSnapshot(`"There is no leader"`)
})

test.for(splitByTestSize(SCENARIO_LIBRARY, 20))(
  'the lesson about $id can be saved and read back',
  { tags: 'sized' },
  async ({ scenario }) => {
    const steps = (await narrate(toScene(scenario))).steps.map(({ step }) => step)
    const saved = parseLessonFile(
      formatLesson({ ...BLANK_LESSON, steps: steps.map((step, i) => ({ ...step, id: `step-${i}` })) }),
    )
    expect(saved).toMatchObject({
      lesson: { steps: steps.map(({ title, text, at, skip }) => ({ title, text, at, skip })) },
    })
  },
)

// The oracle below reads only the servers' states.

const readServers = ({ hosts }: World) =>
  hosts.map(({ id, up, server: { role, log, commitIndex } }) => ({
    name: `S${id}`,
    up,
    leads: up && role === 'leader',
    commitIndex,
    log: entriesBetween(log, logIndex(1), lastIndex(log)).flatMap(({ command }) =>
      command.kind === 'Put' ? formatCommandAsInLog(command) : [],
    ),
  }))
type Servers = ReturnType<typeof readServers>

/** Lists the changes of one event that a lesson must tell. */
function listChanges(before: Servers, after: Servers, committed: Set<string>): Statement[] {
  return after.flatMap(({ name: server, up, leads, log, commitIndex }, i) => {
    const was = before[i] as Servers[number]
    const added = log.filter((command) => !was.log.includes(command))
    const newlyCommitted = log.slice(0, commitIndex).filter((command) => !committed.has(command))
    const hasCaughtUp = added.some((command) => committed.has(command))
    for (const command of newlyCommitted) committed.add(command)
    const changes: (Statement | false)[] = [
      was.up && !up && { kind: 'crash', server },
      !was.up && up && { kind: 'restart', server },
      !was.leads && leads && { kind: 'victory', server },
      was.leads && up && !leads && { kind: 'stepDown', server },
      was.log.some((command) => !log.includes(command)) && { kind: 'erasure', server },
      hasCaughtUp && added.length > 1 && { kind: 'catchUp', server },
      ...added.map((command) => leads && { kind: 'append' as const, server, command }),
      ...newlyCommitted.map((command) => ({ kind: 'commit' as const, command })),
    ]
    return changes.filter((change) => change !== false)
  })
}

const LEADERSHIP_IDS: readonly Claim['id'][] = ['isLeader', 'leads', 'leadsWithoutMajority', 'leadsOneWay']

/** Returns the server that a claim says is leading now. The `leader` of an event may have been deposed since. */
function findNamedLeader({ id, values }: Claim) {
  if (LEADERSHIP_IDS.includes(id)) return values.server
  return id !== null && id in STATE_MESSAGES ? values.leader : undefined
}

/** Checks that each change is told by the first step that shows it, and that nothing changes after the last. */
function checkAgainstStates(scene: Scenario, steps: readonly NarratedStep[]): void {
  const world = new World(scene)
  const committed = new Set<string>()
  for (const { step, claims } of steps) {
    const { at, skip, title, text } = step
    for (const claim of claims) expect(`${title} ${text}`).toContain(toTitle(formatClaim(claim)))
    const position = toRunPosition({ at, skip })
    expect(hasRunAnyEventAfter(world, position), title).toBe(false)
    while (!hasRunAllEventsBefore(world, position)) {
      const before = readServers(world)
      world.advance()
      for (const change of listChanges(before, readServers(world), committed))
        expect(makesStatement(claims, change), `${JSON.stringify(change)} in “${title}”`).toBe(true)
    }
    const leader = claims[0] && findNamedLeader(claims[0])
    if (leader) expect(readServers(world)[leader - 1]?.leads, title).toBe(true)
  }
  const outcome = readServers(world)
  advanceWorldTo(world, micros(world.now + millis(5000)))
  expect(readServers(world)).toEqual(outcome)
}

const BUTTONS = ['send', 'crash', 'restart', 'split', 'heal'] as const

/** Returns what a button would add to the script. `n` counts the presses, so that commands differ. */
function press(button: (typeof BUTTONS)[number], { hosts }: World, n: number): Intervention {
  const leaders = hosts.filter(({ up, server }) => up && server.role === 'leader')
  const leader = leaders[n % leaders.length]?.id ?? 1
  return {
    send: send(leader, n),
    crash: crashServer(leader),
    restart: restartServer(hosts.find(({ up }) => !up)?.id ?? 1),
    split: partitionNetwork(hosts.length > 3 ? [leader, (leader % 5) + 1] : [leader]),
    heal: HEAL_NETWORK,
  }[button]
}

const randomScenes = fc
  .record({
    seed: fc.integer({ min: 1, max: 1000 }),
    servers: fc.constantFrom(3, 5),
    presses: fc.array(fc.tuple(fc.constantFrom('send', ...BUTTONS), fc.constantFrom(5, 20, 45, 200, 600)), {
      minLength: 2,
      maxLength: 8,
    }),
  })
  .map(({ presses, ...cluster }) => {
    const acts: TimedAct[] = []
    for (const [button, waitMs] of presses) {
      const ms = (acts.at(-1)?.[0] ?? 300) + waitMs
      const world = new World(createScene(acts, cluster))
      advanceWorldTo(world, millis(ms), 0)
      acts.push([ms, press(button, world, acts.length + 1)])
    }
    return createScene(acts, cluster)
  })

test('after random presses, a lesson tells every change in order and ends at rest', {
  tags: 'slow',
}, async () => {
  const numRuns = byTestSize({ full: 200, long: 3000 })
  for (const scene of fc.sample(randomScenes, { seed: FUZZ_SEED, numRuns }))
    checkAgainstStates(scene, (await narrate(scene)).steps)
})

test('a deposed leader’s catch-up is told, although a later leader also failed to reach the server', {
  tags: 'slow',
}, async () => {
  const scene = createScene(
    [
      [320, partitionNetwork([1, 2])],
      [920, send(1, 2)],
      [1520, send(5, 3)],
      [1540, crashServer(1)],
      [2140, partitionNetwork([5, 1])],
      [2160, send(5, 6)],
      [2360, restartServer(1)],
    ],
    { seed: 97, servers: 5 },
  )
  checkAgainstStates(scene, (await narrate(scene)).steps)
})
