// What each sentence of a comparison means, as a check against replays of both runs.

import { dequal } from 'dequal'
import type { NodeId } from '#core/base/ids.ts'
import { entriesBetween, firstIndex, lastIndex } from '#core/raft/model/log.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'
import type { Aspect, ComparisonClaim, ComparisonClaimId, ValuesOf } from '../sentences.ts'
import type { Moment, Replay, ServerState } from './replay.ts'

export interface Evidence {
  /** The run that the sentence is about. */
  readonly run: Replay
  readonly other: Replay
  /** The sentences that precede it in its caption. */
  readonly before: readonly ComparisonClaim[]
}

export const ORACLES: {
  readonly [Id in ComparisonClaimId]: (values: ValuesOf<Id>, evidence: Evidence) => boolean
} = {
  isViolated: ({ property }, { run }) =>
    run.violations.some(({ at, kind }) => kind === property && at <= run.now),
  hasEnded: ({ at }, { run }) => at === run.endsAt && hasEnded(run),
  bothHaveEnded: (_, { run, other }) => hasEnded(run) && hasEnded(other),

  hasNoLeader: (_, { run }) => leaderIn(run.present) === undefined,
  isLeader: ({ server, term }, { run }) => leads(run.present, server, term),
  remainsLeader({ server }, { run, other }) {
    const term = run.server(server)?.term ?? NaN
    const since = run.past.find((moment) => leads(moment, server, term))?.at ?? NaN
    // It was already leader when the runs diverged, or when the other run lost it.
    const losses = other.past.filter(
      (moment, i, past) => leads(past[i - 1], server, term) && !leads(moment, server, term),
    )
    const wasLeader = since <= findDivergence(run, other) || losses.some(({ at }) => at >= since)
    return leads(run.present, server, term) && wasLeader && !isSuperseded(run, server, term)
  },
  becomesLeader: ({ server, term }, { run, other, before }) =>
    isNewLeader(run, other, server, term) &&
    before.every(
      (claim) => !isDeparture(claim) || findDeparture(run, claim.server) <= findElection(run, server),
    ),
  isReelected: ({ server, term }, { run, other }) =>
    isNewLeader(run, other, server, term) &&
    run.past.slice(0, findElection(run, server)).some((moment) => leaderIn(moment)?.id === server),
  leadsUnnoticed: ({ server, term, oldLeader }, { run }) =>
    leads(run.present, server, term) &&
    isActing(run.server(oldLeader)) &&
    (run.server(oldLeader)?.term ?? NaN) < term,
  deposes: ({ server, term, oldLeader }, { run, other }) =>
    isNewLeader(run, other, server, term) &&
    findDeparture(run, oldLeader) > findElection(run, server) &&
    steppedDownFor(run, oldLeader, server, term),
  stillBelieves: ({ server }, { run }) =>
    isActing(run.server(server)) && isSuperseded(run, server, run.server(server)?.term ?? NaN),
  knowsItIsDeposed: ({ server }, { run }) =>
    run.server(server)?.state === 'up' && !run.server(server)?.isInOffice && findDeparture(run, server) > 0,

  stepsDownForTerm: ({ server, term, sender }, evidence) =>
    isInOrder(server, evidence) && steppedDownFor(evidence.run, server, sender, term),
  stepsDown: ({ server }, evidence) =>
    isInOrder(server, evidence) && stateOnDeparture(evidence.run, server) === 'up',
  crashes: ({ server }, evidence) =>
    isInOrder(server, evidence) && stateOnDeparture(evidence.run, server) === 'down',
  isPaused: ({ server }, { run }) => run.server(server)?.state === 'paused',
  hasHadNoLeader: ({ ms }, { run }) => !hasEnded(run) && isOutage(run, run.past.length, run.now, ms),
  hadNoLeader({ ms }, { run, before }) {
    const { past } = run
    const leader = leaderIn(run.present)
    if (leader === undefined) return false
    // The outage is the one that the election ended or, if the leader remains, the one that its pause caused.
    const end = before.some(({ id }) => id === 'remainsLeader')
      ? past.findLastIndex((moment) => !leads(moment, leader.id, leader.term)) + 1
      : findElection(run, leader.id)
    return isOutage(run, end, past[end]?.at ?? NaN, ms)
  },

  noDifference: (_, { run, other }) =>
    dequal(listChanges(run, 0, run.now), listChanges(other, 0, run.now)) && lookTheSame(run, other),
  committed: ({ count }, { run }) => run.present.committed === count,
  onlyCommitted: ({ count }, { run, other }) =>
    run.present.committed === count && count < other.present.committed,
  isInTerm: ({ server, term }, { run }) => run.server(server)?.term === term,
  isStillInTerm: ({ server, term }, { run, other }) =>
    run.server(server)?.term === term && term < (other.server(server)?.term ?? NaN),
  hasState: ({ server, state }, { run }) => (run.server(server)?.state ?? 'missing') === state,
  hasEntries: ({ server, count }, { run }) => run.server(server)?.logLength === count,
  hasOnlyEntries: ({ server, count }, { run, other }) =>
    run.server(server)?.logLength === count && count < (other.server(server)?.logLength ?? NaN),
  logsDiffer: (_, { run, other }) => haveConflictingLogs(run, other),
  comesLater: ({ gap }, { run, other }) => onlyTimingDiffers(run, other) && followsBy(run, other, gap),
  comesEarlier: ({ gap }, { run, other }) => onlyTimingDiffers(run, other) && followsBy(other, run, gap),
  onlyTimingDiffers: (_, { run, other }) =>
    onlyTimingDiffers(run, other) && !differIn('links', run, other) && !haveConflictingVotes(run, other),
  onlyDetailsDiffer: ({ aspect }, { run, other }) =>
    haveSameOutcome(run, other) && differIn(aspect, run, other),
  lookTheSame: (_, { run, other }) => lookTheSame(run, other),
  noFurtherDifferences: (_, { run, other }) =>
    findComingEnd(run) === findComingEnd(other) && dequal(listElections(run), listElections(other)),

  serverDiffers: ({ server, fields }, { run, other }) =>
    fields.length > 0 && fields.every((field) => differIn(field, run, other, [server])),
  linkDiffers: ({ link: [a, b] }, { run, other }) =>
    isCut(run, a, b) !== isCut(other, a, b) || isCut(run, b, a) !== isCut(other, b, a),

  staysUnchanged: (_, { run, other }) => countChanges(run, other) === 0,
  hasNoChange: (_, { run, other }) => countChanges(run, other) === 0,
  shareSeed: (_, { run, other }) => run.world.seed === other.world.seed,
  changeCount: ({ count }, { run, other }) => countChanges(run, other) === count,
  startsWith: ({ settings }, { run, other }) => areOwnSettings(settings, run, other),
  keepsSettings: ({ settings }, { run, other }) => areOwnSettings(settings, run, other),
  whatIfSettings: ({ settings }, { run, other }) => areOwnSettings(settings, run, other),
  adds: (item, { run, other }) => countItem(run, item) > countItem(other, item),
  removes: (item, { run, other }) => countItem(run, item) < countItem(other, item),
  whatIfIntervention: (item, { run, other }) => countItem(run, item) > countItem(other, item),
}

