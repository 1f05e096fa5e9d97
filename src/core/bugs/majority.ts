import { leaseExpiryTime } from '../raft/clients/reads.ts'
import { hasQuorum } from '../raft/model/configuration.ts'
import { matchIndexOf } from '../raft/model/majority.ts'
import { currentConfiguration, type Server } from '../raft/model/server.ts'
import { quorumSize } from './bugs.ts'
import { type BugPatch, LOST_ENTRY } from './patch.ts'

/** The bug in the one definition that elections, commitment and reads share. */
export const MAJORITY_BUGS = {
  countMinority: {
    section: '§5.2',
    rules: ['candidate.majority', 'leader.commit'],
    alsoAffects: ['preVote.majority', 'checkQuorum.stepDown', 'read.lease', 'read.confirm'],
    violates: ['ElectionSafety', 'Linearizability', ...LOST_ENTRY],
    override: (correct, report) => ({
      majoritySize: (voters) => quorumSize(voters, { countMinority: true }),
      // The other procedures only report when that made a difference.
      hasMajority(server, agrees, rule, context) {
        const isQuorum = correct.hasMajority(server, agrees, rule, context)
        if (isQuorum && !hasQuorum(currentConfiguration(server), (id) => agrees(server, id)))
          report.breaksLast(context)
        return isQuorum
      },
      commit(server, n, context) {
        if (!isOnMajority(server, n)) report.breaksNext('leader.commit', context)
        correct.commit(server, n, context)
      },
      answerUnderLease(server, read, context) {
        const isValid = (procedures: typeof correct) =>
          leaseExpiryTime(server, { ...context, procedures }) > context.now
        if (isValid(context.procedures) && !isValid(correct)) report.breaksNext('read.lease', context)
        return correct.answerUnderLease(server, read, context)
      },
    }),
    amendFact: (fact, isReported, server) => {
      if (fact.kind === 'BecameCandidate' && isReported) return { ...fact, why: 'FewPreVotes' }
      if (fact.kind === 'Committed' && !isOnMajority(server, fact.last)) return { ...fact, onMinority: true }
      if (fact.kind === 'CommitHeld' && !isOnMajority(server, fact.index))
        return { ...fact, storedBy: 'Minority' }
      const hasPeers = currentConfiguration(server).voters.length > 1
      return fact.kind === 'ReadStarted' && hasPeers ? { ...fact, askedOf: 'Minority' } : fact
    },
  },
} satisfies Record<string, BugPatch>

function isOnMajority(leader: Server, index: number): boolean {
  return hasQuorum(currentConfiguration(leader), (voter) => matchIndexOf(leader, voter) >= index)
}
