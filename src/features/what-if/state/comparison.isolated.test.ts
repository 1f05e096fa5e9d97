import { afterEach, assert, beforeEach, expect, test, vi } from 'vitest'
import { findRunDifferences } from '#analysis/compare/run-diff.ts'
import { diffClusterStates } from '#analysis/compare/state-diff.ts'
import { BLANK_STEP } from '#content/lessons/lesson.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { splitByTestSize } from '#core/base/testing/test-size.ts'
import { listVoters } from '#core/raft/model/configuration.ts'
import { entriesBetween, firstIndex, lastIndex } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { ELECT_S1_SCRIPT, scriptItemAt } from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { inOrder, sourceText } from '#dev/testing/source-text.ts'
import { Run } from '#engine/client/run/run.ts'
import type { RunState } from '#engine/client/run/state.ts'
import { InProcessSimulationWorker } from '#engine/worker/testing/in-process-worker.ts'
import { undoEdit } from '#services/actions/edit.ts'
import { seekToTime, stepPlayback, togglePlayback } from '#services/actions/playback.ts'
import { listEpisodes, replayEpisode } from '#services/actions/replay.ts'
import { speakerWindowUrlFragment } from '#services/routing/routes.ts'
import { activeComparison, endComparison } from '#services/ui-state/ui-store.ts'
import { formatComparisonClaims } from '../claims/sentences.ts'
import { listWhatIfActionsForServer, tryWhatIf } from '../controls.ts'
import { keepWhatIfScenario } from './actions.ts'
import { describeShownOutcomes, hasRunEnded, type RunComparison, startRunComparison } from './comparison.ts'
// Stepping loads this on demand, which can take longer than a test waits for its step to begin.
import '#engine/client/run/cluster-problems.ts'

const AT = millis(150)
const ticks = new Map<number, (time: number) => void>()
let [clock, frames] = [0, 0]
vi.stubGlobal('requestAnimationFrame', (tick: FrameRequestCallback) => {
  ticks.set(++frames, tick)
  return frames
})
vi.stubGlobal('cancelAnimationFrame', (id: number) => ticks.delete(id))

const ports: InProcessSimulationWorker[] = []
const port = () => {
  const made = new InProcessSimulationWorker()
  ports.push(made)
  return made
}

/** Runs animation frames and answers worker requests until the runs are idle. */
async function settle(frameMs = 16): Promise<void> {
  for (let i = 0; i < 6; i++) {
    clock += frameMs
    const now = [...ticks.values()]
    ticks.clear()
    for (const tick of now) tick(clock)
    for (const worker of ports) await worker.respondToAll()
  }
}

async function runOf(scenario: Scenario): Promise<Run> {
  const run = new Run({ ...scenario, view: { ...scenario.view, at: AT, skip: null } })
  run.player.pause()
  run.player.start()
  run.start(port)
  await settle()
  return run
}

async function hashOf(run: Run, ms: number): Promise<unknown> {
  let hash: unknown = 'later'
  while (hash === 'later') {
    const response = run.request({ kind: 'hash', position: { kind: 'time', at: millis(ms) } })
    for (const worker of ports) await worker.respondToAll()
    hash = (await response)?.hash
  }
  return hash
}

let open: RunComparison | null = null
beforeEach(() => void vi.stubGlobal('location', { hash: '' }))
afterEach(() => {
  open?.close()
  open?.original.close()
  open = null
  ports.length = 0
  endComparison()
})

async function compareWithS1Isolated(scenario: Scenario): Promise<RunComparison> {
  const original = await runOf(scenario)
  open = startRunComparison(original, { intervention: { kind: 'Isolate', server: serverId(1) } }, port)
  await settle()
  return open
}

// Twenty scenarios, from all chapters.
const bucketOf = (i: number) => Math.floor((i * 20) / SCENARIO_LIBRARY.length)
const SCENARIOS = SCENARIO_LIBRARY.filter((_, i) => bucketOf(i) !== bucketOf(i - 1))