export const hasEnded = ({ endsAt, now }: Replay): boolean => endsAt <= now

const findComingEnd = (run: Replay): number => (hasEnded(run) ? Infinity : run.endsAt)

// Leaders. An election or a departure is given as an index into the run's moments.

const isActing = (server: ServerState | undefined): boolean =>
  server?.isInOffice === true && server.state === 'up'

const leaderIn = (moment: Moment | undefined): ServerState | undefined =>
  moment?.servers.filter(isActing).sort((a, b) => b.term - a.term)[0]

const leads = (moment: Moment | undefined, server: number, term: number): boolean =>
  leaderIn(moment)?.id === server && leaderIn(moment)?.term === term

const isInOffice = (moment: Moment | undefined, server: number) =>
  moment?.servers[server - 1]?.isInOffice === true

const findElection = ({ past }: Replay, server: number): number =>
  past.findLastIndex((moment, i) => isInOffice(moment, server) && !isInOffice(past[i - 1], server))

const findDeparture = ({ past }: Replay, server: number): number =>
  past.findLastIndex((moment, i) => !isInOffice(moment, server) && isInOffice(past[i - 1], server))

const stateOnDeparture = (run: Replay, server: number) =>
  run.moments[findDeparture(run, server)]?.servers[server - 1]?.state

