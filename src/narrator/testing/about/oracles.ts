// Checks each sentence about a subject against the recorded states and messages of a run, against copies in which a
// message is delivered, and against random futures.

import { greatest, group } from 'd3-array'
import { dequal } from 'dequal'
import type { AboutClaimId } from '#content/narration/facts/about-claims.ts'
import type { ClaimValues } from '#content/narration/facts/claim.ts'
import { millis } from '#core/base/ids.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import { simulationTimeToHostClock } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { MessageLossReason } from '#core/simulation/model/facts.ts'
import { listCommittedLogs, searchFutures } from './futures.ts'
import { RecordedRun, type SentMessage, type ServerState, type State } from './recorded-run.ts'

type Values = Required<ClaimValues>
type Request = Partial<
  Record<'term' | 'lastLogTerm' | 'lastLogIndex' | 'prevLogIndex' | 'prevLogTerm', number>
>
type Reply = Partial<Record<'success' | 'voteGranted' | 'result', unknown>>
type Oracle = (values: Values, run: Evidence) => boolean | undefined

const futures = new WeakMap<RecordedRun, Map<string, LogEntry[][]>>()

/** A run at the state in which an answer is given. */
export class Evidence {
  readonly run: RecordedRun
  readonly count: number
  readonly subject: WhySubject
  readonly state: State
  readonly servers: readonly ServerState[]

  constructor(
    run: RecordedRun,
    eventCount: number,
    subject: WhySubject,
    state = run.states[eventCount] as State,
  ) {
    this.run = run
    this.count = eventCount
    this.subject = subject
    this.state = state
    this.servers = this.state.servers
  }

  get = (id: number) => this.servers[id - 1] as ServerState
  all = (ids: readonly number[], test: (server: ServerState) => unknown) =>
    ids.length > 0 && ids.map(this.get).every(test)
  ids = (test: (server: ServerState) => unknown) => this.servers.filter(test).map(({ id }) => id)
  holders = (values: Values) => this.ids((server) => has(server, values))
  isCommitted = (values: Values) => this.state.committed[values.contents.first - 1]?.term === values.term
  isCut = (from: number, to: number) => this.state.world.network.isCut(from as never, to as never)
  leaders = () => this.servers.filter(({ role, state }) => role === 'leader' && state !== 'down')
  entry = (values: Values) =>
    this.run.states.flatMap(
      ({ servers }) => servers.find((server) => has(server, values))?.log[values.contents.first - 1] ?? [],
    )[0]

  reaches = (a: number, b: number) =>
    [a, b].every((id) => this.get(id).state === 'up') &&
    (a === b ||
      (
        [
          [a, b],
          [b, a],
        ] as const
      ).every(
        ([from, to]) =>
          !this.isCut(from, to) &&
          this.state.world.network.effectiveSettings(from as never, to as never, this.state.world.settings)
            .loss < 1e6,
      ))

  /** The messages that have been sent so far on a link. */
  sent = (from: number, to: number, kind?: RegExp) =>
    this.run.messages.filter(
      ({ flight: { message, sentIn } }) =>
        sentIn < this.count &&
        message.from === from &&
        message.to === to &&
        (kind?.test(message.kind) ?? true),
    )
  isUnderWay = ({ endedIn }: SentMessage) => endedIn >= this.count
  wasLost = (sent: SentMessage | undefined, reasons: RegExp) =>
    !!sent && !this.isUnderWay(sent) && reasons.test(sent.lossReason ?? '')

  /** The message that is the subject. */
  get sentSubject(): SentMessage | undefined {
    const { subject } = this
    if (subject.kind !== 'message') return undefined
    const { from, to, n, copy } = subject.message
    return this.run.messages.find(
      ({ flight: { id, sentIn } }) =>
        id.n === n && id.from === from && id.to === to && id.copy === copy && sentIn < this.count,
    )
  }

  /** The subject as the network has it now, with what will become of it. */
  get flight() {
    return this.state.world.network.inFlight
      .all()
      .find(({ serial }) => serial === this.sentSubject?.flight.serial)
  }

  /** Says how the subject ends if nobody intervenes: `null` if it is handled, and `undefined` if it still waits. */
  ending() {
    const { world } = this.run.fork(this.state)
    const { flight = this.sentSubject?.flight as InFlightMessage } = this
    const endings: (MessageLossReason | null)[] = []
    world.observer = { ended: ({ serial }, why) => serial === flight.serial && endings.push(why) }
    // A held message is never due.
    const until = Math.min(flight.endsAt, world.now + millis(2000))
    while (endings.length === 0 && world.nextAt() <= until && world.advance());
    return endings[0]
  }

  get message() {
    return this.sentSubject?.flight.message as Message & Request & Record<string, never>
  }

  deliver = () => {
    const { flight } = this.sentSubject as SentMessage
    const { after, reply } = this.run.deliver(this.state, flight)
    return { before: this.get(flight.message.to), after, reply: reply as Reply | undefined }
  }

  /** Lists a server's changes so far, latest first, each with the message that it had just received, if any. */
  changes(id: number) {
    const receivedByEvent = group(
      this.run.messages.filter(({ lossReason, flight }) => lossReason === null && flight.message.to === id),
      ({ endedIn }) => endedIn,
    )
    return this.run.states
      .slice(1, this.count + 1)
      .flatMap(({ servers }, event) => {
        const [before, after] = [this.run.states[event]?.servers[id - 1], servers[id - 1]]
        const received = receivedByEvent.get(event) ?? []
        return before && after
          ? {
              event,
              before,
              after,
              messages: received.map(
                ({ flight }) => flight.message as Message & Request & Record<string, never>,
              ),
            }
          : []
      })
      .reverse()
  }

  /** A server's latest change of role or term, or its latest restart. */
  lastChange = (id: number) =>
    this.changes(id).find(
      ({ before, after }) =>
        before.role !== after.role ||
        before.term !== after.term ||
        (before.state === 'down') !== (after.state === 'down'),
    )

  lastRoleChange = (id: number) =>
    this.changes(id).find(({ before, after }) => before.role !== after.role || before.state === 'down')