test.for(
  splitByTestSize(
    SCENARIOS.map(({ id, scenario }) => [id, scenario] as const),
    20,
  ),
)('a comparison does not affect the original run of %s', { tags: 'sized' }, async ([, scenario]) => {
  const alone = await runOf(scenario)
  const hashes = [await hashOf(alone, 700), await hashOf(alone, 1000)]
  alone.close()
  const { original, variant } = await compareWithS1Isolated(scenario)
  expect(original.state.getState().scenario.script).toEqual(scenario.script)
  expect(variant.state.getState().scenario.script).toHaveLength(scenario.script.length + 1)
  seekToTime(original, millis(1000))
  await settle()
  expect(variant.player.now).toBe(original.player.now)
  expect([await hashOf(original, 700), await hashOf(original, 1000)]).toEqual(hashes)
})

test('wherever playback is paused, the marked entries are those of the two frames on screen', {
  tags: 'slow',
}, async () => {
  const { original, variant, differences } = await compareWithS1Isolated({
    ...DEFAULT_SCENARIO,
    settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 },
    script: ELECT_S1_SCRIPT,
  })
  original.state.setState({ autoRate: 4 })
  for (let i = 0; i < 60; i++) {
    togglePlayback(original)
    // A busy computer draws few frames, so playback gets far between two of them.
    await settle(100)
    togglePlayback(original)
    await settle()
    const [a, b] = [original.state.getState().frame, variant.state.getState().frame]
    assert(a !== null && b !== null, 'both runs have a frame')
    expect(differences.getState().stateDiff.entries, `at ${original.player.now}`).toEqual(
      diffClusterStates(a, b).entries,
    )
  }
})

test('the what-if run never shows an event and then takes it back, even if frames are far apart', {
  tags: 'slow',
}, async () => {
  const { original, variant } = await compareWithS1Isolated({
    ...DEFAULT_SCENARIO,
    settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 },
    script: ELECT_S1_SCRIPT,
  })
  const shown: number[] = []
  variant.state.subscribe(({ frame }) => shown.push(frame?.eventCount ?? 0))
  original.state.setState({ autoRate: 4 })
  togglePlayback(original)
  for (let i = 0; i < 60; i++) await settle(100)
  togglePlayback(original)
  await settle()
  expect(variant.state.getState().frame?.servers.map(({ currentTerm }) => currentTerm)).toContain(2)
  expect(shown).toEqual(shown.toSorted((a, b) => a - b))
})

test('replaying a repair of the what-if run plays both runs through it, and pauses them', async () => {
  const withRepair = SCENARIO_LIBRARY.find(({ id }) => id === 'minority-leader')?.scenario ?? DEFAULT_SCENARIO
  const original = await runOf({ ...withRepair, script: [], steps: [] })
  open = startRunComparison(original, { scenario: withRepair }, port)
  const { variant } = open
  seekToTime(original, millis(800))
  await settle()
  const repair = listEpisodes(variant).findLast(({ kind }) => kind === 'repair')
  if (repair === undefined) throw new Error('The scenario has no repair.')
  void replayEpisode(variant, repair)
  await settle()
  expect(variant.player.now).toBeLessThan(repair.start.at)
  expect(original.state.getState().playing).toBe(true)
  for (let i = 0; i < 300 && original.state.getState().playing; i++) await settle()
  await settle()
  expect(variant.player.now).toBe(original.player.now)
  expect(variant.player.now).toBeGreaterThan(repair.end.at)
  expect(variant.state.getState().playing).toBe(false)
})

test('the what-if run skips the moments that a slow seek shows on its way', async () => {
  const { original, variant } = await compareWithS1Isolated(DEFAULT_SCENARIO)
  const [originalWorker] = ports as [InProcessSimulationWorker]
  originalWorker.clockStepMs = 50
  seekToTime(original, millis(5000))
  await originalWorker.respond()
  originalWorker.clockStepMs = 0.05
  expect(original.state.getState().frame?.isSeekDone).toBe(false)
  const times = new Set<number>()
  variant.state.subscribe(({ frame }) => times.add(frame?.time ?? 0))
  for (const tick of [...ticks.values()]) tick(clock)
  await ports[1]?.respondToAll()
  await settle()
  times.delete(AT)
  expect([...times]).toEqual([millis(5000)])
})

