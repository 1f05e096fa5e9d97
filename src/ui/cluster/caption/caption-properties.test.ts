// Checks caption text against the simulator's raw state. The oracles read only the text and the world, and
// share no code with the cluster queries or with fact annotation.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { SafetyCheckedSimulationHistory } from '#analysis/queries/safety.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { isServer, logIndex, type ServerId } from '#core/base/ids.ts'
import { RandomPurpose, randomUint32 } from '#core/base/random.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { crashFuzzPlans, safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { type Log, lastTerm, termAt } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Fact } from '#core/simulation/facts.ts'
import { SimulationHistory } from '#core/simulation/history.ts'
import type { Host } from '#core/simulation/host.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/settings.ts'
import type { World } from '#core/simulation/world.ts'
import type { RunRecordsDelta } from '#engine/protocol/protocol.ts'
import { buildFrame } from '#engine/worker/frame.ts'
import { buildEventCaptionText, findCaptionFact } from './describe-caption.ts'

const LONG = byTestSize({ quick: false, long: true })
const SAMPLE_COUNT = LONG ? 100_000 : 5_000

interface OracleContext {
  readonly world: World
  readonly fact: Fact
  /** The server that the fact is about. */
  readonly self: Host
  readonly host: (id: number) => Host
  /** The term of each entry that any server has committed, by index. */
  readonly committed: ReadonlyMap<number, number>
  /** The servers for which a message entered the network in the last event. */
  readonly sentTo: readonly number[]
}

/** A pattern that matches a claim, and a predicate that verifies it using the captured numbers. */
type Oracle = readonly [RegExp, (context: OracleContext, a: number, b: number) => boolean]

const isRunning = ({ up, paused }: Host) => up && !paused
const isCurrentLeader = ({ world }: OracleContext, candidate: Host) =>
  isRunning(candidate) &&
  candidate.server.role === 'leader' &&
  !world.hosts.some(
    (other) =>
      isRunning(other) &&
      other.server.role === 'leader' &&
      other.server.currentTerm > candidate.server.currentTerm,
  )
const reaches = ({ world }: OracleContext, a: Host, b: Host) =>
  isRunning(a) && isRunning(b) && (a === b || !world.network.isCut(a.id, b.id))
const termIn = ({ committed }: OracleContext, log: Log, index: number) =>
  index > log.length ? -1 : index < log.base ? (committed.get(index) ?? 0) : termAt(log, logIndex(index))
const agree = (m: OracleContext, a: Host, b: Host, index: number) =>
  termIn(m, a.server.log, index) === termIn(m, b.server.log, index)

function majority(m: OracleContext, { server }: Host, counts: (host: Host) => boolean): boolean {
  const { voters, next } = currentConfiguration(server)
  return [voters, next ?? voters].every((set) => 2 * set.map(m.host).filter(counts).length > set.length)
}

const entryOf = ({ fact }: OracleContext) => fact as Extract<Fact, { kind: 'CommandAppended' }>
const hasEntry = (m: OracleContext, log: Log) => termIn(m, log, entryOf(m).index) === entryOf(m).term
const isCommitted = (m: OracleContext) => m.committed.get(entryOf(m).index) === entryOf(m).term
const wouldVote = ({ server: { log: mine } }: Host, { server: { log: theirs } }: Host) =>
  lastTerm(theirs) > lastTerm(mine) || (lastTerm(theirs) === lastTerm(mine) && theirs.length >= mine.length)
const countsLost = (m: OracleContext, leader: Host, follower: number) =>
  leader.server.role === 'leader' &&
  leader.server.peers.some(
    ({ id, matchIndex }) => id === follower && !agree(m, leader, m.host(id), matchIndex),
  )

const hostsInSite = ({ world, fact, host }: OracleContext) =>
  world.network.topology.sites.flatMap(({ name, servers }) =>
    'site' in fact && fact.site === name ? servers.map(host) : [],
  )

