// The oracles of the sentences in `ELECTION_MESSAGES`. They read only the servers' states and messages.

import { dequal } from 'dequal'
import type { ELECTION_MESSAGES } from '#content/narration/facts/beat-claims.ts'
import { serverId } from '#core/base/ids.ts'
import { lastTerm } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { StageEvidence, StageOracle } from './stage-claim-oracles.ts'
import type { WatchedEvent, WatchedServer } from './stage-oracle.ts'

export const ELECTION_ORACLES: Readonly<Record<keyof typeof ELECTION_MESSAGES, StageOracle>> = {
  timesOut({ server }, evidence) {
    const { old, now, received } = getLastTurn(server, evidence)
    return received === undefined && old.role === 'follower' && now.role.endsWith('candidate')
  },
  raisesTerm: ({ servers, term }, { told }) =>
    servers.every((id) =>
      told.some(
        ({ before, after }) =>
          (before[id - 1]?.currentTerm ?? term) < term &&
          after[id - 1]?.currentTerm === term &&
          after[id - 1]?.role === 'candidate',
      ),
    ),
  asksForVotes: ({ servers, term }, evidence) =>
    servers.every((id) => {
      const held = evidence.run.host(serverId(id)).writing.heldMessages.map(({ message }) => message)
      const messages = [...evidence.past.flatMap(({ sent }) => sent), ...held]
      const hasAsked = messages.some((it) => it.kind === 'RequestVote' && it.from === id && it.term === term)
      return hasAsked && listSupporters(id, term, evidence).includes(id)
    }),
  nobodyWonTerm: ({ term }, { run: { promotions } }) =>
    promotions.some((it) => it.term === term && it.role === 'candidate') &&
    !promotions.some((it) => it.term === term && it.role === 'leader'),
  candidateLacksMajority: ({ server }, { run }) => !run.hasMajority(serverId(server)),

  learnsTermFromRequest: learnsTermFrom(({ kind }) => kind === 'RequestVote'),
  learnsTermFromLeader: learnsTermFrom(({ kind }) => kind === 'AppendEntries' || kind === 'InstallSnapshot'),
  learnsTermFromRejection: learnsTermFrom(
    (reply) => ('success' in reply && !reply.success) || ('voteGranted' in reply && !reply.voteGranted),
  ),
  learnsTermFromPreVote: learnsTermFrom((reply) => reply.kind === 'PreVoteReply' && !reply.voteGranted),
  learnsTermFromReply: learnsTermFrom(({ kind }) => kind.endsWith('Reply')),
  takesTerm: takesTermAs('follower', 'pre-candidate'),
  takesTermAndStepsDown: takesTermAs('leader'),
  healthyLeaderStepsDown: (values, evidence) =>
    takesTermAs('leader')(values, evidence) &&
    evidence.run.hasMajority(serverId(values.server)) &&
    evidence.run.promotions.findLast(({ role }) => role === 'leader')?.id === values.server,
  takesTermAndWithdraws: takesTermAs('candidate'),

  lastTermsDiffer: ({ server, other, term, oldTerm }, evidence) =>
    getLogEnd(server, evidence).term === term && getLogEnd(other, evidence).term === oldTerm,
  laterTermDecides: ({ server, other }, evidence) =>
    getLogEnd(server, evidence).term > getLogEnd(other, evidence).term,
  lastTermsAreEqual: ({ server, other, term }, evidence) =>
    [server, other].every((id) => getLogEnd(id, evidence).term === term),
  lengthDecides: ({ server, other }, evidence) =>
    getLogEnd(server, evidence).index > getLogEnd(other, evidence).index,
  oneLogIsEmpty: ({ server, other }, evidence) =>
    getLogEnd(other, evidence).index === 0 && getLogEnd(server, evidence).index > 0,
  logRuleApplies: ({ server, other }, { past }) =>
    past.some(({ received, before }) => {
      if (received?.to !== server || received.from !== other || !('lastLogTerm' in received)) return false
      const { log } = before[server - 1] as WatchedServer
      return (lastTerm(log) - received.lastLogTerm || log.length - received.lastLogIndex) > 0
    }),
  ruleProtectsEntry: ({ candidate, index }, { run }) =>
    index <= run.world.highestCommitIndex &&
    index > run.server(serverId(candidate)).log.lastCompactedIndex &&
    !run.entries(serverId(candidate)).some((entry) => entry.index === index && run.isCommitted(entry)),

  hasNewVote: ({ servers, term }, { past }) =>
    servers.every((id) => {
      const votes = past.flatMap(({ after }) => after.filter((it) => it.id === id && it.votedFor !== null))
      return votes.some((it) => it.currentTerm < term) && votes.some((it) => it.currentTerm === term)
    }),
  laterRequestsAreRefused: refuseSecondVote,
  refuseSecondVote,

  wonWithVotes: (values, evidence) =>
    winsWith(values, evidence) &&
    values.votes === values.voters.length &&
    values.total === currentConfiguration(getLastTurn(values.server, evidence).old).voters.length,
  wonJointVotes: (values, evidence) =>
    winsWith(values, evidence) && evidence.run.isJoint(serverId(values.server)),
  askedAgain({ server, term, servers }, { past }) {
    const requests = past
      .flatMap(({ sent }) => sent)
      .filter((it) => it.kind === 'RequestVote' && it.from === server && it.term === term)
    return servers.every((id) => requests.filter(({ to }) => to === id).length > 1)
  },
  wonDespiteRefusal: ({ server, term, servers }, { past }) =>
    servers.every((id) =>
      past.some(({ received, after }) => {
        const isRequest =
          received?.kind === 'RequestVote' && received.from === server && received.term === term
        return isRequest && received.to === id && after[id - 1]?.votedFor !== server
      }),
    ),
  rivalStillLeads: ({ servers, term }, evidence) =>
    servers.every((id) => {
      const { role, currentTerm } = getLastTurn(id, evidence).now
      return role === 'leader' && currentTerm < term && evidence.run.host(serverId(id)).up
    }),
  termIsSplit({ term, needed }, evidence) {
    const counts = evidence.run.ids.map((id) => listSupporters(id, term, evidence).length).filter(Boolean)
    return needed === evidence.run.majority && counts.length > 1 && counts.every((count) => count < needed)
  },
  holdsVotes: ({ candidate, term, voters }, evidence) =>
    dequal(listSupporters(candidate, term, evidence), [candidate, ...voters].sort()),
  holdOwnVotes: ({ servers, term }, evidence) =>
    servers.every((id) => dequal(listSupporters(id, term, evidence), [id])),
  cannotWin({ server, term }, evidence) {
    const refusers = listAnswers(server, term, false, evidence)
    return !isMajority(getLastTurn(server, evidence).now, (id) => !refusers.includes(id))
  },
  lacksVotes({ server, term, votes, needed }, evidence) {
    const { now } = getLastTurn(server, evidence)
    const { voters, next } = currentConfiguration(now)
    const supporters = [...(now.hasOwnVote ? [server] : []), ...listAnswers(server, term, true, evidence)]
    const isCount = (set: readonly number[]) =>
      votes === set.filter((id) => supporters.includes(id)).length &&
      needed === Math.floor(set.length / 2) + 1
    return now.role === 'candidate' && now.currentTerm === term && [voters, next ?? voters].some(isCount)
  },
  cannotAnswer: ({ server, servers }, { run }) =>
    servers.every((id) => !run.areConnected(serverId(server), serverId(id))),
  wasRefusedBy: ({ server, term, servers }, evidence) =>
    servers.every((id) => listAnswers(server, term, false, evidence).includes(id)),
  hasNoAnswerFrom: ({ server, term, servers }, evidence) =>
    [true, false].every((isGrant) =>
      listAnswers(server, term, isGrant, evidence).every((id) => !servers.some((one) => one === id)),
    ),

  announcesItself({ leader, server, term }, evidence) {
    const { now, received } = getLastTurn(server, evidence)
    return (
      received?.kind === 'AppendEntries' &&
      received.to === server &&
      received.from === leader &&
      now.leaderId === leader &&
      now.currentTerm === term
    )
  },
  resetsTimer({ server }, evidence) {
    const { old, now } = getLastTurn(server, evidence)
    return now.electionDue !== old.electionDue
  },
}

