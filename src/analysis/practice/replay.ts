import { assert } from '#core/base/assert.ts'
import { logIndex, type Micros, micros, millis, type ServerId, term } from '#core/base/ids.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { DecisionKind, DecisionQuestion } from '#core/scenario/step.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { InitialServerState, SimulationConfig } from '#core/simulation/model/script.ts'
import { buildInitialCommand } from '#core/simulation/model/script-builders.ts'
import type { Decision } from '../decisions/decision.ts'
import { decideOnArrival } from '../decisions/next-decision.ts'
import { ScriptedCluster } from '../logs/scripted-cluster.ts'
import {
  type AppendCase,
  type CommitCase,
  getPracticeServer,
  type PracticeCase,
  type PracticeCluster,
  type VoteCase,
} from './cases.ts'
import { listServerIds, withServer } from './clusters.ts'

/** A simulated run that leads up to a practice question. The learner can watch it. */
export interface PracticeReplay {
  readonly setup: SimulationConfig
  /** A time at which the cluster is as the case describes it, and the message in question is in flight. */
  readonly at: Micros
  /** What the core does with that message. It is `null` if the question is who can win. */
  readonly decision: (Decision & Pick<DecisionQuestion, 'until'>) | null
}

/** Builds the run of a case. The right answer is whatever the Raft core does when the message in question arrives. */
export function replayPracticeCase(practiceCase: PracticeCase): PracticeReplay {
  switch (practiceCase.kind) {
    case 'vote':
      return replayVoteCase(practiceCase)
    case 'append':
      return replayAppendCase(practiceCase)
    case 'commit':
      return replayCommitCase(practiceCase)
    case 'winners':
      return replayCrashes(practiceCase.cluster)
  }
}

/** How long before a message's arrival a replay pauses. Every message takes 10 ms. */
const PAUSE_BEFORE_ARRIVAL_MICROS = millis(4)
/** How long after the crashes a replay without a message pauses. */
const PAUSE_AFTER_CRASHES_MICROS = millis(4)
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
      .find(
        ({ id, message, lossReason }) => id.from === from && id.to === to && !lossReason && matches(message),
      )
  run.runUntil(() => find() !== undefined)
  return find() as InFlightMessage
}

/** Runs until a message has arrived, and returns the decision that it called for. */
function deliver(run: ScriptedCluster, flight: InFlightMessage, kind: DecisionKind): PracticeReplay {
  const { world, setup } = run
  const { arrivesAt, message } = flight
  run.runUntil(() => world.nextAt() === arrivesAt)
  const decision = decideOnArrival(world, flight, {
    server: message.to as ServerId,
    decision: kind,
    sender: null, // Accept any sender.
  })
  assert(decision !== null, 'the message of a practice question calls for a decision')
  run.runUntil(() => !world.network.inFlight.all().some(({ serial }) => serial === flight.serial))
  const until = { at: arrivesAt, skip: world.eventCountAtTime }
  return { setup, at: micros(arrivesAt - PAUSE_BEFORE_ARRIVAL_MICROS), decision: { ...decision, until } }
}

/** Builds a run in which the question's voter receives the RequestVote. */
function replayVoteCase({ cluster, candidate, voter, situation }: VoteCase): PracticeReplay {
  const isRepeated = situation === 'repeatedRequest'
  // Start the candidate one term earlier, because timing out increments its term.
  const currentTerm = term(getPracticeServer(cluster, candidate).currentTerm - 1)
  let start = withServer(cluster, candidate, { currentTerm })
  // For a repeated request, the voter first has to grant its vote in the run itself. That reply is dropped
  // below, and the candidate asks again. So start the voter one term earlier too, as if it had reached that term by
  // timing out, which includes a vote for itself.
  if (isRepeated) start = withServer(start, voter, { currentTerm, votedFor: voter })
  const run = new ScriptedCluster(cluster.length, { initial: toInitialState(start) })
  if (isRepeated) run.connect([candidate, voter])
  run.intervene({ kind: 'TimeOut', server: candidate })
  if (isRepeated) {
    run.intervene({ kind: 'Drop', message: waitForMessage(run, voter, candidate).id })
    run.intervene({ kind: 'Retry', server: candidate, peer: voter })
  }
  return deliver(run, waitForMessage(run, candidate, voter), 'vote')
}

/** Builds a run in which the leader probes backward until it sends the question's request. */
function replayAppendCase(question: AppendCase): PracticeReplay {
  const { start, leader, follower, prevLogIndex, entryCount, situation } = question
  const maxEntries = Math.max(1, entryCount)
  const run = new ScriptedCluster(start.length, { initial: toInitialState(start), backUp: 'one', maxEntries })
  run.connectNow([leader, follower])
  const isQuestionRequest = (message: Message) =>
    message.kind === 'AppendEntries' && message.prevLogIndex === prevLogIndex
  const { id } = waitForMessage(run, leader, follower, isQuestionRequest)
  // Timing out puts the follower in a later term than the request that is in flight.
  if (situation === 'olderTerm') run.intervene({ kind: 'TimeOut', server: follower })
  if (situation === 'staleDuplicate') {
    // Delay a copy of the request until the follower has received the whole log.
    const roundTrips = Math.ceil((run.server(leader).log.length - prevLogIndex) / maxEntries)
    run.intervene({ kind: 'Duplicate', message: id })
    run.intervene({ kind: 'Delay', message: { ...id, copy: 1 }, by: millis(roundTrips * ROUND_TRIP_MS) })
    run.runUntil(() => run.isEqualUpTo(run.server(leader).log.length, leader, follower))
  }
  return deliver(run, waitForMessage(run, leader, follower, isQuestionRequest), 'append')
}

/** Builds a run in which the leader replicates to one follower at a time, up to the question's matchIndex. */
function replayCommitCase({ start, leader, follower, matchIndex }: CommitCase): PracticeReplay {
  const initial = toInitialState(start)
  const run = new ScriptedCluster(start.length, { initial, backUp: 'one', maxEntries: 1 })
  // Replicates until the reply that takes a follower to its matchIndex is in flight, and returns that reply.
  const replicateTo = (id: ServerId) => {
    // Isolate the leader at once, so that the previous follower gets no further entries.
    run.connectNow([leader])
    // Unlike `connectNow`, `connect` first waits for the messages in flight to arrive or be lost.
    run.connect([leader, id])
    run.intervene({ kind: 'Heartbeat', server: leader })
    return waitForMessage(
      run,
      id,
      leader,
      (reply) =>
        reply.kind === 'AppendEntriesReply' &&
        reply.success &&
        reply.lastNewEntryIndex === matchIndex[id - 1],
    )
  }
  const otherFollowers = listServerIds(start).filter((id) => id !== leader && id !== follower)
  for (const id of otherFollowers) {
    if (matchIndex[id - 1] === 0) continue
    const { arrivesAt } = replicateTo(id)
    run.runUntil(() => run.now >= arrivesAt)
  }
  return deliver(run, replicateTo(follower), 'commit')
}

/** Builds a run in which nothing happens, except that the servers that are down crash. */
function replayCrashes(cluster: PracticeCluster): PracticeReplay {
  const run = new ScriptedCluster(cluster.length, { initial: toInitialState(cluster) })
  for (const server of listServerIds(cluster))
    if (!getPracticeServer(cluster, server).up) run.intervene({ kind: 'Crash', server })
  return { setup: run.setup, at: micros(run.now + PAUSE_AFTER_CRASHES_MICROS), decision: null }
}
