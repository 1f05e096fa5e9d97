import { leaseExpiryTime } from '../raft/clients/reads.ts'
import { hasQuorum as hasTrueMajority } from '../raft/model/configuration.ts'
import { matchIndexOf } from '../raft/model/majority.ts'
import { currentConfiguration, type Server } from '../raft/model/server.ts'
import { quorumSize } from './bugs.ts'
import { type BugPatch, LOST_ENTRY } from './patch.ts'

/** The bug in which servers take one server fewer than a majority for a quorum, in elections, commitment and reads. */
export const MAJORITY_BUGS = {
  countMinority: {
    section: '§5.2',
    // The bug breaks `rules` outright. It can also change the outcome of the rules in `alsoAffects`.
    rules: ['candidate.majority', 'leader.commit'],
    alsoAffects: ['preVote.majority', 'checkQuorum.stepDown', 'read.lease', 'read.confirm'],
    violates: ['ElectionSafety', 'Linearizability', ...LOST_ENTRY],
    override: (correct, report) => ({
      majoritySize: (voters) => quorumSize(voters, { countMinority: true }),
      // `majoritySize` is the whole bug. The functions below only report when the smaller quorum changes a decision.
      hasMajority(server, agrees, rule, context) {
        // `correct.hasMajority` calls the replaced `majoritySize`, so it accepts the smaller quorum too.
        const hasSmallerQuorum = correct.hasMajority(server, agrees, rule, context)
        const isOnlyMinority =
          hasSmallerQuorum && !hasTrueMajority(currentConfiguration(server), (id) => agrees(server, id))
        if (isOnlyMinority) report.breaksLast(context)
        return hasSmallerQuorum
      },
      commit(server, n, context) {
        if (!isOnMajority(server, n)) report.breaksNext('leader.commit', context)
        correct.commit(server, n, context)
      },
      answerUnderLease(server, read, context) {
        const isLeaseValidWith = (procedures: typeof correct) =>
          leaseExpiryTime(server, { ...context, procedures }) > context.now
        const buggy = context.procedures
        const isValidOnlyWithBug = isLeaseValidWith(buggy) && !isLeaseValidWith(correct)
        if (isValidOnlyWithBug) report.breaksNext('read.lease', context)
        return correct.answerUnderLease(server, read, context)
      },
    }),
    // Correct the facts so that no caption speaks of a majority where there is none.
    amendFact: (fact, isBugTriggered, server) => {
      // The server started an election with pre-votes from only a minority.
      if (fact.kind === 'BecameCandidate' && isBugTriggered) return { ...fact, why: 'FewPreVotes' }
      if (fact.kind === 'Committed' && !isOnMajority(server, fact.last)) return { ...fact, onMinority: true }
      // The leader counted a quorum for an entry, but holds back the commit because the entry is from an earlier term.
      if (fact.kind === 'CommitHeld' && !isOnMajority(server, fact.index))
        return { ...fact, storedBy: 'Minority' }
      // Before a read, the leader asks a quorum to confirm that it still leads. A quorum never shrinks below one
      // server, so a sole voter is still a true majority.
      const isQuorumShrunk = currentConfiguration(server).voters.length > 1
      if (fact.kind === 'ReadStarted' && isQuorumShrunk) return { ...fact, askedOf: 'Minority' }
      return fact
    },
  },
} satisfies Record<string, BugPatch>

/** Whether a true majority stores the entry at `index`, according to the leader's matchIndex values. */
function isOnMajority(leader: Server, index: number): boolean {
  return hasTrueMajority(currentConfiguration(leader), (voter) => matchIndexOf(leader, voter) >= index)
}