const isSuperseded = ({ past }: Replay, server: number, term: number): boolean =>
  past.map(leaderIn).some((leader) => leader !== undefined && leader.id !== server && leader.term > term)

/** Whether a server leads, and was elected in that term after the first change to the scenario. */
function isNewLeader(run: Replay, other: Replay, server: number, term: number): boolean {
  const election = run.moments[findElection(run, server)]
  const isElected = election?.servers[server - 1]?.term === term && election.at >= findFirstChange(run, other)
  return isElected && leads(run.present, server, term) && !isSuperseded(run, server, term)
}

const isDeparture = (claim: ComparisonClaim) =>
  claim.id === 'crashes' || claim.id === 'stepsDown' || claim.id === 'stepsDownForTerm'

/** Whether a leader has left, and only after any election that the caption has told. */
const isInOrder = (server: number, { run, before }: Evidence): boolean =>
  !run.server(server)?.isInOffice &&
  before.every(
    (claim) => claim.id !== 'becomesLeader' || findElection(run, claim.server) < findDeparture(run, server),
  )

const steppedDownFor = (run: Replay, server: number, sender: number, term: number): boolean =>
  run.moments[findDeparture(run, server)]?.received.some((message) =>
    dequal(message, { to: server, from: sender, term }),
  ) ?? false

/** Whether the moments before index `end` had no leader for exactly the last `ms` before the time `to`. */
function isOutage({ past }: Replay, end: number, to: number, ms: number): boolean {
  const start = past.slice(0, end).findLastIndex((moment) => leaderIn(moment) !== undefined) + 1
  return start < end && Math.abs(to - (past[start]?.at ?? NaN) - ms * 1000) <= 500
}

/** Lists the elections that are still to come. */
const listElections = ({ moments, now }: Replay) =>
  moments.flatMap(({ at, servers }, i) =>
    servers.flatMap(({ id }) =>
      at > now && isInOffice(moments[i], id) && !isInOffice(moments[i - 1], id) ? [[at, id]] : [],
    ),
  )

// Outcomes: the leaders, terms, log lengths and statuses of the servers, and the number of committed entries.

const listChanges = ({ moments }: Replay, from: number, to: number) =>
  moments
    .filter(({ at }) => from <= at && at <= to)
    .map(({ at, servers, committed }) => ({ at, servers, committed }))

/** Returns the time from which the outcomes have differed, or `Infinity`. */
function findDivergence(run: Replay, other: Replay): number {
  const [these, those] = [listChanges(run, 0, run.now), listChanges(other, 0, run.now)]
  const sameCount = these.findIndex((change, i) => !dequal(change, those[i]))
  const index = sameCount === -1 ? these.length : sameCount
  return Math.min(these[index]?.at ?? Infinity, those[index]?.at ?? Infinity)
}

const haveSameOutcome = (run: Replay, other: Replay): boolean =>
  dequal(run.present.servers, other.present.servers) &&
  run.present.committed === other.present.committed &&
  hasEnded(run) === hasEnded(other) &&
  !haveConflictingLogs(run, other)