/** Stands for an entry in a snapshot, which cannot be compared. */
const COMPACTED = 'compacted'

/** Serializes the Figure 2 state and the network at `ms`, so that equal state gives equal strings. */
function statesAt({ scenario }: RunState, ms: number) {
  const world = new World(scenario)
  while (world.nextAt() <= millis(ms) && world.advance());
  const { hosts, network } = world
  const servers = hosts.map(({ server, up, paused }) => {
    const { role, currentTerm, votedFor, commitIndex, lastApplied, electionDue, snapshot } = server
    // A follower's leftover leader state is irrelevant.
    const peers = role === 'follower' ? [] : server.peers
    const known = peers.map(({ id, nextIndex, matchIndex, vote }) => [id, nextIndex, matchIndex, vote])
    const state = [role, currentTerm, votedFor, commitIndex, lastApplied, up && electionDue, known]
    const members = listVoters(currentConfiguration(server))
    return JSON.stringify([up, paused, state, members, snapshot?.lastIncludedIndex])
  })
  const logs = hosts.map(({ server: { log } }) => [
    ...Array.from({ length: log.lastCompactedIndex }, () => COMPACTED),
    ...entriesBetween(log, firstIndex(log), lastIndex(log)).map(({ term, command }) =>
      JSON.stringify([term, command]),
    ),
  ])
  const flights = network.inFlight.all().map(({ id, message, sentAt, endsAt }) => ({
    name: id,
    text: JSON.stringify([{ ...message, rpcId: 0 }, sentAt, endsAt]),
  }))
  const cuts = world.ids().flatMap((a) =>
    world
      .ids()
      .filter((b) => network.isCut(a, b))
      .map((b) => `${a}>${b}`),
  )
  return { servers, logs, flights, cuts }
}

test.for(
  splitByTestSize(
    SCENARIOS.map(({ id, scenario }) => [id, scenario] as const),
    20,
  ),
)('the differences marked in %s are exactly the differences in state', async ([, scenario]) => {
  const { original, variant, differences } = await compareWithS1Isolated(scenario)
  for (const ms of [150, 170, 400, 1000]) {
    seekToTime(original, millis(ms))
    await settle()
    // The UI ends a run at a safety violation, whereas a bare World continues.
    if (hasRunEnded(original) || hasRunEnded(variant)) continue
    const [a, b] = [statesAt(original.state.getState(), ms), statesAt(variant.state.getState(), ms)]
    const { servers, entries, messages, links } = differences.getState().stateDiff
    const ids = (a.servers.length > b.servers.length ? a : b).servers.map((_, i) => i + 1)
    expect(servers.map(({ server }) => server)).toEqual(
      ids.filter((id) => a.servers[id - 1] !== b.servers[id - 1]),
    )
    const firstShown = Math.max(
      ...[original, variant].map(({ state }) => state.getState().frame?.firstLogIndex ?? 1),
    )
    expect(entries.map(({ server, index }) => `${server}/${index}`)).toEqual(
      ids.flatMap((id) => {
        const [here = [], there = []] = [a.logs[id - 1], b.logs[id - 1]]
        const longer = here.length > there.length ? here : there
        return longer.flatMap((_, i) =>
          i + 1 >= firstShown && here[i] !== there[i] && ![here[i], there[i]].includes(COMPACTED)
            ? [`${id}/${i + 1}`]
            : [],
        )
      }),
    )
    const alone = (these: typeof a, others: typeof b) =>
      these.flights
        .filter(({ text }) => !others.flights.some((other) => other.text === text))
        .map(({ name }) => JSON.stringify(name))
        .sort()
    const marked = messages.map((names) => names.map((name) => JSON.stringify(name)).sort())
    expect(marked).toEqual([alone(a, b), alone(b, a)])
    const differingCuts = [...a.cuts, ...b.cuts].filter(
      (cut) => a.cuts.includes(cut) !== b.cuts.includes(cut),
    )
    const sorted = differingCuts.map((cut) => cut.split('>').sort().join())
    expect(links.map(String).sort()).toEqual([...new Set(sorted)].sort())
  }
})