const CAPTION_ORACLES: readonly Oracle[] = [
  [/is now the leader|It is the leader|remains the leader/, (m) => isCurrentLeader(m, m.self)],
  [/S(\d) is already the leader/, (m, a) => isCurrentLeader(m, m.host(a))],
  [/steps down|It is not the leader/, (m) => m.self.server.role !== 'leader'],
  [/knows of no leader/, (m) => m.self.server.leaderId === null],
  [/starts an(?:other)? election/, (m) => isRunning(m.self) && m.self.server.role === 'candidate'],
  [/asks whether it could win/, (m) => isRunning(m.self) && m.self.server.role === 'pre-candidate'],
  [
    /abandons its election|has restarted as a follower/,
    (m) => isRunning(m.self) && m.self.server.role === 'follower',
  ],
  [/votes for S(\d)/, (m, a) => m.self.server.votedFor === a],
  [/already voted for S(\d)/, (m, a) => m.self.server.votedFor === a],
  [/has entries that S(\d) lacks/, (m, a) => !agree(m, m.self, m.host(a), m.self.server.log.length)],
  [/^S\d has crashed/, (m) => !m.self.up],
  [/^(?:East|West|North) is down/, (m) => hostsInSite(m).every(({ up }) => !up)],
  [/is back up/, (m) => hostsInSite(m).every(({ up }) => up)],
  [/^S\d is now in/, (m) => hostsInSite(m).includes(m.self)],
  [
    /to and from other sites are lost/,
    (m) =>
      hostsInSite(m).every((a) =>
        m.world.hosts.every((b) => hostsInSite(m).includes(b) || !(reaches(m, a, b) || reaches(m, b, a))),
      ),
  ],
  [/^S\d is paused/, (m) => m.self.paused],
  [/is running again/, (m) => isRunning(m.self)],
  [/Its log is empty/, (m) => m.self.server.log.length === 0],
  [/still has its log/, (m) => m.self.server.log.length > 0],
  [
    /is not a member yet/,
    (m) => m.world.hosts.every(({ server }) => !currentConfiguration(server).voters.includes(m.self.id)),
  ],
  [/It is no longer a member/, (m) => !currentConfiguration(m.self.server).voters.includes(m.self.id)],
  [/needs two majorities/, (m) => currentConfiguration(m.self.server).next !== null],
  [/now has 3 members/, (m) => currentConfiguration(m.self.server).voters.length === 3],
  [/now has 3 voters/, (m) => currentConfiguration(m.self.server).voters.length === 3],
  [
    /counts S(\d) as a learner/,
    (m, a) => currentConfiguration(m.self.server).learners?.includes(m.host(a).id) === true,
  ],
  [/All servers can reach/, (m) => m.world.hosts.every((a) => m.world.hosts.every((b) => reaches(m, a, b)))],
  [/network is partitioned/, (m) => m.world.hosts.some((a) => !reaches(m, a, m.host(1)))],
  [/cannot reach the other/, (m) => m.world.hosts.every((a) => a === m.self || !reaches(m, m.self, a))],
  [/from S(\d) no longer reach S(\d)/, (m, a, b) => m.world.network.isCut(m.host(a).id, m.host(b).id)],
  [/from S(\d) can reach S(\d)/, (m, a, b) => reaches(m, m.host(a), m.host(b))],
  [
    /can still be lost/,
    (m) =>
      !isCommitted(m) &&
      m.world.hosts.some(
        (rival) => !hasEntry(m, rival.server.log) && majority(m, rival, (voter) => wouldVote(voter, rival)),
      ),
  ],
  [/It is not committed yet/, (m) => !isCommitted(m)],
  [/It is now committed/, isCommitted],
  [/It is now stored on a majority/, (m) => majority(m, m.self, ({ disk }) => hasEntry(m, disk.log))],
  [/The entry is waiting to be written/, (m) => !hasEntry(m, m.self.disk.log)],
  [
    /another leader was elected after/,
    (m) =>
      !isCurrentLeader(m, m.self) ||
      m.world.hosts.some(({ server }) => lastTerm(server.log) > entryOf(m).term),
  ],
  [/[Ee]ntr\w+ (?:\d+–)?(\d+) (?:is|are) committed/, (m, index) => m.committed.has(index)],
  [
    /never be lost/,
    (m) =>
      m.world.hosts.every(
        ({ diskFailureCount, writing }) => diskFailureCount === 0 && writing.cache === null,
      ),
  ],
  [/has stalled/, (m) => m.self.writing.stall !== null],
  [/disk has recovered/, (m) => m.self.writing.stall === null],
  [/It retains entr\w+ (\d+)/, (m, first) => m.self.server.log.base === first - 1],
  [/so it must wait/, (m) => !m.committed.has(entryOf(m).index)],
  [
    /A majority has entry (\d+)/,
    (m, index) => majority(m, m.self, (candidate) => agree(m, candidate, m.self, index)),
  ],
  [
    /No running server knows/,
    (m) => m.world.hosts.filter(isRunning).every(({ server }) => server.commitIndex < entryOf(m).index),
  ],
  [/does not know that yet/, (m) => m.self.server.commitIndex < entryOf(m).index],
  [
    /does not know what is committed/,
    (m) => termIn(m, m.self.server.log, m.self.server.commitIndex) < m.self.server.currentTerm,
  ],
  [/S(\d) still counts entries that S(\d) lost/, (m, a, b) => countsLost(m, m.host(a), b)],
  [
    /is missing earlier entries/,
    (m) => m.world.hosts.some(({ server }) => server.log.length > m.self.server.log.length),
  ],
  [/log differs from S(\d)/, (m, a) => !agree(m, m.self, m.host(a), m.self.server.log.length)],
  [/now has the state up to entry (\d+)/, (m, index) => m.self.server.lastApplied >= index],
  [/New commands must wait/, (m) => m.self.server.transfer !== null],
]