function haveConflictingLogs(run: Replay, other: Replay): boolean {
  const listEntries = (host: Host | undefined) =>
    host ? entriesBetween(host.server.log, firstIndex(host.server.log), lastIndex(host.server.log)) : []
  return run.world.hosts.some((host, i) => {
    const others = new Map(listEntries(other.world.hosts[i]).map((entry) => [entry.index, entry]))
    return listEntries(host).some(({ index, term, command }) => {
      const rival = others.get(index)
      return rival !== undefined && !dequal([term, command], [rival.term, rival.command])
    })
  })
}

/** The most by which a run can be behind, in µs. */
export const MAX_DELAY = 50_000

interface Measure {
  readonly read: (moment: Moment) => number
  /** Whether a value counts as reached by any higher one, because entries can come in batches. */
  readonly isCount: boolean
}

const listMeasures = ({ present }: Replay): Measure[] => [
  { read: ({ committed }) => committed, isCount: true },
  ...present.servers.flatMap((_, i): Measure[] => [
    { read: ({ servers }) => (isActing(servers[i]) ? (servers[i]?.term ?? NaN) : -1), isCount: false },
    { read: ({ servers }) => servers[i]?.term ?? NaN, isCount: false },
    { read: ({ servers }) => servers[i]?.logLength ?? NaN, isCount: true },
  ]),
]

/** Returns how long after `ahead` took its present value `behind` is going to take it, or `Infinity` if it is not. */
function measureDelay(behind: Replay, ahead: Replay, { read, isCount }: Measure): number {
  const { past } = ahead
  const [wanted, present] = [read(ahead.present), read(behind.present)]
  const since = past[past.findLastIndex((moment) => read(moment) !== wanted) + 1]?.at ?? NaN
  const isReached = (value: number) => (isCount && present < wanted ? value >= wanted : value === wanted)
  return (
    (behind.moments.find((moment) => moment.at > behind.now && isReached(read(moment)))?.at ?? Infinity) -
    since
  )
}

const listDifferingMeasures = (run: Replay, other: Replay): Measure[] =>
  listMeasures(run).filter(({ read }) => read(run.present) !== read(other.present))

const followsBy = (behind: Replay, ahead: Replay, gap: number): boolean =>
  listDifferingMeasures(behind, ahead).some((measure) => measureDelay(behind, ahead, measure) === gap)

/** Whether one run soon makes up for every difference in the outcome. */
const onlyTimingDiffers = (run: Replay, other: Replay): boolean =>
  dequal(
    ...([run, other].map(({ present }) => present.servers.map(({ state }) => state)) as [unknown, unknown]),
  ) &&
  ![run, other].some(hasEnded) &&
  !haveConflictingLogs(run, other) &&
  listDifferingMeasures(run, other).every(
    (measure) => Math.min(measureDelay(run, other, measure), measureDelay(other, run, measure)) <= MAX_DELAY,
  )

function haveConflictingVotes(run: Replay, other: Replay): boolean {
  const votes = [run, other]
    .flatMap(({ world }) => world.hosts.map(({ server }) => server))
    .filter(({ votedFor }) => votedFor !== null)
  return votes.some((a) =>
    votes.some((b) => a.id === b.id && a.currentTerm === b.currentTerm && a.votedFor !== b.votedFor),
  )
}

// Details

const isCut = ({ world }: Replay, from: number, to: number): boolean =>
  world.hostOf(from as never) !== undefined &&
  world.hostOf(to as never) !== undefined &&
  world.network.isCut(from as NodeId, to as NodeId)

const listLinks = ({ hosts }: World) =>
  hosts.flatMap(({ id: from }) => hosts.map(({ id: to }) => [from, to] as const))