test('when one run ends, the clock keeps running for the other', async () => {
  const ends = SCENARIO_LIBRARY.find(({ id }) => id === 'lost-vote')?.scenario as Scenario
  const continues = SCENARIO_LIBRARY.find(({ id }) => id === 'kept-vote')?.scenario as Scenario
  const original = await runOf(ends)
  open = startRunComparison(original, { scenario: continues }, port)
  await settle()
  seekToTime(original, millis(400))
  await settle()
  expect(original.state.getState().frame?.end?.at).toBeLessThan(millis(300))
  expect([original.player.now, open.variant.player.now]).toEqual([millis(400), millis(400)])
  togglePlayback(original)
  await settle()
  await settle()
  expect(original.state.getState().playing).toBe(true)
  expect(original.player.now).toBeGreaterThan(millis(400))
  expect(Math.floor(open.variant.player.now)).toBe(Math.floor(original.player.now))
})

test('keeping the variant is a single undoable edit', async () => {
  const { scenario } = SCENARIO_LIBRARY.find(({ id }) => id === 'first-election') ?? { scenario: null }
  const comparison = await compareWithS1Isolated(scenario as Scenario)
  const { original, variant } = comparison
  const before = original.state.getState().scenario
  keepWhatIfScenario(comparison)
  await settle()
  expect(original.state.getState().scenario.script).toEqual(variant.state.getState().scenario.script)
  expect(activeComparison()).toBeNull()
  undoEdit(original)
  expect(original.state.getState().scenario).toEqual(before)
})

const EARLY_CRASH = scriptItemAt(200, { kind: 'Crash', server: 1 })
const LATE_CRASH = scriptItemAt(400, { kind: 'Crash', server: 2 })

test.for<[string, Partial<Scenario>, number[]]>([
  ['changes nothing', { script: [EARLY_CRASH] }, [100, 300, 500]],
  ['adds an intervention', {}, [100, 300]],
  ['also drops an earlier one', { script: [LATE_CRASH] }, [100]],
  ['also has other settings', { settings: { ...DEFAULT_SCENARIO.settings, diskLatency: millis(7) } }, []],
])('keeping a variant that %s keeps only the steps before the runs differ', async ([, changes, keptMs]) => {
  const steps = [100, 300, 500].map((ms) => ({ ...BLANK_STEP, at: millis(ms) }))
  const original = await runOf({ ...DEFAULT_SCENARIO, script: [EARLY_CRASH], steps })
  const scenario = { ...DEFAULT_SCENARIO, script: [EARLY_CRASH, LATE_CRASH], ...changes }
  open = startRunComparison(original, { scenario }, port)
  await settle()
  keepWhatIfScenario(open)
  expect(original.state.getState().scenario.steps.map(({ at }) => at)).toEqual(keptMs.map(millis))
})

test.each([0, 1])(
  'a comparison requested %i replies into a seek intervenes at its target',
  { tags: 'slow' },
  async (replies) => {
    const earlier = scriptItemAt(15_000, { kind: 'Crash', server: 2 })
    const original = await runOf({ ...DEFAULT_SCENARIO, script: [earlier] })
    const worker = ports[0] as InProcessSimulationWorker
    worker.clockStepMs = 5
    seekToTime(original, millis(20_000))
    for (let i = 0; i < replies; i++) await worker.respond()
    expect(original.player.now).toBeLessThan(earlier.at)
    const act = { kind: 'Crash', server: serverId(1) } as const
    tryWhatIf(original, act)
    while (activeComparison() === null) await worker.respond()
    open = startRunComparison(original, activeComparison() ?? {}, port)
    await settle()
    expect(open.variant.state.getState().scenario.script).toMatchObject([
      earlier,
      { at: millis(20_000), act },
    ])
  },
)

