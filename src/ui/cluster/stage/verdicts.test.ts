// Checks the status line, the status chips and the Ask feature at random points in random runs. The oracle
// shares no code with the queries: it records every commit, counts by brute force, and simulates its own
// futures.
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { analyzeClusterProgress, analyzeEntryCommit } from '#analysis/ask/ask.ts'
import type { CommitRecoveryPlan } from '#analysis/ask/commit-recovery.ts'
import { forecastElections } from '#analysis/ask/elections.ts'
import { type ForkedSimulationScript, SimulationForkPoint } from '#analysis/ask/forked-simulation.ts'
import { analyzeEntryLoss } from '#analysis/ask/loss.ts'
import { isLogBehind, summarizeCluster } from '#analysis/queries/world.ts'
import {
  type ClusterQuestionAnswerText,
  explainHowEntryCanCommit,
  explainWhetherClusterCanProgress,
  explainWhetherEntryCanBeLost,
} from '#content/narration/futures/answers.ts'
import {
  describeElectionForecast,
  describeElectionWinners,
} from '#content/narration/futures/election-forecasts.ts'
import { formatNoQuorumWarning } from '#content/narration/quorum.ts'
import { logIndex, millis, NEVER, type ServerId, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import type { Configuration } from '#core/raft/model/configuration.ts'
import type { Log, LogEntry } from '#core/raft/model/log.ts'
import { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/clients.ts'
import { type Host, scheduleNextHostEvent } from '#core/simulation/host.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/script.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/settings.ts'
import { World } from '#core/simulation/world.ts'
import { buildSimulatedServerViewModel } from '#engine/worker/frame.ts'
import { describeRequiredMajority } from '../selectors/members.ts'
import { describeLeadership } from './ClusterStatusChips.tsx'

const RUNS = byTestSize({ quick: 60, long: 5000 })
const SAMPLES_PER_RUN = 20
/** Each sample checks the status line, the chips, and one of these questions. */
const QUESTIONS = [checkWinners, checkProgress, checkCommit, checkLoss]
/** The verdicts that claim impossibility. Some are rare, so sampling continues until each has been checked. */
const REQUIRED_CLAIMS = [
  'no leader',
  'no winner',
  'no progress',
  'never committed',
  'never lost',
  'nobody knows',
  'cannot win',
  'learner',
]

test(`verdicts agree with the oracle in ${RUNS * SAMPLES_PER_RUN} random states`, () => {
  const failures: string[] = []
  const checked = new Set<string>()
  const listUnchecked = () => REQUIRED_CLAIMS.filter((claim) => !checked.has(claim))
  const sampleLimit = () => RUNS * SAMPLES_PER_RUN * (listUnchecked().length > 0 ? 4 : 1)
  for (let seed = 1, samples = 0; samples < sampleLimit(); seed++)
    samples += checkRun(seed, (claim, holds, text) => {
      checked.add(claim)
      if (!holds) failures.push(`${claim}: seed ${seed}, ${text}`)
    })
  expect(failures).toEqual([])
  expect(listUnchecked()).toEqual([])
})

type Check = (claim: string, holds: boolean, verdict: string) => void

/** Returns the number of samples checked. A run can halt early after a disk has lost data. */
function checkRun(seed: number, report: Check): number {
  const random = new Random(seed)
  const run = new OracleRun(randomSetup(seed, random), random)
  run.play(random.below(500))
  for (let i = 0; i < SAMPLES_PER_RUN; i++) {
    run.act(randomIntervention(run, seed % 5 === 0))
    if (seed % 3 === 0) run.act(randomLearnerOrReadIntervention(run, seed % 4 === 0))
    if (seed % 4 === 0) run.act(randomSiteIntervention(run))
    run.play(random.below(random.pick([5, 40, 150, 500])))
    if (run.world.halted !== null || run.hasLostCommit()) return i
    const check: Check = (claim, holds, text) => report(claim, holds, `sample ${i}: ${text}`)
    const members = checkChipsAndStatus(run, check)
    random.pick(QUESTIONS)(run, check, members)
  }
  return SAMPLES_PER_RUN
}

function randomSiteIntervention({ world, random }: OracleRun): Intervention {
  const { sites } = world.network.topology
  if (sites.length === 0) return { kind: 'SetSites', ...random.pick(Object.values(SITE_PRESETS)).layout }
  const [site, server] = [random.pick(sites).name, random.pick(world.ids())]
  return random.pick<Intervention>([
    { kind: random.pick(['CrashSite', 'RestartSite', 'RestartSite'] as const), site },
    { kind: random.pick(['DisconnectSite', 'ReconnectSite'] as const), site },
    { kind: 'MoveServer', server, site },
    { kind: 'PlaceClient', client: MANUAL_CLIENT_ID, place: { kind: 'site', site } },
    { kind: 'PlaceClient', client: MANUAL_CLIENT_ID, place: { kind: 'server', server } },
  ])
}

/** Returns the members as the Majority chip shows them. */
function checkChipsAndStatus(run: OracleRun, check: Check): VoterSets {
  const { world, commits } = run
  const { hosts } = world
  const servers = hosts.map((host) =>
    buildSimulatedServerViewModel(host, world, [], { first: logIndex(1), columns: 1 }),
  )
  const frame = { ...summarizeCluster(world), servers }
  const { term, leaders } = describeLeadership(frame.servers)
  const [committed, majority] = [`${frame.committed}`, describeRequiredMajority(frame.servers)]
  check(
    'term',
    hosts.some(({ server }) => server.currentTerm === +term) &&
      hosts.every(({ server }) => server.currentTerm <= +term),
    term,
  )
  check('committed', +committed === Math.max(0, ...commits.keys()), committed)
  const leading = hosts.filter(({ server }) => server.role === 'leader').map(({ id }) => id)
  check('leaders', `${idsIn(leaders).sort()}` === `${leading}`, leaders)

  const [first = ''] = majority.replace(/^S\d: /, '').split(/, S\d: /)
  const members = first === '' ? [world.ids()] : first.split(' and ').map(idsIn)
  if (run.isSafe) {
    // The last committed configuration, or a later one in a log that has everything that is committed.
    const initial = [world.ids().slice(0, world.setup.servers)]
    const settled = configurationsIn([...commits.values()].flat()).at(-1) ?? initial
    const complete = hosts.filter((host) => !run.lacksCommitted(host))
    const pending = complete
      .flatMap(({ server }) => entriesOf(server.log))
      .filter(({ index }) => !commits.has(index))
    check(
      'members',
      [settled, ...configurationsIn(pending)].some((sets) => sets.join('|') === members.join('|')),
      majority,
    )
  }

  const line = formatNoQuorumWarning(frame) ?? ''
  check('standstill', (line === '') === isMajority(members, run.isRunning), line)
  if (line.includes('every server is down'))
    check(
      'all down',
      hosts.every(({ up }) => !up),
      line,
    )
  else if (line !== '') check('running count', isCountRight(line, members, run.isRunning), line)
  if (line.startsWith('No leader possible')) check('no leader', !electsAnybody(run), line)
  return members
}

function checkWinners(run: OracleRun, check: Check): void {
  const { world } = run
  const electionForecasts = forecastElections(world.setup, world.snapshot())
  const headline = describeElectionWinners(electionForecasts)
  if (headline.startsWith('No server can')) check('no winner', !electsAnybody(run), headline)
  const replayed = run.random.pick(world.ids())
  for (const candidacy of electionForecasts) {
    const { server: id } = candidacy
    const host = run.host(id)
    const text = `S${id} ${describeElectionForecast(candidacy)}`
    check('headline', idsIn(headline).includes(id) === / wins|already the leader/.test(text), text)
    check('not running', /is down|is paused/.test(text) === !run.isRunning(id), text)
    if (/cannot reach a majority|cannot exchange/.test(text)) check('cut off', !run.reachesMajority(id), text)
    if (/ha(s a|ve) more up-to-date/.test(text) && !text.includes('will'))
      check(
        'ahead now',
        idsIn(text)
          .slice(1)
          .every((voter) => isLogBehind(host.server.log, run.host(voter).server.log)),
        text,
      )
    if (text.includes('lacks a committed')) check('lacks', run.lacksCommitted(host), text)
    if (text.includes('is a learner'))
      check('learner', isLearnerInOwnLog(host) && !winsUnopposed(run, id, 400), text)
    if (text.includes('cannot win')) check('cannot win', !winsUnopposed(run, id, 900), text)
    if (text.includes('already the leader'))
      check('leads', isRunningLeader(host) && !(run.isSafe && run.lacksCommitted(host)), text)
    if (id !== replayed) continue
    if (text.includes(' wins')) check('wins', winsUnopposed(run, id, 4000), text)
    if (text.includes(' loses')) check('loses', !winsUnopposed(run, id, 140), text)
  }
}

function checkProgress(run: OracleRun, check: Check, members: VoterSets): void {
  const answer = analyzeClusterProgress(run.forkPoint())
  const text = textOf(explainWhetherClusterCanProgress(answer))
  const hasNew = ({ commits }: OracleRun) =>
    [...commits.values()].flat().some(({ command }) => command.kind === 'Put' && command.key === 'new')
  if (answer.recoveryPlan !== null) check('progress', hasNew(run.replay(answer.recoveryPlan.future)), text)
  if (text.startsWith('Not now')) {
    const future = run.fork()
    for (const server of run.world.ids())
      future.act({ kind: 'Command', server, command: { kind: 'Put', key: 'new', value: '1' } })
    future.play(700)
    check('no progress', !hasNew(future), text)
  }
  checkExplanation(run, check, members, text, answer.recoveryPlan)
}

function checkCommit(run: OracleRun, check: Check, members: VoterSets): void {
  const entry = randomEntry(run)
  if (entry === undefined) return checkProgress(run, check, members)
  const answer = analyzeEntryCommit(run.forkPoint(), entry)
  const text = textOf(explainHowEntryCanCommit(answer))
  if (/^(Nothing|It is committed)/.test(text)) {
    check('is committed', run.isCommitted(entry), text)
    const isKnown = run.world.hosts.some(
      ({ id, server }) => run.isRunning(id) && server.commitIndex >= entry.index,
    )
    check(
      isKnown ? 'somebody knows' : 'nobody knows',
      text.includes('no running server knows') !== isKnown,
      text,
    )
  } else if (text.includes('Another entry')) {
    check('is replaced', run.isReplaced(entry), text)
    if (text.includes('never')) check('never committed', !attack(run).isCommitted(entry), text)
  } else {
    check('is open', !run.commits.has(entry.index), text)
    const stores = (id: ServerId) => has(run.host(id).disk.log, entry) && has(run.host(id).server.log, entry)
    check('stored count', isCountRight(text, members, stores), text)
    check('on a majority', text.includes('which is a majority') === isMajority(members, stores), text)
    if (answer.recoveryPlan !== null)
      check('gets committed', run.replay(answer.recoveryPlan.future).isCommitted(entry), text)
    checkExplanation(run, check, members, text, answer.recoveryPlan)
  }
}

function checkLoss(run: OracleRun, check: Check): void {
  const entry = randomEntry(run)
  if (entry === undefined) return checkWinners(run, check)
  const answer = analyzeEntryLoss(run.forkPoint(), entry)
  const text = textOf(explainWhetherEntryCanBeLost(answer))
  if (text.includes('it is committed')) check('is committed', run.isCommitted(entry), text)
  if (text.includes('Another entry')) check('is replaced', run.isReplaced(entry), text)
  if (/^No[.,]/.test(text)) check('never lost', !attack(run).isReplaced(entry), text)
  if (answer.lossExample === null) return
  check('gets lost', run.replay(answer.lossExample.future).isReplaced(entry), text)
  check(
    'winner lacks it',
    idsIn(text).every(
      (id) => !has(run.host(id)[text.includes('power failure') ? 'disk' : 'server'].log, entry),
    ),
    text,
  )
}

/**
 * Checks that the causes in an answer are real, and that its example future uses only the remedies that it
 * names.
 */
function checkExplanation(
  run: OracleRun,
  check: Check,
  members: VoterSets,
  text: string,
  found: CommitRecoveryPlan | null,
): void {
  const named = (pattern: RegExp) => idsIn(pattern.exec(text)?.[1] ?? '')
  check('too few up', / up; a quorum requires /.test(text) === !isMajority(members, run.isRunning), text)
  if (text.includes('No server can exchange'))
    check('all cut off', !run.world.ids().some(run.reachesMajority), text)
  for (const id of named(/the leader, (S\d), cannot/))
    check('leader cut off', isRunningLeader(run.host(id)) && !run.reachesMajority(id), text)
  for (const id of named(/majority\. ([^.]+) can reach a majority, but/))
    check('connected', run.reachesMajority(id), text)
  for (const id of named(/that (S\d) has lost/))
    check('lost entries', run.host(id).diskFailureCount > 0 || run.host(id).hasLostLogTail, text)
  for (const id of named(/disks? on (.+?) ha\w+ stalled/))
    check('stalled', run.host(id).writing.stall !== null, text)
  for (const id of named(/Messages from (.+?) are waiting/))
    check('disk', run.host(id).writing.heldMessages.length > 0, text)
  const remedy = /One way[^.]+/.exec(text)?.[0] ?? ''
  for (const { act } of found?.future.script ?? [])
    if (act.kind !== 'Command' && act.kind !== 'PlaceClient')
      check('remedy', remedy.includes(act.kind === 'TimeOut' ? 'election' : act.kind.toLowerCase()), text)
}

function electsAnybody(run: OracleRun): boolean {
  const future = run.fork()
  future.world.reseed(run.random.below(1_000_000))
  return future.play(700, () => future.world.hosts.some(isRunningLeader))
}

/** Whether a server wins a new term within `ms` while no other election timer runs. */
function winsUnopposed(run: OracleRun, id: ServerId, ms: number): boolean {
  const { role, currentTerm } = run.host(id).server
  return (role === 'candidate' ? [true, false] : [true]).some((timesOut) => {
    const future = run.fork()
    const own = future.host(id)
    if (timesOut) future.act({ kind: 'TimeOut', server: id })
    return future.play(ms, () => {
      for (const host of future.world.hosts) {
        if (host === own || host.server.electionDue === NEVER) continue
        host.server.electionDue = NEVER
        scheduleNextHostEvent(host, future.world.now)
      }
      return isRunningLeader(own) && (role !== 'leader' || own.server.currentTerm > currentTerm)
    })
  })
}

/** Simulates a power outage, after which a random server gets a head start and a command. */
function attack(run: OracleRun): OracleRun {
  const future = run.fork()
  const server = run.random.pick(run.world.ids())
  future.act({ kind: 'Heal' })
  for (const id of run.world.ids())
    for (const kind of ['Crash', 'Restart'] as const) future.act({ kind, server: id })
  future.act({ kind: 'TimeOut', server })
  future.play(100)
  future.act({ kind: 'Command', server, command: { kind: 'Put', key: 'y', value: '1' } })
  future.play(400, () => future.commits.size > run.commits.size)
  return future
}

/** A world, and every entry that any of its servers has committed. */
class OracleRun {
  readonly world: World
  readonly random: Random
  /** By index. There is more than one entry at an index only after a disk has lost data. */
  commits = new Map<number, readonly LogEntry[]>()
  /** Whether no disk has lost data. */
  isSafe = true
  private readonly script: ScriptItem[]
  private commitIndexes: number[] = []

  constructor(setup: SimulationConfig, random: Random) {
    this.script = [...setup.script]
    this.world = new World({ ...setup, script: this.script })
    this.random = random
    this.isSafe = !setup.settings.replyBeforeFsync
  }

  host = (id: ServerId): Host => this.world.hosts[id - 1] as Host
  isRunning = (id: ServerId): boolean => this.host(id).up && !this.host(id).paused
  forkPoint = (): SimulationForkPoint => new SimulationForkPoint(this.world.setup, this.world.snapshot())
  isCommitted = ({ index, term }: LogEntry): boolean =>
    this.commits.get(index)?.some((other) => other.term === term) === true
  isReplaced = ({ index, term }: LogEntry): boolean =>
    this.commits.get(index)?.some((other) => other.term !== term) === true

  /** Whether a committed entry has given way to another after log tails were lost. The oracles cannot follow that. */
  hasLostCommit = (): boolean =>
    this.world.hosts.some(({ hasLostLogTail }) => hasLostLogTail) &&
    (this.world.committed < this.commits.size || [...this.commits.values()].some(({ length }) => length > 1))

  lacksCommitted = ({ server: { log } }: Host): boolean =>
    [...this.commits.values()]
      .flat()
      .some((entry) =>
        entry.index === log.base ? entry.term !== log.baseTerm : entry.index > log.base && !has(log, entry),
      )

  reachesMajority = (id: ServerId): boolean => {
    const { network } = this.world
    const own = this.host(id)
      .server.configurations.slice(-1)
      .flatMap(({ configuration }) => setsOf(configuration))
    return (
      this.isRunning(id) &&
      isMajority(own, (peer) => this.isRunning(peer) && !network.isCut(id, peer) && !network.isCut(peer, id))
    )
  }

  fork(): OracleRun {
    const copy = new OracleRun(this.world.setup, this.random)
    copy.world.restore(this.world)
    copy.commits = new Map(this.commits)
    copy.commitIndexes = [...this.commitIndexes]
    return copy
  }

  /** Plays the future that "Watch it" shows. */
  replay({ script, until }: ForkedSimulationScript): OracleRun {
    const future = this.fork()
    future.script.push(...script)
    while (future.world.nextAt() <= until) future.step()
    return future
  }

  act(act: Intervention): void {
    this.isSafe &&= !['RestartWithout', 'RestartWithoutTail', 'ForceConfiguration'].includes(act.kind)
    this.script.push({ at: this.world.now, skip: this.world.eventsNow, act })
    this.step()
  }

  /** Plays for `ms`, or until `isDone`, and returns whether that happened. */
  play(ms: number, isDone = () => false): boolean {
    const end = this.world.now + millis(ms)
    while (!isDone()) {
      if (this.world.nextAt() > end) return false
      this.step()
    }
    return true
  }

  private step(): void {
    this.world.advance()
    for (const {
      id,
      server: { log, commitIndex },
    } of this.world.hosts) {
      for (let index = Math.max(log.base, this.commitIndexes[id] ?? 0) + 1; index <= commitIndex; index++) {
        const entry = log.buffer[index - 1 - log.base] as LogEntry
        const known = this.commits.get(index) ?? []
        // A server with a wiped disk can reuse an index and a term for another command.
        if (!known.some((other) => isDeepStrictEqual(other, entry)))
          this.commits.set(index, [...known, entry])
      }
      this.commitIndexes[id] = commitIndex
    }
  }
}

/** One set of voters, or two in joint consensus. */
type VoterSets = readonly (readonly ServerId[])[]

const setsOf = ({ voters, next }: Configuration): VoterSets => (next === null ? [voters] : [voters, next])
const configurationsIn = (entries: readonly LogEntry[]) =>
  entries.flatMap(({ command }) => (command.kind === 'Configuration' ? [setsOf(command.configuration)] : []))
const isMajority = (sets: VoterSets, agrees: (id: ServerId) => boolean) =>
  sets.every((set) => set.filter(agrees).length > set.length / 2)
const entriesOf = ({ buffer, length, base }: Log) => buffer.slice(0, length - base)
const has = (log: Log, { index, term }: LogEntry) =>
  entriesOf(log).some((other) => other.index === index && other.term === term)
const isRunningLeader = ({ up, paused, server }: Host) => up && !paused && server.role === 'leader'
const isLearnerInOwnLog = ({ id, server }: Host) =>
  server.configurations.at(-1)?.configuration.learners?.includes(id) === true
const textOf = ({ answer, reasons }: ClusterQuestionAnswerText) => [answer, ...reasons].join(' ')

/** The servers in a text such as `S1–S3, S5`. */
const idsIn = (text: string): ServerId[] =>
  [...text.matchAll(/S(\d)(?:–S(\d))?/g)].flatMap(([, from = '', to = from]) =>
    Array.from({ length: +to - +from + 1 }, (_, i) => serverId(+from + i)),
  )

/** Checks the first count in a text, such as `two of five servers`. */
function isCountRight(text: string, members: VoterSets, agrees: (id: ServerId) => boolean): boolean {
  const [, count, size, which] = /(\d+) of (\d+) (old|new|server|member|voter)/.exec(text.toLowerCase()) ?? []
  const set = members[which === 'new' ? 1 : 0] ?? []
  return Number(count) === set.filter(agrees).length && Number(size) === set.length
}

/** A linear congruential generator, so that a failure can be repeated from its seed. */
class Random {
  private state: number

  constructor(seed: number) {
    this.state = Math.imul(seed, 0x9e3779b1)
  }

  below(limit: number): number {
    this.state = (Math.imul(this.state, 1664525) + 1013904223) >>> 0
    return Math.floor((this.state / 2 ** 32) * limit)
  }

  pick<const T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T
  }
}

function randomSetup(seed: number, random: Random): SimulationConfig {
  const oneIn = (n: number) => random.below(n) === 0
  const settings = {
    ...DEFAULT_SETTINGS,
    noOp: oneIn(2),
    preVote: oneIn(2),
    checkQuorum: oneIn(3),
    catchUp: oneIn(2),
    sessions: oneIn(5),
    parallelWrite: oneIn(3),
    membership: random.pick(['single', 'joint']),
    reads: random.pick(['log', 'log', 'log', 'readIndex', 'lease']),
    followerReads: seed % 3 === 0 ? ('readIndex' as const) : ('off' as const),
    snapshotAt: random.pick([0, 0, 2, 4]),
    pipeline: random.pick([0, 0, 3]),
    maxEntries: random.pick([1, 8, 8]),
    batchDelay: millis(random.pick([0, 0, 0, 20])),
    diskLatency: millis(random.pick([0, 0, 0, 15])),
    loss: random.pick([0, 0, 0, 100_000]),
    duplicate: random.pick([0, 0, 0, 100_000]),
    clientPatience: millis(1000),
    heartbeatsBypassDisk: oneIn(3),
    replyBeforeFsync: seed % 10 === 0,
    retainedEntries: random.pick([0, 3]),
  }
  return { seed, servers: random.pick([1, 2, 3, 3, 3, 3, 4, 5, 5]), settings, initial: null, script: [] }
}

function randomIntervention({ world, random }: OracleRun, disksLoseData: boolean): Intervention {
  const ids = world.ids()
  const other = random.pick(ids)
  const prefer = (fits: (host: Host) => boolean) =>
    world.hosts.some(fits) ? random.pick(world.hosts.filter(fits)).id : other
  const server = random.pick([prefer(isRunningLeader), random.pick(ids)])
  const newcomer = serverId(Math.min(6, ids.length + 1))
  const put = {
    kind: 'Command',
    server: prefer(isRunningLeader),
    command: { kind: 'Put', key: 'x', value: '1' },
  } as const
  const restart = { kind: 'Restart', server: prefer(({ up }) => !up) } as const
  const resume = { kind: 'Resume', server: prefer(({ paused }) => paused) } as const
  const message = world.network.inFlight.peek()?.name
  return random.pick<Intervention>([
    ...[put, put, put, put, put, restart, restart, restart, resume, resume],
    { kind: 'Heal' },
    { kind: 'Heal' },
    { kind: 'Crash', server },
    { kind: 'Crash', server: other },
    { kind: 'Pause', server },
    { kind: 'TimeOut', server: other },
    { kind: 'Isolate', server },
    { kind: 'Partition', groups: [ids.filter(() => random.below(2) === 0)] },
    { kind: 'Cut', from: server, to: other },
    { kind: 'Cut', from: other, to: server },
    { kind: 'Transfer', server, to: other },
    { kind: 'StallDisk', server, duration: millis(random.pick([100, 800])) },
    disksLoseData ? { kind: 'RestartWithoutTail', server, count: random.pick([1, 3]) } : put,
    { kind: 'SetDisk', server, latency: millis(random.pick([0, 10, 40, 250])) },
    {
      kind: 'ChangeMembers',
      add: [newcomer],
      remove: server === newcomer ? [] : random.pick([[], [server]]),
    },
    { kind: 'ChangeMembers', add: [], remove: [server] },
    message === undefined ? put : { kind: 'Delay', message, by: millis(random.below(600)) },
    disksLoseData ? { kind: 'RestartWithout', server, loses: random.pick(['disk', 'disk', 'vote']) } : put,
  ])
}

function randomLearnerOrReadIntervention({ world, random }: OracleRun, mayForce: boolean): Intervention {
  const server = random.pick(world.ids())
  const newest = serverId(world.hosts.length)
  const get = { kind: 'Command', server, command: { kind: 'Get', key: 'x' } } as const
  return random.pick<Intervention>([
    ...[get, get, get, get],
    { kind: 'AddLearner', server: serverId(Math.min(6, newest + 1)) },
    { kind: 'PromoteLearner', server: newest },
    mayForce
      ? { kind: 'ForceConfiguration', survivors: [...new Set([server, random.pick(world.ids())])] }
      : get,
  ])
}

/** Picks an entry near the end of a log, where entries are most often uncommitted. */
const randomEntry = ({ world, random }: OracleRun): LogEntry | undefined =>
  random.pick(world.hosts.flatMap(({ server }) => entriesOf(server.log).slice(-2)))
