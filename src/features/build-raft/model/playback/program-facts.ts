// The picture draws tallies from what a server knows of its peers, and decisions from facts. A program provides neither.

import { deriveStateFacts, listReferenceFacts } from '#analysis/queries/state-facts.ts'
import { logIndex } from '#core/base/ids.ts'
import type { ServerFact } from '#core/bugs/bugs.ts'
import type { RaftFact } from '#core/raft/model/facts.ts'
import { entryAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { HandlerStep } from '../cluster/program-cluster.ts'

/**
 * Records the replies that a server has received in its term. The program's own nextIndex and matchIndex take precedence,
 * even if they are wrong.
 */
export function updatePeers(
  server: Server,
  { before, message, matchIndexes, inspection }: HandlerStep,
): void {
  const { currentTerm, peers, log } = server
  for (const [i, peer] of peers.entries()) {
    if (currentTerm !== before.currentTerm) {
      peer.vote = 'awaited'
      peer.matchIndex = logIndex(0)
    }
    recordReply(peer, message, currentTerm)
    peer.matchIndex = logIndex(Math.min(matchIndexes[i] ?? peer.matchIndex, log.length))
    peer.nextIndex = logIndex(Math.min(inspection.nextIndexes[i] ?? Infinity, log.length + 1))
  }
}

/** Notes the peer's vote or progress, if the message is its reply to a request from the current term. */
function recordReply(
  peer: Server['peers'][number],
  message: HandlerStep['message'],
  currentTerm: number,
): void {
  if (message?.from !== peer.id || !('requestTerm' in message) || message.requestTerm !== currentTerm) return
  if (message.kind === 'RequestVoteReply' && peer.vote !== 'granted')
    peer.vote = message.voteGranted ? 'granted' : 'refused'
  if (message.kind === 'AppendEntriesReply' && message.success)
    peer.matchIndex = logIndex(Math.max(peer.matchIndex, message.lastNewEntryIndex))
}

/** Returns the facts of a call, given the server before and after it. */
export function deriveProgramFacts(before: Server, after: Server, step: HandlerStep): ServerFact[] {
  const { id, peers } = after
  const { message, handler } = step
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
    [...listDecisions(before, step), ...listPeerFacts(before, after)],
  )
  return facts.map((fact) => attributeToClient(fact, after, step))
}

/** Turns an added entry into `CommandAppended` if it holds the client request that is being handled. */
function attributeToClient(fact: ServerFact, { id, log }: Server, { message }: HandlerStep): ServerFact {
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

/** A reason is given for a reply only if the built-in Raft decides the same. */
function listDecisions(before: Server, { message, reply }: HandlerStep): RaftFact[] {
  if (reply === null || message === null || (message.kind === 'AppendEntries' && reply.success)) return []
  const isGrant = message.kind === 'RequestVote' && reply.voteGranted
  const kinds = isGrant ? ['VoteGranted'] : ['VoteRefused', 'AppendRefused']
  const agreed = listReferenceFacts(before, message).filter(({ kind }) => kinds.includes(kind))
  if (!isGrant) return agreed
  // The program may not have compared the logs, so the picture must not show that it did.
  const again = agreed.some((fact) => fact.kind === 'VoteGranted' && fact.again)
  return [
    {
      kind: 'VoteGranted',
      rule: '§5.2',
      server: before.id,
      candidate: message.from,
      term: message.term,
      again,
    },
  ]
}

function listPeerFacts(before: Server, after: Server): RaftFact[] {
  if (before.role !== 'leader' || after.role !== 'leader') return []
  return after.peers.flatMap((peer, i): RaftFact[] => {
    const old = before.peers[i] ?? peer
    const about = { rule: '§5.3', server: after.id, follower: peer.id } as const
    if (peer.matchIndex > old.matchIndex)
      return [{ ...about, kind: 'MatchAdvanced', from: old.matchIndex, to: peer.matchIndex }]
    if (peer.nextIndex >= old.nextIndex) return []
    return [
      {
        ...about,
        kind: 'NextBackedUp',
        from: old.nextIndex,
        to: peer.nextIndex,
        why: 'OneByOne',
        conflictTerm: null,
      },
    ]
  })
}