test('a comparison that waits for a seek does not open on another page', async () => {
  const original = await runOf(DEFAULT_SCENARIO)
  seekToTime(original, millis(1000))
  tryWhatIf(original)
  location.hash = '#/learn'
  await settle()
  expect([original.player.now, activeComparison()]).toEqual([millis(1000), null])
  original.close()
})

test('the speaker window offers no comparison, which the audience would not see', async () => {
  const run = await runOf(DEFAULT_SCENARIO)
  const server = run.state.getState().frame?.servers[0] ?? expect.unreachable()
  expect(listWhatIfActionsForServer(run, server)).toHaveLength(1)
  location.hash = speakerWindowUrlFragment('abc')
  expect(listWhatIfActionsForServer(run, server)).toEqual([])
  run.close()
})

/** Every pair of outcomes shown during the first election, with and without `changes`. */
async function outcomesWith(seed: number, ...changes: ScriptItem[]): Promise<string[]> {
  const baseline = { ...DEFAULT_SCENARIO, seed, script: ELECT_S1_SCRIPT }
  const changed = { ...baseline, script: [...ELECT_S1_SCRIPT, ...changes] }
  const { times, lags } = findRunDifferences(baseline, changed, millis(500))
  const [original, other] = [await runOf(baseline), await runOf(changed)]
  const shown = new Set<string>()
  for (let ms = 3; ms < 120; ms++) {
    for (const run of [original, other]) seekToTime(run, millis(ms))
    await settle()
    const [a, b] = [original.state.getState().frame, other.state.getState().frame]
    assert(a !== null && b !== null, 'both runs have a frame')
    const differences = { times, lags, stateDiff: diffClusterStates(a, b) }
    const outcomes = describeShownOutcomes({ original, variant: other }, differences) ?? []
    shown.add(formatComparisonClaims(...outcomes.flatMap(({ headline, detail }) => [...headline, ...detail])))
  }
  original.close()
  other.close()
  return [...shown]
}

test.each([1, 2])(
  'one lost vote request changes only the timing (seed %i)',
  { tags: 'slow' },
  async (seed) => {
    const shown: string[] = []
    for (const to of [2, 3, 4, 5])
      shown.push(
        ...(await outcomesWith(
          seed,
          scriptItemAt(2, { kind: 'Drop', message: { from: 1, to, n: 1, copy: 0 } }),
        )),
      )
    expect(shown).toContainEqual(
      expect.stringMatching(/same, but it comes ([\d.]+ ms) earlier.* same, but it comes \1 later/),
    )
    expect(shown.filter((text) => /entr(y|ies)|is (\w+ )?in term/.test(text))).toEqual([])
  },
)

test('a commit that one run never reaches is a different outcome', { tags: 'slow' }, async () => {
  const shown = await outcomesWith(DEFAULT_SCENARIO.seed, scriptItemAt(42, { kind: 'Isolate', server: 1 }))
  expect(shown.at(-1)).toMatch(
    inOrder(sourceText('committedCount', { count: 1 }), sourceText('committedCount', { count: 0 })),
  )
})

test('a step stops for what happens in the what-if run alone, and takes the usual time', {
  tags: 'slow',
}, async () => {
  const { original, variant } = await compareWithS1Isolated({ ...DEFAULT_SCENARIO, script: ELECT_S1_SCRIPT })
  const SETTLE_MS = 6 * 16
  for (const fact of ['BecameCandidate', 'VoteGranted']) {
    void stepPlayback(original, 1, variant)
    for (let i = 0; i < 20 && !original.state.getState().playing; i++) await settle()
    let elapsedMs = 0
    for (; original.state.getState().playing && elapsedMs < 10_000; elapsedMs += SETTLE_MS) await settle()
    await settle()
    expect(variant.state.getState().frame?.lastEvent?.facts.map(({ kind }) => kind)).toContain(fact)
    expect(elapsedMs).toBeGreaterThan(500)
    expect(elapsedMs).toBeLessThan(5000)
  }
})
