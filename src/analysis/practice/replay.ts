import { logIndex, type Micros, micros, millis, type ServerId, term } from '#core/base/ids.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { InitialServerState, MessageId, SimulationConfig } from '#core/simulation/model/script.ts'
import { buildInitialCommand } from '#core/simulation/model/script-builders.ts'
import { ScriptedCluster } from '../logs/scripted-cluster.ts'
import { listServerIds, withServer } from './clusters.ts'
import {
  type AppendQuestion,
  type CommitQuestion,
  getPracticeServer,
  type PracticeCluster,
  type VoteQuestion,
} from './question.ts'

/** A simulated run in which the event of a practice question happens. */
export interface PracticeReplay {
  readonly setup: SimulationConfig
  /** A time at which the cluster is as the question shows it, and the deciding messages are in flight. */
  readonly before: Micros
  /** The time at which the outcome is decided. */
  readonly after: Micros
  readonly messages: readonly MessageId[]
}

/** How long before a message's arrival a replay pauses. Every message takes 10 ms. */
const PAUSE_MICROS = millis(4)
const ROUND_TRIP_MS = 20

const toInitialState = (cluster: PracticeCluster): InitialServerState[] =>
  cluster.map(({ log, currentTerm, votedFor, isLeader, commitIndex }) => ({
    currentTerm,
    votedFor: votedFor === 'nobody' ? null : votedFor,
    log: log.map((entry, i) => ({ term: entry, command: buildInitialCommand(i + 1, entry) })),
    ...(commitIndex !== undefined && { commitIndex: logIndex(commitIndex) }),
    ...(isLeader && { isLeader }),
  }))

/** Runs until a matching message is in flight from one server to another, and returns it. */
function waitForMessage(
  run: ScriptedCluster,
  from: ServerId,
  to: ServerId,
  matches: (message: Message) => boolean = () => true,
): InFlightMessage {
  const find = () =>
    run.world.network.inFlight
      .all()
      .find(({ name, message, lost }) => name.from === from && name.to === to && !lost && matches(message))
  run.runUntil(() => find() !== undefined)
  return find() as InFlightMessage
}

const decidedBy = ({ setup }: ScriptedCluster, { arrivesAt, name }: InFlightMessage): PracticeReplay => ({
  setup,
  before: micros(arrivesAt - PAUSE_MICROS),
  after: arrivesAt,
  messages: [name],
})

/** Builds a run in which the question's voter receives the RequestVote. */
export function replayVoteQuestion({ cluster, candidate, voter, situation }: VoteQuestion): PracticeReplay {
  const isRepeated = situation === 'repeatedRequest'
  const currentTerm = term(getPracticeServer(cluster, candidate).currentTerm - 1)
  let start = withServer(cluster, candidate, { currentTerm })
  if (isRepeated) start = withServer(start, voter, { currentTerm, votedFor: voter })
  const run = new ScriptedCluster(cluster.length, { initial: toInitialState(start) })
  if (isRepeated) run.connect([candidate, voter])
  run.intervene({ kind: 'TimeOut', server: candidate })
  if (isRepeated) {
    run.intervene({ kind: 'Drop', message: waitForMessage(run, voter, candidate).name })
    run.intervene({ kind: 'Retry', server: candidate, peer: voter })
  }
  return decidedBy(run, waitForMessage(run, candidate, voter))
}

/** Builds a run in which the leader probes backward until it sends the question's request. */
export function replayAppendQuestion(question: AppendQuestion): PracticeReplay {
  const { start, leader, follower, request, situation } = question
  const maxEntries = Math.max(1, request.entries.length)
  const run = new ScriptedCluster(start.length, { initial: toInitialState(start), backUp: 'one', maxEntries })
  run.connectNow([leader, follower])
  const isAsked = (message: Message) =>
    message.kind === 'AppendEntries' && message.prevLogIndex === request.prevLogIndex
  const { name } = waitForMessage(run, leader, follower, isAsked)
  if (situation === 'olderTerm') run.intervene({ kind: 'TimeOut', server: follower })
  if (situation === 'staleDuplicate') {
    const requests = Math.ceil((run.server(leader).log.length - request.prevLogIndex) / maxEntries)
    run.intervene({ kind: 'Duplicate', message: name })
    run.intervene({ kind: 'Delay', message: { ...name, copy: 1 }, by: millis(requests * ROUND_TRIP_MS) })
    run.runUntil(() => run.isEqualUpTo(run.server(leader).log.length, leader, follower))
  }
  return decidedBy(run, waitForMessage(run, leader, follower, isAsked))
}

/** Builds a run in which the leader replicates to one follower at a time, up to the question's matchIndex. */
export function replayCommitQuestion({
  start,
  leader,
  follower,
  matchIndex,
}: CommitQuestion): PracticeReplay {
  const initial = toInitialState(start)
  const run = new ScriptedCluster(start.length, { initial, backUp: 'one', maxEntries: 1 })
  const replicateTo = (id: ServerId) => {
    run.connectNow([leader])
    run.connect([leader, id])
    run.intervene({ kind: 'Heartbeat', server: leader })
    return waitForMessage(
      run,
      id,
      leader,
      (reply) =>
        reply.kind === 'AppendEntriesReply' && reply.success && reply.lastVouchedIndex === matchIndex[id - 1],
    )
  }
  for (const id of listServerIds(start, leader, follower)) {
    if (matchIndex[id - 1] === 0) continue
    const { arrivesAt } = replicateTo(id)
    run.runUntil(() => run.now >= arrivesAt)
  }
  return decidedBy(run, replicateTo(follower))
}

/** Builds a run in which `candidate`, which must be up, starts an election and receives every reply. */
export function replayElection(cluster: PracticeCluster, candidate: ServerId): PracticeReplay {
  const run = new ScriptedCluster(cluster.length, { initial: toInitialState(cluster) })
  for (const server of listServerIds(cluster))
    if (!getPracticeServer(cluster, server).up) run.intervene({ kind: 'Crash', server })
  run.intervene({ kind: 'TimeOut', server: candidate })
  return {
    setup: run.setup,
    before: micros(run.now + PAUSE_MICROS),
    after: micros(run.now + millis(ROUND_TRIP_MS)),
    messages: run.world.network.inFlight.all().map(({ name }) => name),
  }
}