const isHeld = ({ self }: OracleContext, to: number) =>
  self.writing.heldMessages.some(({ message }) => message.to === to)

/** Oracles for event list rows, which describe the state just after their event. */
const EVENT_ORACLES: readonly Oracle[] = [
  [/sent (?:new )?(?:entr\S+ \S+|heartbeats) to S(\d)/, (m, to) => m.sentTo.includes(to)],
  [/(?:asked|sent|told) S(\d) /, (m, to) => m.sentTo.includes(to)],
  [
    /^S\d (?:voted for|repeated its vote for|refused|rejected) S(\d)(?!.*waiting)/,
    (m, to) => m.sentTo.includes(to),
  ],
  [/queued .*?for S(\d)/, isHeld],
  [
    /The reply is waiting|requests are waiting/,
    (m) => m.sentTo.length === 0 && m.self.writing.heldMessages.length > 0,
  ],
  [/knows that S(\d) has all entries up to (\d+)/, (m, a, index) => agree(m, m.self, m.host(a), index)],
  [/ignored S(\d).* still counts/, (m, a) => countsLost(m, m.self, a)],
  [/through readIndex (\d+)/, (m, index) => m.self.server.lastApplied >= index && m.committed.size >= index],
  [/sent readIndex (\d+)/, (m, index) => m.committed.size >= index],
  [/The readIndex is (\d+), but/, (m, index) => m.self.server.lastApplied < index],
  [/cannot commit entry (\d+)/, (m, index) => !m.committed.has(index)],
  [/[Ee]ntr\w+ (?:\d+–)?(\d+) (?:is|are) committed/, (m, index) => m.committed.has(index)],
  [/disk now holds a log of (\d+)/, (m, length) => m.self.disk.log.length === length],
  [/a log of (\d+) \w+ stay on disk/, (m, length) => m.self.disk.log.length === length],
]

const diskFaultPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    moves: plan.moves.map((move) => (move.kind === 'Crash' ? { ...move, kind: 'RestartWithout' } : move)),
  }),
)
const lostTailPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    settings: { ...plan.settings, replyBeforeFsync: true },
    moves: plan.moves.map((move) => (move.kind === 'Pause' ? { ...move, kind: 'RestartWithoutTail' } : move)),
  }),
)
const learnerAndReadPlans = safeFuzzPlans.map(
  (plan): FuzzPlan => ({
    ...plan,
    servers: 3,
    settings: { ...DEFAULT_SETTINGS, followerReads: 'readIndex', clientRate: 40, maxEntries: 1 },
    moves: plan.moves.slice(0, 30).map((move, i) => (i % 8 === 0 ? { ...move, kind: 'AddLearner' } : move)),
  }),
)
const plans = fc.oneof(safeFuzzPlans, diskFaultPlans, lostTailPlans, crashFuzzPlans, learnerAndReadPlans)

test('captions match the displayed state, and event rows match the state after their event', () => {
  const falseClaims = new Map<RegExp, string>()
  const exercised = new Set<RegExp>()
  let samples = 0
  for (let seed = 1; samples < SAMPLE_COUNT; seed++) {
    const [plan] = fc.sample(plans, { seed, numRuns: 1 })
    const trial = runFuzzPlan(plan as FuzzPlan, { mayBreak: true })
    const history: SafetyCheckedSimulationHistory = new SimulationHistory(
      trial.setup,
      (world) => new RunChecker(world),
    )
    const committed = new Map<number, number>()
    let shown: FactRecord | null = null
    for (let events = 1; events <= trial.world.events; events++) {
      if (history.seek(events) < events || history.end !== null) break
      // The oracles assume that an index has one committed entry.
      if (history.notes.some(({ kind }) => kind === 'LeaderCompleteness')) break
      const { world, recording, lastEvent } = history
      for (const { server } of world.hosts)
        for (let index = committed.size + 1; index <= server.commitIndex; index++)
          committed.set(index, termAt(server.log, logIndex(index)))
      const random = (n: number) => randomUint32(seed, RandomPurpose.ClientChoice, events, n)
      if (random(0) % 6 !== 0) continue
      const { facts, messages } = recording
      const sentTo = messages
        .slice(countLeadingMatches(messages, ({ event }) => event < world.event))
        .map(({ to }) => to)
        .filter(isServer)
      const host = (id: number) => world.hostOf(id as ServerId) as Host
      const check = (oracles: readonly Oracle[], text: string, fact: Fact) => {
        const context = {
          world,
          fact,
          host,
          committed,
          sentTo,
          self: host('server' in fact ? fact.server : 1),
        }
        for (const [pattern, isTrue] of oracles) {
          const match = pattern.exec(text)
          if (match === null) continue
          exercised.add(pattern)
          if (!isTrue(context, Number(match[1]), Number(match[2])))
            falseClaims.set(pattern, `seed ${seed}, event ${events}: ${pattern} in "${text}"`)
        }
      }
      for (const fact of lastEvent?.facts ?? [])
        check(EVENT_ORACLES, formatEventSentenceAsText(describeFact(fact)), fact)
      const latest = findCaptionFact({ facts, factsUpTo: () => facts.length }, events)
      if (latest === null) continue
      // During playback, a caption stays on screen although newer events have happened.
      if (shown === null || random(1) % 5 === 0) shown = latest
      const frame = buildFrame(
        history,
        0,
        world.now,
        true,
        { first: 'head', columns: 1 },
        {} as RunRecordsDelta,
      )
      for (const record of new Set([latest, shown])) {
        const { headline, detail } = buildEventCaptionText(record, frame)
        if (!headline.startsWith('Earlier:')) check(CAPTION_ORACLES, `${headline} ${detail}`, record.fact)
      }
      samples++
    }
  }
  expect([...falseClaims.values()]).toEqual([])
  // Rewording a sentence must not silently turn its oracle off. Rare sentences need the long run.
  const unused = [...CAPTION_ORACLES, ...EVENT_ORACLES]
    .map(([pattern]) => pattern)
    .filter((pattern) => !exercised.has(pattern))
  expect(unused.length, unused.join(' ')).toBeLessThanOrEqual(LONG ? 0 : 12)
}, 600_000)