/** Reads each aspect from a host, or from the whole cluster. A crashed server has only its disk. */
const ASPECTS: Record<Aspect, (host: Host, world: World) => unknown> = {
  presence: () => true,
  state: ({ up, paused }) => [up, up && paused],
  role: ({ server }) => server.role,
  term: ({ server }) => server.currentTerm,
  vote: ({ server }) => server.votedFor,
  commitIndex: ({ up, server }) => (up ? server.commitIndex : (server.snapshot?.lastIncludedIndex ?? 0)),
  lastApplied: ({ server }) => server.lastApplied,
  timer: ({ up, paused, server, clock }) =>
    up && !paused && server.electionDue < Infinity && [server.electionDue, clock],
  clock: ({ clock }) => clock.rate,
  disk: ({ writing }) => writing.latency,
  stall: ({ writing }) => writing.stall?.until,
  cache: ({ writing, disk }) => writing.cache && disk.log.length,
  site: ({ id }, { network }) => network.topology.sites.find(({ servers }) => servers.includes(id))?.name,
  members: ({ server }) => server.configurations.at(-1)?.configuration,
  snapshot: ({ server }) =>
    server.snapshot && [server.snapshot.lastIncludedIndex, server.log.lastCompactedIndex],
  peers: ({ server }) =>
    server.role === 'follower'
      ? []
      : server.peers.map((peer) => [peer.id, peer.nextIndex, peer.matchIndex, peer.vote]),
  links: (_, world) => listLinks(world).filter((link) => world.network.isCut(...link)),
  network: (_, world) => [
    listLinks(world).map((link) => world.network.settingsOf(...link)),
    world.network.topology.latencies,
    world.network.topology.clients,
  ],
  messages: (_, { network }) =>
    network.inFlight
      .all()
      .map(({ sentAt, endsAt, lossReason, message }) =>
        JSON.stringify([sentAt, endsAt, lossReason === null, { ...message, rpcId: 0 }]),
      )
      .sort(),
}

function differIn(
  aspect: Aspect,
  run: Replay,
  other: Replay,
  ids: readonly number[] = run.world.ids(),
): boolean {
  const read = ({ world }: Replay, id: number) => {
    const host = world.hosts[id - 1]
    return host && ASPECTS[aspect](host, world)
  }
  return ids.some((id) => !dequal(read(run, id), read(other, id)))
}

const lookTheSame = (run: Replay, other: Replay): boolean =>
  haveSameOutcome(run, other) &&
  (Object.keys(ASPECTS) as Aspect[]).every((aspect) => aspect === 'timer' || !differIn(aspect, run, other))

// Scenarios

const countItem = ({ setup }: Replay, { at, act }: ScriptItem): number =>
  setup.script.filter((item) => item.at === at && dequal(item.act, act)).length

/** Lists the interventions that one run has more often than the other, once for each extra copy. */
const listExtraItems = (run: Replay, other: Replay): ScriptItem[] =>
  run.setup.script.filter(
    (item, i, script) =>
      script.slice(0, i + 1).filter(({ at, act }) => at === item.at && dequal(act, item.act)).length >
      countItem(other, item),
  )

const startAlike = ({ setup: a }: Replay, { setup: b }: Replay): boolean =>
  dequal([a.seed, a.servers, a.settings, a.initial], [b.seed, b.servers, b.settings, b.initial])

const countChanges = (run: Replay, other: Replay): number =>
  Number(!startAlike(run, other)) + listExtraItems(run, other).length + listExtraItems(other, run).length

const findFirstChange = (run: Replay, other: Replay): number =>
  startAlike(run, other)
    ? Math.min(...[...listExtraItems(run, other), ...listExtraItems(other, run)].map(({ at }) => at))
    : 0

/** Whether these are exactly the initial settings in which a run differs from the other. */
const areOwnSettings = (
  settings: Partial<Settings>,
  { setup: own }: Replay,
  { setup: other }: Replay,
): boolean =>
  (Object.keys(own.settings) as (keyof Settings)[]).every(
    (key) => settings[key] === (own.settings[key] === other.settings[key] ? undefined : own.settings[key]),
  )