  /** Whether a server has handled a request of some kind from another, for which `test` holds. */
  hasHandled = (
    id: number,
    from: number,
    kind: string,
    test: (request: Request, before: ServerState, after: ServerState) => unknown,
  ) =>
    this.changes(id).some(({ messages, before, after }) =>
      messages.some(
        (message) => message.from === from && message.kind === kind && test(message, before, after),
      ),
    )

  /** The terms that random futures commit at an entry's index. They are played once for each entry and kind of fate. */
  futureTerms(values: Values, fate: string): (number | undefined)[] {
    const cache = futures.get(this.run) ?? new Map<string, LogEntry[][]>()
    const key = `${values.contents.first} ${values.term} ${fate}`
    const outsiders = this.ids((server) => has(server, values) === (fate === 'doomed'))
    const logs = cache.get(key) ?? listCommittedLogs(this.run, this.state, outsiders)
    futures.set(this.run, cache.set(key, logs))
    return logs.map((log) => log[values.contents.first - 1]?.term)
  }

  isSafe = (values: Values, fate: string) =>
    this.isSound() &&
    this.futureTerms(values, fate).every((term) => term === undefined || term === values.term)

  isSound = () =>
    this.state.world.hosts.every(
      (host) =>
        host.diskFailureCount + host.unsafeEditCount === 0 &&
        !host.hasLostLogTail &&
        !host.wasConfigurationForced,
    )

  operation = ({ client, serial }: Values) =>
    this.operations(client).find((operation) => operation.serial === serial)
  operations = (client: number, state = this.state) =>
    state.world.clients.flatMap(({ id, done, pending }) => (id === client ? [...done, ...pending] : []))
  /** The writes that a client has been told succeeded. */
  promises(client: number) {
    const all = this.run.states.slice(0, this.count + 1).flatMap((state) => this.operations(client, state))
    const done = all.filter(
      ({ command, result }) =>
        'key' in command && command.kind !== 'Get' && result && !/Expired|Mismatch/.test(result.kind),
    )
    return [...new Map(done.map((operation) => [operation.serial, operation])).values()]
  }
  commandHolders = (values: Pick<Values, 'client' | 'serial'>) =>
    this.ids(({ log }) => log.some((entry) => isOf(entry, values)))
  commitCount = (values: Pick<Values, 'client' | 'serial'>) =>
    this.state.committed.filter((entry) => isOf(entry, values)).length
}

function has({ log }: Pick<ServerState, 'log'>, { contents: { first, commands }, term }: Values): boolean {
  const entry = log[first - 1]
  return (
    entry !== undefined && entry.term === term && commands.every((command) => dequal(command, entry.command))
  )
}

/** Returns the states of the example that the answer offers, replayed from the start of the run. */
function replayExample(
  { run, state }: Evidence,
  { contents, term }: Values,
  kind: 'loss' | 'commit',
): State[] {
  const example = searchFutures(run, state, { index: contents.first, term })
  const future = kind === 'loss' ? example.loss?.future : example.commit
  if (!future) return []
  const script = [...run.setup.script.slice(0, state.world.interventionCount), ...future.script]
  return new RecordedRun({ ...run.setup, script }, future.until).states.slice(state.world.eventCount)
}

const isOf = (entry: LogEntry | undefined, { client, serial }: Pick<Values, 'client' | 'serial'>) =>
  entry?.request?.client === client && entry.request.serial === serial
const isOwnCommand = (log: ServerState['log'], term: number, { command }: Values) =>
  log.some((entry) => entry?.term === term && dequal(entry.command, command))
const knows = (server: ServerState, values: Values) =>
  server.state !== 'down' && server.commitIndex >= values.contents.first
const majority = ({ members }: ServerState) => Math.floor(members.voters.length / 2) + 1
const isQuorum = ({ members }: ServerState, ids: readonly number[]) =>
  [members.voters, members.next ?? members.voters].every(
    (set) => set.filter((id) => ids.includes(id)).length * 2 > set.length,
  )
const lastOf = ({ log }: ServerState) => [log.at(-1)?.term ?? 0, log.length] as const
const isAhead = (
  [term, length]: readonly [number, number],
  [otherTerm, otherLength]: readonly [number, number],
) => term > otherTerm || (term === otherTerm && length > otherLength)
const described = (request: Request) => [request.lastLogTerm ?? 0, request.lastLogIndex ?? 0] as const
const countedVotes = (server: ServerState) =>
  Number(server.durableTerm >= server.term) + server.peers.filter(({ vote }) => vote === 'granted').length
const hasKind =
  (kind: string): Oracle =>
  (v, r) =>
    r.entry(v)?.command.kind === kind
const hasConfiguration: Oracle = (v, r) => {
  const command = r.entry(v)?.command
  return (
    command?.kind === 'Configuration' &&
    dequal([command.configuration.voters, command.configuration.next], [v.voters, v.newVoters ?? null])
  )
}
const isBehindInTerm: Oracle = (v, r) =>
  r.get(v.server).term === v.oldTerm && v.oldTerm < v.term && r.servers.some(({ term }) => term === v.term)
const follows = (v: Values, r: Evidence) =>
  r.get(v.server).role === 'follower' && r.get(v.server).leaderId === v.leader
const stoodAfter =
  (test: (messages: readonly Message[]) => boolean): Oracle =>
  (v, r) => {
    const change = r.lastChange(v.server)
    return change?.after.role === 'candidate' && change.after.term === v.term && test(change.messages)
  }
const hasRefused =
  (test: (request: Request, before: ServerState, v: Values) => unknown): Oracle =>
  (v, r) =>
    r.hasHandled(v.server, v.candidate, 'RequestVote', (request, before) => test(request, before, v))
const hasRejected =
  (test: (request: Request, before: ServerState, v: Values) => unknown): Oracle =>
  (v, r) =>
    r.hasHandled(v.server, v.leader, 'AppendEntries', (request, before) => test(request, before, v))
const wasDeleted = (v: Values, r: Evidence) =>
  r.changes(v.server).find(({ before, after }) => has(before, v) && !has(after, v))
