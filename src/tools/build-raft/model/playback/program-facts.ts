// Reconstructs what the ring needs in order to draw a learner's Raft program. Vote and replication tallies are drawn
// from a server's records of its peers. Decisions are drawn from facts. The built-in Raft provides both, but for a
// program they have to be inferred from each handler call.

import { deriveStateFacts, listReferenceFacts } from '#analysis/queries/state-facts.ts'
import { logIndex } from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import type { RaftFact } from '#core/raft/model/facts.ts'
import { entryAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { HandlerCallRecord } from '../cluster/program-cluster.ts'

/**
 * Updates a server's records of its peers after a call, from the replies that it has received in its term. Where the
 * program has its own nextIndex and matchIndex, those are used even if they are wrong, but are capped at the log's end.
 */
export function updatePeers(
  server: Server,
  { before, message, matchIndexes, inspection }: HandlerCallRecord,
): void {
  const { currentTerm, peers, log } = server
  for (const [i, peer] of peers.entries()) {
    if (currentTerm !== before.currentTerm) {
      peer.vote = 'awaited'
      peer.matchIndex = logIndex(0)
    }
    recordReply(peer, message, currentTerm)
    peer.matchIndex = logIndex(Math.min(matchIndexes[i] ?? peer.matchIndex, log.length))
    const indexAfterLog = log.length + 1
    peer.nextIndex = logIndex(Math.min(inspection.nextIndexes[i] ?? indexAfterLog, indexAfterLog))
  }
}

/** Notes the peer's vote or progress, if the message is its reply to a request from the current term. */
function recordReply(
  peer: Server['peers'][number],
  message: HandlerCallRecord['message'],
  currentTerm: number,
): void {
  if (message?.from !== peer.id || !('requestTerm' in message) || message.requestTerm !== currentTerm) return
  if (message.kind === 'RequestVoteReply' && peer.vote !== 'granted')
    peer.vote = message.voteGranted ? 'granted' : 'refused'
  if (message.kind === 'AppendEntriesReply' && message.success)
    peer.matchIndex = logIndex(Math.max(peer.matchIndex, message.lastNewEntryIndex))
}

/** Returns the facts of a call, given the server before and after it. */
export function deriveProgramFacts(before: Server, after: Server, call: HandlerCallRecord): ServerFact[] {
  const { id, peers } = after
  const { message, handler } = call
  if (handler === 'onStart') return []
  const observe = ({ currentTerm, role, commitIndex, log }: Server) => ({
    term: currentTerm,
    role,
    commit: commitIndex,
    log,
  })
  const withSelf = (others: Server['peers']) => [id, ...others.map((peer) => peer.id)].sort((a, b) => a - b)
  const facts = deriveStateFacts(
    {
      server: id,
      before: observe(before),
      after: observe(after),
      isTimeout: handler === 'onElectionTimeout',
      received: message !== null && 'term' in message ? message : null,
      findLeader: () => after.leaderId,
      countVotes: () => ({
        voters: withSelf(peers.filter(({ vote }) => vote === 'granted')),
        servers: peers.length + 1,
      }),
      listHolders: (_, index) => withSelf(peers.filter(({ matchIndex }) => matchIndex >= index)),
    },
    [...listDecisions(before, call), ...listPeerFacts(before, after)],
  )
  return facts.map((fact) => attributeToClient(fact, after, call))
}

/** Turns an added entry into `CommandAppended` if it holds the client request that is being handled. */
function attributeToClient(
  fact: ServerFact,
  { id, log }: Server,
  { message }: HandlerCallRecord,
): ServerFact {
  if (fact.kind !== 'EntryAdded' || message?.kind !== 'ClientRequest') return fact
  const { index, term, request } = entryAt(log, fact.index)
  if (request?.serial !== message.serial) return fact
  return {
    kind: 'CommandAppended',
    rule: '§5.3',
    server: id,
    client: message.from,
    index,
    term,
    command: message.command,
  }
}

/**
 * Returns the facts about a call's reply, if it grants a vote or refuses a request. A program does not say why it
 * refuses, so the built-in Raft is given the same state and message, and its reason is used if it refuses too.
 */
function listDecisions(before: Server, { message, reply }: HandlerCallRecord): RaftFact[] {
  if (reply === null || message === null || (message.kind === 'AppendEntries' && reply.success)) return []
  const isGrant = message.kind === 'RequestVote' && reply.voteGranted
  const kinds = isGrant ? ['VoteGranted'] : ['VoteRefused', 'AppendRefused']
  const referenceFacts = listReferenceFacts(before, message).filter(({ kind }) => kinds.includes(kind))
  if (!isGrant) return referenceFacts
  // Build a bare fact for a granted vote. The built-in Raft's fact would make the ring show a comparison of the logs,
  // which the program may not have made.
  const isRepeat = referenceFacts.some((fact) => fact.kind === 'VoteGranted' && fact.isRepeat)
  return [
    {
      kind: 'VoteGranted',
      rule: '§5.2',
      server: before.id,
      candidate: message.from,
      term: message.term,
      isRepeat,
    },
  ]
}

/** Returns a fact for each follower whose matchIndex a leader has raised, or whose nextIndex it has lowered. */
function listPeerFacts(before: Server, after: Server): RaftFact[] {
  if (before.role !== 'leader' || after.role !== 'leader') return []
  return after.peers.flatMap((peer, i): RaftFact[] => {
    const oldPeer = before.peers[i] ?? peer
    const commonFields = { rule: '§5.3', server: after.id, follower: peer.id } as const
    if (peer.matchIndex > oldPeer.matchIndex)
      return [{ ...commonFields, kind: 'MatchAdvanced', from: oldPeer.matchIndex, to: peer.matchIndex }]
    if (peer.nextIndex >= oldPeer.nextIndex) return []
    return [
      {
        ...commonFields,
        kind: 'NextBackedUp',
        from: oldPeer.nextIndex,
        to: peer.nextIndex,
        why: 'OneByOne',
        conflictTerm: null,
      },
    ]
  })
}