/** Returns a server's states around the last event, and the message that the event delivered. */
function getLastTurn(id: number, { past }: StageEvidence) {
  const { before, after, received } = past.at(-1) as WatchedEvent
  return { old: before[id - 1] as WatchedServer, now: after[id - 1] as WatchedServer, received }
}

function refuseSecondVote(...[{ servers, term }, { told }]: Parameters<StageOracle>): boolean {
  return servers.every((id) =>
    told.some(({ received, after }) => {
      const { currentTerm, votedFor } = after[id - 1] as WatchedServer
      return received?.to === id && currentTerm === term && votedFor !== null && votedFor !== received.from
    }),
  )
}

function learnsTermFrom(isSource: (message: Message) => boolean): StageOracle {
  return ({ server, sender, term }, evidence) => {
    const { old, received } = getLastTurn(server, evidence)
    if (received?.to !== server || received.from !== sender || !isSource(received)) return false
    return 'term' in received && received.term === term && old.currentTerm < term
  }
}

function takesTermAs(...roles: string[]): StageOracle {
  return ({ server, term }, evidence) => {
    const { old, now } = getLastTurn(server, evidence)
    return roles.includes(old.role) && now.role === 'follower' && now.currentTerm === term
  }
}

/** Returns the last entry of the voter or the candidate of the last event. Throws for any other server. */
function getLogEnd(id: number, evidence: StageEvidence): { index: number; term: number } {
  const { old, received } = getLastTurn(id, evidence)
  if (received?.to === id) return { index: old.log.length, term: lastTerm(old.log) }
  if (received?.from !== id || !('lastLogTerm' in received)) throw new Error(`S${id} is not being compared`)
  return { index: received.lastLogIndex, term: received.lastLogTerm }
}

/** Lists the servers that have given a candidate their vote in a term, in order of ID. */
function listSupporters(candidate: number, term: number, { past }: StageEvidence): number[] {
  const voters = past.flatMap(({ after }) =>
    after.filter((it) => it.currentTerm === term && it.votedFor === candidate),
  )
  return [...new Set(voters.map(({ id }) => id))].sort()
}

/** Lists the servers whose vote or refusal has reached a candidate. */
function listAnswers(candidate: number, term: number, isGrant: boolean, { past }: StageEvidence): number[] {
  return past.flatMap(({ received: reply }) =>
    reply?.kind === 'RequestVoteReply' &&
    reply.to === candidate &&
    reply.requestTerm === term &&
    reply.voteGranted === isGrant
      ? reply.from
      : [],
  )
}

function isMajority(server: WatchedServer, agrees: (id: number) => boolean): boolean {
  const { voters, next } = currentConfiguration(server)
  return [voters, next ?? voters].every((set) => 2 * set.filter(agrees).length > set.length)
}

function winsWith({ server, voters }: Parameters<StageOracle>[0], evidence: StageEvidence): boolean {
  const { old, now } = getLastTurn(server, evidence)
  const supporters = listSupporters(server, now.currentTerm, evidence)
  return (
    now.role === 'leader' &&
    voters.every((id) => supporters.includes(id)) &&
    isMajority(old, (id) => voters.some((voter) => voter === id))
  )
}
