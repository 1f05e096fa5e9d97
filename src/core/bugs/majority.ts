// A deliberate bug that a user can turn on: servers take one server fewer than a majority for a quorum. It affects
// elections, commitment and reads alike.
//
// `override` replaces functions of the Raft core, and receives the originals as `correct`. `report` marks the rule that
// was evaluated last, or is evaluated next, as broken in the Algorithm panel. `amendFact` corrects the records (facts)
// from which captions are written, so that they do not speak of a majority where there is none.

import { leaseExpiryTime } from '../raft/clients/reads.ts'
import { hasQuorum } from '../raft/model/configuration.ts'
import { matchIndexOf } from '../raft/model/majority.ts'
import { currentConfiguration, type Server } from '../raft/model/server.ts'
import { quorumSize } from './bugs.ts'
import { type BugPatch, LOST_ENTRY } from './patch.ts'

/** Bugs with the size of a quorum. There is only one. */
export const MAJORITY_BUGS = {
  countMinority: {
    section: '§5.2',
    rules: ['candidate.majority', 'leader.commit'],
    alsoAffects: ['preVote.majority', 'checkQuorum.stepDown', 'read.lease', 'read.confirm'],
    violates: ['ElectionSafety', 'Linearizability', ...LOST_ENTRY],
    override: (correct, report) => ({
      majoritySize: (voters) => quorumSize(voters, { countMinority: true }),
      // `majoritySize` is the whole bug. The functions below only report when the smaller quorum changes a decision.
      hasMajority(server, agrees, rule, context) {
        // Even the correct `hasMajority` uses the replaced `majoritySize`, whereas `hasQuorum` needs a true majority.
        const isQuorum = correct.hasMajority(server, agrees, rule, context)
        const isOnlyMinority =
          isQuorum && !hasQuorum(currentConfiguration(server), (id) => agrees(server, id))
        if (isOnlyMinority) report.breaksLast(context)
        return isQuorum
      },
      commit(server, n, context) {
        if (!isOnMajority(server, n)) report.breaksNext('leader.commit', context)
        correct.commit(server, n, context)
      },
      answerUnderLease(server, read, context) {
        const isLeaseValidWith = (procedures: typeof correct) =>
          leaseExpiryTime(server, { ...context, procedures }) > context.now
        if (isLeaseValidWith(context.procedures) && !isLeaseValidWith(correct))
          report.breaksNext('read.lease', context)
        return correct.answerUnderLease(server, read, context)
      },
    }),
    amendFact: (fact, isBugTriggered, server) => {
      if (fact.kind === 'BecameCandidate' && isBugTriggered) return { ...fact, why: 'FewPreVotes' }
      if (fact.kind === 'Committed' && !isOnMajority(server, fact.last)) return { ...fact, onMinority: true }
      if (fact.kind === 'CommitHeld' && !isOnMajority(server, fact.index))
        return { ...fact, storedBy: 'Minority' }
      const hasPeers = currentConfiguration(server).voters.length > 1
      return fact.kind === 'ReadStarted' && hasPeers ? { ...fact, askedOf: 'Minority' } : fact
    },
  },
} satisfies Record<string, BugPatch>

/** Whether a true majority stores the entry at `index`, according to the leader's matchIndex values. */
function isOnMajority(leader: Server, index: number): boolean {
  return hasQuorum(currentConfiguration(leader), (voter) => matchIndexOf(leader, voter) >= index)
}