const findRivalRequests = (v: Values, r: Evidence) => {
  const change = r
    .changes(v.server)
    .find(({ before, after }) => before.term === v.term - 1 && after.term === v.term)
  const wasStanding = r
    .changes(v.other)
    .some(
      ({ event, after }) =>
        event < (change?.event ?? -1) && after.term === v.term && after.votedFor === v.other,
    )
  const requests = r
    .sent(v.other, v.server, /^RequestVote$/)
    .filter(
      ({ flight, endedIn }) =>
        'term' in flight.message && flight.message.term === v.term && endedIn <= (change?.event ?? -1),
    )
  return wasStanding && change?.after.votedFor === v.server ? requests : undefined
}
const NOT_DOWN = /Loss|Cut|Dropped/

export const ABOUT_ORACLES: Readonly<Record<AboutClaimId, Oracle>> = {
  repliesOnTheirWay: (v, r) => r.all(v.servers, ({ id }) => r.sent(id, v.server, /Reply/).some(r.isUnderWay)),
  repliesWereLost: (v, r) =>
    r.all(v.servers, ({ id }) =>
      [/Entries.*Reply/, /Vote.*Reply/].some((kind) =>
        r.wasLost(r.sent(id, v.server, kind).at(-1), NOT_DOWN),
      ),
    ),
  repliesAwaitDisk: (v, r) => r.all(v.servers, ({ held }) => held.some(({ to }) => to === v.server)),
  linksInAreCut: (v, r) => r.all(v.servers, ({ id }) => r.isCut(id, v.server)),
  linksOutAreCut: (v, r) => r.all(v.servers, ({ id }) => r.isCut(v.server, id)),
  messagesOnTheirWay: (v, r) => r.all(v.servers, ({ id }) => r.sent(v.server, id).some(r.isUnderWay)),
  messagesWereLost: (v, r) =>
    r.all(v.servers, ({ id }) =>
      r.wasLost(r.sent(v.server, id, /^(RequestVote|AppendEntries|InstallSnapshot)$/).at(-1), NOT_DOWN),
    ),
  messagesWereMissed: (v, r) =>
    r.all(v.servers, ({ id }) =>
      r.wasLost(r.sent(v.server, id, /^(RequestVote|AppendEntries|InstallSnapshot)$/).at(-1), /Server/),
    ),
  // Nothing that the sender has under way would raise its recipient's term or commitIndex, or lengthen its log.
  messagesNotSent: (v, r) =>
    r.all(v.servers, (server) =>
      r
        .sent(v.server, server.id, /^(RequestVote|AppendEntries)$/)
        .filter(r.isUnderWay)
        .every(({ flight: { message } }) => {
          const { term, commitIndex, log } = r.get(v.server)
          return (
            message.kind !== 'AppendEntries' ||
            message.term < term ||
            message.leaderCommit < commitIndex ||
            message.prevLogIndex + message.entries.length < log.length
          )
        }),
    ),
  areStoppedNow: (v, r) => r.all(v.servers, ({ state }) => state === v.state),

  fateIsCommitted: (v, r) => r.isCommitted(v) && r.isSafe(v, 'committed'),
  staysCommitted: (v, r) => ABOUT_ORACLES.fateIsCommitted(v, r),
  fateIsEverywhere: (v, r) =>
    r.servers.every(({ disk }) => has({ log: disk }, v)) && r.isSafe(v, 'everywhere'),
  fateIsOnMajority: (v, r) => {
    const stored = r.ids(({ disk, term }) => has({ log: disk }, v) && term === v.term)
    // A server that is catching up may have no configuration yet.
    const members = stored.filter((id) => r.get(id).members.voters.length > 0)
    return r.all(members, (server) => isQuorum(server, stored)) && r.isSafe(v, 'majority')
  },
  fateIsDoomed: (v, r) =>
    r.isSound() &&
    !r.isCommitted(v) &&
    r.state.committed.length > 0 &&
    !r.futureTerms(v, 'doomed').includes(v.term),
  fateIsRetried: (v, r) => {
    const request = r.entry(v)?.request
    return ABOUT_ORACLES.fateIsDoomed(v, r) && !!request && isOf(r.state.committed[v.index - 1], request)
  },
  fateIsOpen: (v, r) =>
    !r.servers.some((server) => has(server, v) && knows(server, v)) && (!r.isCommitted(v) || !r.isSound()),
  fateCanBeLost: (v, r) =>
    (replayExample(r, v, 'loss').at(-1)?.committed[v.contents.first - 1]?.term ?? v.term) !== v.term,
  fateWasCommitted: (v, r) =>
    r.run.states
      .slice(0, r.count + 1)
      .some(({ servers }) => servers.some((server) => has(server, v) && knows(server, v))),
  fateWasLost: (v, r) => ABOUT_ORACLES.fateWasCommitted(v, r) && r.holders(v).length === 0,
  fateIsMissingFromLeader: (v, r) =>
    ABOUT_ORACLES.fateWasCommitted(v, r) && ABOUT_ORACLES.latestLeaderLacks(v, r),
  confirmedByMajority: (v, r) =>
    r.isCommitted(v) &&
    r.all(v.servers, (server) => has(server, v)) &&
    r.servers.some((server) => isQuorum(server, v.servers)),
  confirmedWithLaterEntry: (v, r) =>
    ABOUT_ORACLES.confirmedByMajority(v, r) &&
    r.subject.kind === 'entry' &&
    r.subject.index < v.contents.first,
  indexIsTaken: (v, r) =>
    r.isCommitted(v) && r.subject.kind === 'entry' && r.subject.index === v.contents.first,
  followsConflict: (v, r) =>
    r.isCommitted(v) &&
    r.subject.kind === 'entry' &&
    r.subject.index > v.contents.first &&
    !has(r.get(r.subject.server), v),
  hasRivalEntry: (v, r) => dequal(r.holders(v), v.servers) && r.state.committed.length < v.contents.first,
  wasCommittedBy: (v, r) =>
    r
      .changes(v.leader)
      .some(
        ({ before, after }) =>
          before.role !== 'follower' && !knows(before, v) && knows(after, v) && has(after, v),
      ),
  couldWinWithoutEntry: (v, r) =>
    replayExample(r, v, 'loss').some(({ servers }) =>
      servers.some(
        (server) =>
          server.id === v.other && server.role === 'leader' && server.term > v.term && !has(server, v),
      ),
    ),
  canStillCommit: (v, r) =>
    !r.isCommitted(v) &&
    replayExample(r, v, 'commit').at(-1)?.committed[v.contents.first - 1]?.term === v.term,

  isStoredOnlyBy: (v, r) =>
    dequal(r.holders(v), v.servers) &&
    v.count < v.needed &&
    r.all(v.servers, (server) => majority(server) === v.needed && server.members.voters.length === v.total),
  isStoredBy: (v, r) => dequal(r.holders(v), v.servers),
  knowsFewerCopies: (v, r) => {
    const { peers, members } = r.get(v.leader)
    const isVoter = (id: number) => members.voters.includes(id as never)
    const counted =
      peers.filter(({ id, matchIndex }) => isVoter(id) && matchIndex >= v.contents.first).length +
      Number(isVoter(v.leader))
    return counted === v.count && r.holders(v).filter(isVoter).length === v.copyCount && v.count < v.copyCount
  },
  waitsForCount: (v, r) =>
    majority(r.get(v.leader)) === v.needed &&
    r.get(v.leader).term === v.term &&
    !r.servers.some((server) => has(server, v) && server.lastApplied >= v.contents.first),
  waitsForOwnTerm: (v, r) =>
    r.get(v.leader).role === 'leader' &&
    has(r.get(v.leader), v) &&
    r.get(v.leader).term === v.leaderTerm &&
    v.term < v.leaderTerm,
  waitsForLeader: (_, r) => r.leaders().every(({ state }) => state !== 'up'),
  absentVotersCount: (v, r) =>
    r.all(v.servers, ({ id, state }) => state === 'down' && r.get(v.leader).members.voters.includes(id)),
  latestLeaderLacks: (v, r) =>
    r.get(v.leader).role === 'leader' &&
    r.leaders().every(({ term }) => term <= r.get(v.leader).term) &&
    !has(r.get(v.leader), v),
  leaderWouldReplace: (v, r) => ABOUT_ORACLES.latestLeaderLacks(v, r) && v.term < r.get(v.leader).term,
  isUnawareOfCommit: (v, r) => r.isCommitted(v) && has(r.get(v.server), v) && !knows(r.get(v.server), v),
  forgotCommit: (v, r) =>
    r.changes(v.server).some(({ before, after }) => knows(before, v) && after.state === 'down'),
  leaderAwaitsOwnEntry: (v, r) =>
    r.get(v.leader).role === 'leader' && !knows(r.get(v.leader), v) && v.term < r.get(v.leader).term,
  learnsFromLeader: (v, r) =>
    r.get(v.leader).role === 'leader' &&
    knows(r.get(v.leader), v) &&
    r.get(v.leader).peers.some(({ id }) => id === v.server),
  othersAreUnaware: (v, r) => r.all(v.servers, (server) => has(server, v) && !knows(server, v)),
  commitNeededNoMore: (v, r) => r.isCommitted(v) && r.all(v.servers, (server) => !has(server, v)),
  keepsUntilConflict: (v, r) => has(r.get(v.server), v),
  heartbeatEndsEarlier: (v, r) => {
    const request = r.sent(v.leader, v.server, /^AppendEntries$/).at(-1)?.flight.message
    return request?.kind === 'AppendEntries' && request.entries.length === 0
  },

  entryIsNoOp: hasKind('NoOp'),
  entryIsConfiguration: hasConfiguration,
  entryIsJointConfiguration: hasConfiguration,
  entryOpensSession: hasKind('OpenSession'),
  entryIsRead: hasKind('Get'),
  entryIsRepeated: (v, r) => {
    const [own, twin] = [v.contents.first, v.index].map((index) => r.get(v.server).log[index - 1])
    return own !== twin && !!own?.request && isOf(twin, own.request) && v.hasSession === !!own.request.session
  },
  entryKeepsTerm: (v, r) =>
    has(r.get(v.server), v) && r.get(v.server).term === v.currentTerm && v.term < v.currentTerm,

  hasEntryNow: (v, r) => has(r.get(v.server), v),
  lacksEntryNow: (v, r) => !has(r.get(v.server), v),
  noLogHasIndex: (v, r) => r.servers.every(({ log }) => log.length < v.index),
  isInSnapshot: (v, r) => r.get(v.server).compacted === v.last,
  snapshotIsOlder: (v, r) =>
    r.get(v.server).snapshot?.lastIncludedIndex === v.last && r.get(v.server).lastApplied > v.last,
  snapshotWasSent: (v, r) =>
    r.hasHandled(
      v.server,
      v.leader,
      'InstallSnapshot',
      (_, before, after) => before.lastApplied < v.last && after.lastApplied === v.last,
    ),
  replacedEntry: (v, r) => {
    const { first } = v.contents
    const [present, earlier] = r
      .changes(v.server)
      .flatMap(({ before, after }) => [after.log[first - 1], before.log[first - 1]])
      .filter((entry) => entry !== undefined)
      .filter((entry, i, all) => entry.term !== all[i - 1]?.term)
    const isAt = (entry: LogEntry | undefined, values: Values) =>
      has({ log: Object.assign([], { [first - 1]: entry }) }, values)
    return isAt(present, { ...v, contents: v.entry, term: v.entryTerm }) && isAt(earlier, v)
  },
  deletedInConflict: (v, r) => {
    const change = wasDeleted(v, r)
    return (
      change?.messages.some(({ from }) => from === v.leader) &&
      change.after.log[v.contents.first - 1]?.term === v.leaderTerm
    )
  },
  deletedAfterConflict: (v, r) => {
    const change = wasDeleted(v, r)
    return (
      change?.messages.some(({ from }) => from === v.leader) &&
      v.index < v.contents.first &&
      change.after.log[v.index - 1]?.term !== change.before.log[v.index - 1]?.term
    )
  },
  lostUnwritten: (v, r) => {
    const change = wasDeleted(v, r)
    return change?.after.state === 'down' && !has({ log: change.before.disk }, v)
  },
  leaderGuessesMatch: (v, r) =>
    r
      .get(v.leader)
      .peers.some(
        ({ id, nextIndex, matchIndex }) =>
          id === v.server && nextIndex > v.contents.first && matchIndex === 0,
      ),
  rejectedForGap: hasRejected(({ prevLogIndex = 0 }, { log }) => prevLogIndex > log.length),
  rejectedForMismatch: hasRejected(
    ({ prevLogIndex, prevLogTerm }, { log }, v) =>
      prevLogIndex === v.index && log[v.index - 1]?.term !== prevLogTerm,
  ),
  rejectedOldLeader: hasRejected(({ term = 0 }, before) => term < before.term),
  nobodySendsEntries: (v, r) => ABOUT_ORACLES.waitsForLeader(v, r),

  leadsUnaware: (v, r) => r.get(v.server).role === 'leader' && ABOUT_ORACLES.lagsInTerm(v, r),
  lagsInTerm: (v, r) =>
    isBehindInTerm(v, r) &&
    !r
      .changes(v.server)
      .some(({ messages }) =>
        messages.some(
          (message) => message.kind !== 'PreVote' && 'term' in message && message.term === v.term,
        ),
      ),
  awaitsLaterTerm: (v, r) =>
    ABOUT_ORACLES.lagsInTerm(v, r) &&
    r
      .sent(v.other, v.server)
      .filter(r.isUnderWay)
      .some(({ flight: { message } }) => 'term' in message && message.term === v.term),
  isRemovedUnaware: (v, r) => {
    const change = r.state.committed.findLast(({ command }) => command.kind === 'Configuration')
    return (
      change?.command.kind === 'Configuration' &&
      !change.command.configuration.voters.includes(v.server as never) &&
      r.get(v.server).log[change.index - 1]?.term !== change.term &&
      !ABOUT_ORACLES.hasNoVote(v, r)
    )
  },
  disregardedTerm: (v, r) =>
    isBehindInTerm(v, r) &&
    r
      .changes(v.server)
      .some(({ messages }) =>
        messages.some((message) => message.kind === 'RequestVote' && message.term > v.oldTerm),
      ),
  campaignsUnaware: (v, r) =>
    r.get(v.server).role === 'candidate' &&
    r.get(v.leader).role === 'leader' &&
    r.all([v.server, v.leader], ({ term }) => term === v.term),
  knowsFewerVotes: (v, r) => {
    const voters = r.ids(({ id }) =>
      r.changes(id).some(({ after }) => after.term === v.term && after.votedFor === v.server),
    )
    return countedVotes(r.get(v.server)) === v.votes && voters.length === v.count && v.votes < v.count
  },
  matchIndexIsBehind: (v, r) => {
    const { peers, log } = r.get(v.leader)
    return r.all(v.servers, (server) =>
      peers.some(
        ({ id, matchIndex }) =>
          id === server.id && log[matchIndex] && server.log[matchIndex]?.term === log[matchIndex].term,
      ),
    )
  },
  nextIndexIsGuess: (v, r) => {
    const { peers, log } = r.get(v.leader)
    return r.all(v.servers, (server) =>
      peers.some(
        ({ id, nextIndex }) =>
          id === server.id && server.log[nextIndex - 2]?.term !== log[nextIndex - 2]?.term,
      ),
    )
  },
  cannotTellCut: (v, r) =>
    !isQuorum(
      r.get(v.server),
      r.ids(({ id }) => r.reaches(v.server, id)),
    ),
  acceptsAnyway: (v, r) => r.get(v.server).role === 'leader' && r.get(v.server).transfer === null,
  followsStoppedLeader: (v, r) => follows(v, r) && r.get(v.leader).state === v.state,
  followsCutLeader: (v, r) => follows(v, r) && r.isCut(v.leader, v.server),
  followsFormerLeader: (v, r) => follows(v, r) && r.get(v.leader).role !== 'leader',
  keepsTryingAbsent: (v, r) =>
    r.all(
      v.servers,
      ({ id }) => !r.reaches(v.server, id) && r.get(v.server).peers.some((peer) => peer.id === id),
    ) && !ABOUT_ORACLES.cannotTellCut(v, r),
  missedRivalRequest: (v, r) => {
    const requests = findRivalRequests(v, r)
    return !!requests?.length && requests.every(({ lossReason }) => lossReason !== null)
  },
  precededRivalRequest: (v, r) => findRivalRequests(v, r)?.every(({ lossReason }) => lossReason !== null),
  logIsOutdated: (v, r) => r.all(v.servers, (server) => isAhead(lastOf(server), lastOf(r.get(v.server)))),

  holdsRole: (v, r) => r.get(v.server).role === v.role && r.get(v.server).term === v.term,
  leadsByVotes: (v, r) =>
    r.get(v.server).role === 'leader' &&
    r.get(v.server).term === v.term &&
    r.all(v.voters, ({ id }) =>
      r.changes(id).some(({ after }) => after.term === v.term && after.votedFor === v.server),
    ) &&
    isQuorum(r.lastChange(v.server)?.before as ServerState, v.voters),
  timedOutFirst: (v, r) => {
    const index = r.run.states.findIndex(({ servers }) => servers.some(({ term }) => term === v.term))
    const [before, after] = [index - 1, index].map((i) => r.run.states[i]?.servers[v.server - 1])
    const { hosts, now } = (r.run.states[index] as State).world
    const clock = hosts[v.server - 1]?.clock
    return (
      after?.term === v.term && before && clock && before.electionDue <= simulationTimeToHostClock(clock, now)
    )
  },
  standsAfterTimeout: stoodAfter((messages) => messages.length === 0),
  standsOnRequest: stoodAfter((messages) => messages.some(({ kind }) => kind === 'TimeoutNow')),
  standsAfterPreVote: (v, r) =>
    stoodAfter(() => true)(v, r) && r.run.states.some(({ world }) => world.settings.preVote),
  asksBeforeStanding: (v, r) => r.get(v.server).role === 'pre-candidate',
  restartedAsFollower: (v, r) =>
    r.get(v.server).role === 'follower' && r.lastRoleChange(v.server)?.before.state === 'down',
  gaveWayToTerm: (v, r) => {
    const change = r.lastRoleChange(v.server)
    return (
      change?.before.role !== 'follower' &&
      change?.after.term === v.term &&
      change.messages.some(({ from }) => from === v.sender)
    )
  },
  tookTermFrom: (v, r) =>
    r.get(v.server).term === v.term &&
    r
      .changes(v.server)
      .some(
        ({ before, after, messages }) =>
          before.term < v.term && after.term === v.term && messages.some(({ from }) => from === v.sender),
      ),
  gaveWayToWinner: (v, r) => {
    const change = r.lastRoleChange(v.server)
    return change?.before.role.endsWith('candidate') && change.after.leaderId === v.leader
  },
  gaveWayWithoutQuorum: (v, r) => {
    const change = r.lastRoleChange(v.server)
    return (
      change?.before.role === 'leader' &&
      change.before.term === change.after.term &&
      change.messages.length === 0
    )
  },
  gaveWayWhenRemoved: (v, r) => {
    const change = r.lastRoleChange(v.server)
    return change?.before.role === 'leader' && !change.after.members.voters.includes(v.server as never)
  },
  gaveVoteTo: (v, r) =>
    r.hasHandled(
      v.server,
      v.candidate,
      'RequestVote',
      (request, before, after) =>
        request.term === v.term &&
        after.votedFor === v.candidate &&
        !isAhead(lastOf(before), described(request)),
    ),
  refusedLaterLastTerm: hasRefused((request, before) => lastOf(before)[0] > described(request)[0]),
  refusedLongerLog: hasRefused(
    (request, before) =>
      lastOf(before)[0] === described(request)[0] && isAhead(lastOf(before), described(request)),
  ),
  refusedSpentVote: hasRefused(
    ({ term }, before, v) =>
      before.term === term &&
      before.votedFor === v.other &&
      v.other !== v.candidate &&
      v.isSelf === (v.other === v.server),
  ),
  refusedByBetterLogs: (v, r) =>
    r.all(v.servers, ({ id }) =>
      r.hasHandled(
        id,
        v.candidate,
        'RequestVote',
        (request, before) => request.term === v.term && isAhead(lastOf(before), described(request)),
      ),
    ),
  refusedBySpentVotes: (v, r) =>
    r.all(v.servers, ({ id }) =>
      r.hasHandled(
        id,
        v.candidate,
        'RequestVote',
        (request, { term, votedFor }) =>
          request.term === v.term && term === v.term && votedFor !== null && votedFor !== v.candidate,
      ),
    ),
  refusedOldTerm: hasRefused(({ term = 0 }, before) => term < before.term),
  refusedWhileLed: hasRefused((_, before, v) => (v.isSelf ? before.role === 'leader' : before.heardAt >= 0)),
  isDownUnannounced: (v, r) => r.get(v.server).state === 'down',
  isPausedUnannounced: (v, r) => r.get(v.server).state === 'paused',
  areStillFollowing: (v, r) =>
    r.all(v.servers, ({ role, leaderId }) => role === 'follower' && leaderId === v.server),
  stillCountsAsVoter: (v, r) =>
    r.all(
      [v.server],
      (server) =>
        server.members.voters.includes(server.id) &&
        server.members.voters.length === v.total &&
        majority(server) === v.needed,
    ),

  leadsUntilLaterTerm: (v, r) =>
    r.get(v.server).role === 'leader' && r.get(v.server).electionDue === Infinity,
  mustCommitOwnEntry: (v, r) =>
    r.all(
      [v.server],
      ({ role, term, log, commitIndex }) =>
        role === 'leader' &&
        term === v.term &&
        commitIndex < log.length &&
        log.every((entry) => entry?.term !== term),
    ),
  needsVotesOrRetries: (v, r) =>
    r.all(
      [v.server],
      (server) =>
        server.role === 'candidate' &&
        countedVotes(server) === v.votes &&
        majority(server) === v.needed &&
        v.votes < v.needed,
    ),
  needsMoreInReach: (v, r) =>
    majority(r.get(v.server)) === v.needed &&
    r.get(v.server).members.voters.length === v.total &&
    ABOUT_ORACLES.cannotTellCut(v, r),
  retriesUntilHeard: (v, r) =>
    r.get(v.server).role.endsWith('candidate') && r.get(v.server).electionDue < Infinity,
  timerIsReset: (v, r) =>
    follows(v, r) &&
    r.all(
      [v.leader],
      ({ role, state, term }) => role === 'leader' && state === 'up' && term === r.get(v.server).term,
    ) &&
    !r.isCut(v.leader, v.server),
  waitsForOwnTimer: (v, r) => ABOUT_ORACLES.waitsForSilence(v, r) && ABOUT_ORACLES.waitsForLeader(v, r),
  waitsForSilence: (v, r) => r.get(v.server).role === 'follower' && r.get(v.server).electionDue < Infinity,
  isLearning: (v, r) =>
    ABOUT_ORACLES.hasNoVote(v, r) && r.leaders().some(({ peers }) => peers.some(({ id }) => id === v.server)),
  hasNoVote: (v, r) =>
    r.all([v.server], ({ id, members }) => ![...members.voters, ...(members.next ?? [])].includes(id)),

  stateWasErased: (v, r) => r.get(v.server).state === 'down',
  stateIsRebuilt: (v, r) =>
    r
      .changes(v.server)
      .some(
        ({ before, after }) => after.state === 'down' && before.lastApplied > r.get(v.server).lastApplied,
      ),
  stateLagsBy: (v, r) => r.get(v.server).lastApplied === v.count && r.state.committed.length === v.total,
  stateIsStale: (v, r) =>
    r.isCommitted(v) &&
    r.get(v.server).lastApplied < v.contents.first &&
    has(r.get(v.server), v) === v.hasEntry,
  stateAwaitsCommit: (v, r) => has(r.get(v.server), v) && !knows(r.get(v.server), v),
  stateIsCurrent: (v, r) => r.get(v.server).lastApplied === r.state.committed.length,
  stateIsEmpty: (_, r) => r.state.committed.length === 0,
  stateHasApplied: (v, r) => r.get(v.server).lastApplied === v.count,
  readsUnchecked: (v, r) =>
    r.get(v.server).role === 'leader'
      ? r.state.world.settings.reads === 'local'
      : r.state.world.settings.followerReads === 'stale',

  isNotSentNow: (_, r) => r.sentSubject === undefined,
  isUnderWay: (v, r) => !!r.sentSubject && r.isUnderWay(r.sentSubject) && r.message.to === v.recipient,
  hasReached: (v, r) =>
    !!r.sentSubject &&
    !r.isUnderWay(r.sentSubject) &&
    r.sentSubject.lossReason === null &&
    r.message.to === v.recipient,
  wasBlocked: (_, r) => r.wasLost(r.sentSubject, /Cut/),
  foundRecipientDown: (_, r) => r.wasLost(r.sentSubject, /Server/),
  wasLostOnTheWay: (_, r) => r.wasLost(r.sentSubject, /Loss|Dropped/),
  willBeBlocked: (v, r) => r.isCut(v.sender, v.recipient) && !!r.flight?.lossReason,
  willBeLost: (_, r) => r.flight?.lossReason === 'Loss' && r.ending() !== null,
  willFindDown: (v, r) =>
    r.get(v.recipient).state === 'down' && r.message.to === v.recipient && r.ending() !== null,
  awaitsResumption: (v, r) =>
    r.get(v.recipient).state === 'paused' && r.message.to === v.recipient && r.ending() === undefined,
  headsForStopped: (v, r) => r.get(v.recipient).state === v.state,
  outlivesSender: (v, r) => r.get(v.sender).state === 'down',
  senderGaveUpRole: (v, r) =>
    r.get(v.sender).role === 'follower' &&
    r.changes(v.sender).some(({ after }) => after.role === v.role && after.term === r.message.term),
  carriedHeartbeat: (_, r) => r.message.kind === 'AppendEntries' && r.message.entries.length === 0,
  carriedEntries: (v, r) =>
    r.message.kind === 'AppendEntries' &&
    dequal([r.message.entries[0]?.index, r.message.entries.at(-1)?.index], [v.entries.first, v.entries.last]),
  keepsSentTerm: (v, r) =>
    r.message.term === v.oldTerm && r.get(r.message.from).term === v.term && v.oldTerm < v.term,
  isHeartbeatFor: (v, r) =>
    r.message.kind === 'AppendEntries' && r.message.entries.length === 0 && r.message.from === v.sender,
  carriesUnconfirmed: (v, r) => {
    const sender = r.run.states[(r.sentSubject?.flight.sentIn ?? 0) + 1]?.servers[v.sender - 1]
    return (
      r.message.kind === 'AppendEntries' &&
      r.message.entries.at(-1)?.index === v.contents.last &&
      sender?.peers.every(
        ({ id, matchIndex }) =>
          id !== v.recipient || matchIndex < v.contents.last || !!r.sentSubject?.flight.id.copy,
      )
    )
  },
  recipientHasThem: (v, r) =>
    r.message.kind === 'AppendEntries' &&
    r.message.entries.every(({ index, term }) => r.get(v.recipient).log[index - 1]?.term === term),
  asksForVote: (v, r) => r.message.kind === 'RequestVote' && r.message.term === v.term,
  confirmsMatch: (v, r) =>
    r.message.kind === 'AppendEntriesReply' && r.message.success && r.message.lastNewEntryIndex === v.last,
  confirmsHeartbeat: (v, r) =>
    r.message.kind === 'AppendEntriesReply' &&
    r.message.prevLogIndex === v.last &&
    ABOUT_ORACLES.confirmsMatch(v, r),
  bringsCommand: (v, r) =>
    r.message.kind === 'ClientRequest' &&
    dequal(r.message.command, v.command) &&
    r.message.to === v.recipient,
  bringsResult: (v, r) =>
    r.message.kind === 'ClientReply' && r.message.result !== null && r.message.from === v.sender,
  bringsRedirect: (v, r) =>
    r.message.kind === 'ClientReply' && r.message.result === null && r.message.leader === v.leader,
  bringsRefusal: (v, r) =>
    r.message.kind === 'ClientReply' && r.message.result === null && r.message.from === v.sender,

  willRejectOldTerm: (v, r) => {
    const { before, after, reply } = r.deliver()
    return v.oldTerm < before.term && dequal(before.log, after.log) && !reply?.success && !reply?.voteGranted
  },
  willIgnoreOldReply: (v, r) => {
    const { before, after } = r.deliver()
    const read = ({ role, peers }: ServerState) => [
      role,
      peers.map(({ vote, matchIndex }) => [vote, matchIndex]),
    ]
    return v.oldTerm < before.term && dequal(read(before), read(after))
  },
  wouldTakeTerm: (v, r) => {
    const { before, after } = r.deliver()
    return before.term < v.term && after.term === v.term && after.role === 'follower'
  },
  wouldRejectGap: (v, r) => r.deliver().reply?.success === false && r.get(v.recipient).log.length < v.index,
  wouldRejectMismatch: (v, r) =>
    r.deliver().reply?.success === false && (r.get(v.recipient).log[v.index - 1]?.term ?? v.term) !== v.term,
  wouldDelete: (v, r) => {
    const { before, after } = r.deliver()
    return before.log.findIndex((entry, i) => entry?.term !== after.log[i]?.term) === v.index - 1
  },
  wouldAppend: (v, r) => {
    const { before, after, reply } = r.deliver()
    return (
      reply?.success === true &&
      before.log.length === v.contents.first - 1 &&
      after.log.length === v.contents.last
    )
  },
  wouldLearnCommit: (v, r) =>
    !knows(r.get(v.recipient), v) &&
    has(r.get(v.recipient), v) &&
    r.deliver().after.lastApplied === v.contents.first,
  wouldKeepEntries: (v, r) => r.deliver().reply?.success === true && has(r.deliver().after, v),
  wouldOnlyResetTimer: (_, r) => {
    const { before, after, reply } = r.deliver()
    return reply?.success === true && dequal([before.log, before.commitIndex], [after.log, after.commitIndex])
  },
  wouldGrantVote: (v, r) =>
    r.deliver().reply?.voteGranted === true && r.deliver().after.votedFor === v.sender,
  wouldRefuseSpent: (v, r) =>
    r.deliver().reply?.voteGranted === false &&
    r.deliver().after.votedFor === v.other &&
    v.isSelf === (v.other === v.recipient),
  wouldRefuseLog: (v, r) =>
    r.deliver().reply?.voteGranted === false && isAhead(lastOf(r.get(v.recipient)), described(r.message)),
  wouldCountVote: (v, r) => {
    const { before, after } = r.deliver()
    return (
      majority(before) === v.needed &&
      (after.role === 'leader' ? v.votes === v.needed : countedVotes(after) === v.votes && v.votes < v.needed)
    )
  },
  voteIsSurplus: (v, r) => r.get(v.recipient).role === 'leader' && r.deliver().after.role === 'leader',
  wouldCountCopy: (v, r) => {
    const { before, after } = r.deliver()
    const matchOf = ({ peers }: ServerState) => peers.find(({ id }) => id === v.sender)?.matchIndex
    // The commit that follows may remove the follower or the leader.
    return (
      (matchOf(before) ?? 0) < v.contents.first && (matchOf(after) ?? v.contents.first) === v.contents.first
    )
  },
  copyIsSurplus: (v, r) => knows(r.get(v.recipient), v) && has(r.get(v.recipient), v),
  wouldAppendCommand: (v, r) => r.deliver().after.log.length > r.get(v.recipient).log.length,
  wouldRedirect: (v, r) => r.get(v.recipient).role !== 'leader' && r.deliver().reply?.result === null,

  noPromiseIsBroken: (v, r) => ABOUT_ORACLES.allPromisesHold(v, r),
  promisesHold: (v, r) =>
    dequal(
      r.promises(v.client).map(({ command }) => command),
      v.commands,
    ) && ABOUT_ORACLES.allPromisesHold(v, r),
  allPromisesHold: (v, r) =>
    r.isSound() &&
    r.promises(v.client).every(({ serial }) => r.commitCount({ client: v.client, serial }) > 0),
  nothingPromised: (v, r) => r.promises(v.client).length === 0,
  promiseIsBroken: (v, r) =>
    r.promises(v.client).some(({ command, serial }) => {
      const holders = r.commandHolders({ client: v.client, serial })
      return (
        dequal(command, v.command) &&
        (v.isNowhere ? holders.length === 0 : r.leaders().some(({ id }) => !holders.includes(id)))
      )
    }),
  promisesAreUnsure: (_, r) =>
    !r.isSound() ||
    r.run.states
      .slice(0, r.count + 1)
      .some(
        ({ world: { settings } }) =>
          BUG_IDS.some((id) => settings[id]) ||
          settings.replyBeforeFsync ||
          settings.membership === 'jump' ||
          !settings.changeAfterOwnEntry,
      ),
  acceptedWhileCutOff: (v, r) =>
    r.all([v.server], ({ role, term, log }) => role === 'leader' && isOwnCommand(log, term, v)) &&
    ABOUT_ORACLES.cannotTellCut(v, r),
  acceptedAndFell: (v, r) =>
    r
      .changes(v.server)
      .some(
        ({ before, after }) =>
          before.role === 'leader' &&
          (after.role !== 'leader' || after.state === 'down') &&
          isOwnCommand(before.log.slice(before.commitIndex), before.term, v),
      ),
  replyToClientIsUnderWay: (v, r) => r.sent(v.sender, v.client).some(r.isUnderWay),
  replyToClientWasLost: (v, r) => r.wasLost(r.sent(v.sender, v.client).at(-1), /./),
  readWasStale: (v, r) =>
    r.run.states
      .slice(0, r.count + 1)
      .flatMap((state) => r.operations(v.client, state))
      .some(({ command, result, server, issuedIn }) => {
        if (command.kind !== 'Get' || result?.kind !== 'Found' || server !== v.sender) return false
        const acknowledged = r.run.states[issuedIn]?.world.clients.flatMap(({ done }) => done) ?? []
        const values = acknowledged.flatMap(({ command: write, result }) =>
          write.kind === 'Put' && write.key === command.key && result?.kind === 'Done' ? write.value : [],
        )
        return [null, ...values].slice(0, -1).includes(result.value)
      }),
  writeRunsAgain: (v, r) =>
    r.state.committed.some(
      ({ command, request }) =>
        dequal(command, v.command) &&
        request?.client === v.client &&
        !request.session &&
        r.commitCount(request) > 1,
    ),
  believesFormerLeader: (v, r) =>
    r.state.world.clients.some(({ id, leader }) => id === v.client && leader === v.server) &&
    r.get(v.leader).role === 'leader' &&
    v.leader !== v.server,
  lacksResults: (v, r) =>
    v.commands.every((command) => {
      const last = greatest(
        r.operations(v.client).filter((other) => dequal(other.command, command)),
        ({ serial }) => serial,
      )
      return last !== undefined && (last.result === null || last.result.kind === 'SessionExpired')
    }),
  toldSuccess: (v, r) => r.promises(v.client).some(({ serial }) => serial === v.serial),
  toldResult: (v, r) => r.operation(v)?.state === 'answered' && !ABOUT_ORACLES.toldNothingAndGaveUp(v, r),
  toldNothingYet: (v, r) => r.operation(v)?.state === 'waiting',
  toldToRetry: (v, r) => r.operation(v)?.state === 'backing off',
  toldNothingAndGaveUp: (v, r) =>
    r.operation(v)?.state === 'given up' || r.operation(v)?.result?.kind === 'SessionExpired',
  waitsForSession: (v, r) => r.operation(v)?.state === 'no session',
  commandIsInNoLog: (v, r) => r.commandHolders(v).length === 0,
  commandIsOpen: (v, r) => dequal(r.commandHolders(v), v.servers) && (r.commitCount(v) === 0 || !r.isSound()),
  commandIsSafe: (v, r) =>
    dequal(r.commandHolders(v), v.servers) &&
    r.servers.some(({ log }) =>
      log.some(
        (entry) =>
          entry &&
          isOf(entry, v) &&
          r.isSafe(
            { ...v, term: entry.term, contents: { first: entry.index, last: entry.index, commands: [] } },
            'command',
          ),
      ),
    ),
  commandIsCommitted: (v, r) => r.commitCount(v) === v.count || !r.isSound(),
  commandIsDoomed: (v, r) =>
    dequal(r.commandHolders(v), v.servers) &&
    r.commitCount(v) === 0 &&
    r.servers.every(({ log }) =>
      log.every(
        (entry, i) =>
          !isOf(entry, v) || r.state.committed.some((other, j) => j <= i && other.term !== log[j]?.term),
      ),
    ),

  groupInTerm: (v, r) => r.all(v.servers, ({ term }) => term === v.term),
}
