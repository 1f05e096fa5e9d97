import { t } from '../../i18n/translate.ts'
import {
  crashServer,
  cutLink,
  delayNthMessage as delay,
  dropNthMessage,
  HEAL_NETWORK,
  initialDiskState,
  isolateServer,
  restartServer,
  setClockRate,
  expireElectionTimer as timeOut,
} from '../../simulation/model/script-builders.ts'
import type { BugText } from './bug.ts'
import { type Demonstration, disconnect, put } from './demonstration.ts'

/** S1 and S2 start an election for the same term at the same time, and both win. */
const TWO_CANDIDATES: Demonstration = {
  script: [[1, timeOut(1), timeOut(2)]],
  outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 21 },
}

/** S1 and S3 cannot reach each other. S2 votes for S1, restarts, and then votes for S3 in the same term. */
const RESTART_BETWEEN_VOTES: Demonstration = {
  script: [
    [1, ...disconnect(1, 3), timeOut(1)],
    [25, crashServer(2)],
    [35, restartServer(2)],
    [40, timeOut(3)],
  ],
  outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 60 },
}

/** S1 leads term 1, and is cut off while S2 wins term 2. Afterward, S1 can reach only S3. */
const S1_IS_DEPOSED: Demonstration['script'] = [
  [1, timeOut(1)],
  [40, isolateServer(1), timeOut(2)],
  [75, HEAL_NETWORK, ...disconnect(1, 2)],
]

/** The text and demonstration of each bug that `core/bugs/elections.ts` implements. */
export const ELECTION_BUG_TEXT = {
  voteWithoutComparing: {
    label: t('Vote without comparing logs'),
    about: t(
      'A server votes without comparing logs. A leader can then lack a committed entry and erase it from other servers.',
    ),
    warning: t(
      'Leader Completeness can be violated. To see this, let a server miss a committed entry, then make it start an election.',
    ),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [45, isolateServer(3), put(1, 'x', '1')],
        [90, crashServer(1), HEAL_NETWORK],
        [100, timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 120 },
    },
  },
  voteTwice: {
    label: t('Vote twice in a term'),
    about: t('A server votes for every candidate that asks. One term can then have two leaders.'),
    warning: t(
      'Election Safety can be violated. To see this, let two servers start an election at the same time.',
    ),
    demonstration: TWO_CANDIDATES,
  },
  forgetTerm: {
    label: t('Forget the term on restart'),
    about: t('A restarted server begins at term 0 and can vote again in old terms.'),
    warning: t('Terms can go backward. To see this, restart a server whose term is above 0.'),
    demonstration: RESTART_BETWEEN_VOTES,
  },
  forgetVote: {
    label: t('Forget the vote on restart'),
    about: t('A restarted server can vote again in the same term. That term can then have two leaders.'),
    warning: t(
      'Election Safety can be violated. To see this, restart a voter between two candidates’ vote requests.',
    ),
    demonstration: RESTART_BETWEEN_VOTES,
  },
  compareLengthOnly: {
    label: t('Compare only log lengths'),
    about: t(
      'The longest log wins a vote, whatever its last term. A deposed leader with many uncommitted entries can then win and erase committed ones.',
    ),
    warning: t(
      'Leader Completeness can be violated. To see this, send commands to a leader that is cut off, let a new leader commit fewer entries, then make the old leader start an election.',
    ),
    demonstration: {
      initial: [initialDiskState(1, 3, ''), initialDiskState(1, 3, ''), initialDiskState(1, 3, '11')],
      script: [
        [1, isolateServer(3), timeOut(1)],
        [45, put(1, 'x', '2')],
        [90, crashServer(1), HEAL_NETWORK],
        // S3's first election is for term 2, in which S2 has already voted. S3 wins its second election.
        [100, timeOut(3)],
        [130, timeOut(3)],
      ],
      outcome: { kind: 'violation', property: 'LeaderCompleteness', atMs: 150 },
    },
  },
  countLateVotes: {
    label: t('Count late votes'),
    about: t(
      'A candidate counts a delayed vote from one of its earlier elections. That voter may support another server in the current term.',
    ),
    warning: t(
      'Election Safety can be violated. To see this, delay a vote until its candidate has started another election.',
    ),
    demonstration: {
      script: [
        [1, cutLink(1, 3), timeOut(1)],
        [12, delay(2, 1, 1, 50)],
        [20, cutLink(1, 2), timeOut(2), dropNthMessage(2, 1, 2)],
        [41, dropNthMessage(2, 1, 3)],
        [50, timeOut(1)],
      ],
      outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 71 },
    },
  },
  clearVoteOnStepDown: {
    label: t('Clear the vote on stepping down'),
    about: t(
      'A candidate that yields to this term’s leader forgets its vote and can vote again. With PreVote, one of the leader’s own voters can do so, and the term can have two leaders.',
    ),
    warning: t(
      'A server can vote twice in a term. To see two leaders, turn on PreVote, make a voter time out just before the winner’s first heartbeat, and then deliver a rival’s vote request.',
    ),
    // S2 votes for S1, times out just before S1's first heartbeat and yields to S1. Then S3's vote request arrives.
    demonstration: {
      settings: { preVote: true },
      script: [
        [1, ...disconnect(1, 3), timeOut(1), timeOut(3)],
        [22, delay(3, 2, 2, 30)],
        [45, timeOut(2)],
      ],
      outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 71 },
    },
  },
  clearVoteOnAppend: {
    label: t('Clear the vote on every AppendEntries'),
    about: t(
      'A server treats AppendEntries from its own term like one from a higher term, and clears votedFor. The leader’s voters can then vote for a rival, and the term can have two leaders.',
    ),
    // S2 votes for S1 and forgets that vote on S1's first heartbeat. Then S3's vote request arrives.
    demonstration: {
      script: [
        [1, ...disconnect(1, 3), timeOut(1), timeOut(3)],
        [2, delay(3, 2, 1, 30)],
      ],
      outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 51 },
    },
  },
  resetTimerOnRefusal: {
    label: t('Reset the timer on refusing a vote'),
    about: t(
      'Every vote request resets the election timer. A candidate that cannot win can then keep the servers that could from ever timing out.',
    ),
    warning: t(
      'Elections can stall. To see this, crash the leader and let a server with an outdated log keep timing out first.',
    ),
    // Only S2 can win, but S3's clock runs at double speed, so S3 times out first, again and again.
    demonstration: {
      initial: [initialDiskState(1, 1, '11'), initialDiskState(1, 1, '11'), initialDiskState(1, 1, '1')],
      script: [[1, crashServer(1), setClockRate(3, 2000)]],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 0, atMs: 1000 },
    },
  },
  voteInOldTerm: {
    label: t('Vote for a candidate from an older term'),
    about: t(
      'A server spends this term’s vote on an election that is over, so a current candidate cannot get it. The old candidate still sees the higher term in the reply and gives up.',
    ),
    warning: t(
      'Elections can take longer. To see this, let an old vote request reach a server that has not yet voted in its current term.',
    ),
    // S2 is already in term 2, and gives that term's vote to S1's request from term 1. S3 needed that vote.
    demonstration: {
      initial: [initialDiskState(0, null, ''), initialDiskState(2, null, ''), initialDiskState(1, null, '')],
      script: [
        [1, timeOut(1)],
        [5, crashServer(1), timeOut(3)],
      ],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 0, atMs: 150 },
    },
  },
  skipRecordingVote: {
    label: t('Grant a vote without recording it'),
    about: t(
      'A server grants its vote but leaves votedFor empty. It then votes for the next candidate too, and the term can have two leaders.',
    ),
    warning: t(
      'Election Safety can be violated. To see this, let two servers start an election at the same time.',
    ),
    demonstration: TWO_CANDIDATES,
  },
  skipOwnVote: {
    label: t('Do not vote for itself'),
    about: t(
      'A candidate neither casts nor counts its own vote. That is safe, but it needs a whole majority from the other servers, so the cluster tolerates one failure fewer.',
    ),
    warning: t('Elections can stall. To see this, leave only a bare majority of the servers running.'),
    // Two of three servers are up, but each can get only the other's vote.
    demonstration: {
      script: [[1, crashServer(3), timeOut(1)]],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 0, atMs: 1000 },
    },
  },
  skipRecordingOwnVote: {
    label: t('Count its own vote without recording it'),
    about: t(
      'A candidate counts its own vote but leaves votedFor empty. Two candidates can then vote for each other, and both win.',
    ),
    warning: t(
      'Election Safety can be violated. To see this, let two servers start an election at the same time.',
    ),
    // S3 is down, so the two candidates have only each other's votes.
    demonstration: { ...TWO_CANDIDATES, script: [[1, crashServer(3), timeOut(1), timeOut(2)]] },
  },
  retryInSameTerm: {
    label: t('Retry an election in the same term'),
    about: t(
      'A candidate that times out asks again without incrementing its term. The votes of that term are already cast, so if every server is a candidate, the split vote never ends.',
    ),
    warning: t(
      'Elections can stall. To see this, turn off PreVote and let all servers start an election at the same time.',
    ),
    demonstration: {
      script: [
        [1, timeOut(1), timeOut(2), timeOut(3)],
        [200, put(2, 'x', '1')],
      ],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 0, atMs: 700 },
    },
  },
  ignoreElectionTimeout: {
    label: t('Ignore the election timeout'),
    about: t(
      'A follower whose timer expires just keeps waiting. Nobody replaces a leader that has failed, unless you force a timeout.',
    ),
    warning: t('Followers start no elections on their own. To see this, crash the leader.'),
    demonstration: {
      script: [
        [1, timeOut(1)],
        [50, crashServer(1)],
        [300, put(3, 'x', '1')],
      ],
      outcome: { kind: 'stall', missing: 'BecameLeader', fromMs: 50, atMs: 700 },
    },
  },
  leadInHigherTerm: {
    label: t('Keep leading in a higher term'),
    about: t(
      'A leader adopts a higher term but does not step down. It then leads a term that it never won, and that another server may have won.',
    ),
    warning: t(
      'Election Safety can be violated. To see this, cut off the leader until another is elected, then let it reach a follower.',
    ),
    demonstration: {
      script: S1_IS_DEPOSED,
      outcome: { kind: 'violation', property: 'ElectionSafety', atMs: 91 },
    },
  },
  ignoreTermsInReplies: {
    label: t('Ignore higher terms in replies'),
    about: t(
      'A deposed leader keeps leading until a request brings it the new term. That is safe, because nobody in the new term accepts its entries, but its clients wait in vain.',
    ),
    // The client's command is stuck in S1's log until the client times out.
    demonstration: {
      script: [...S1_IS_DEPOSED, [145, put(1, 'x', '1')]],
      outcome: { kind: 'stall', missing: 'Committed', fromMs: 145, atMs: 390 },
    },
  },
} satisfies Record<string, BugText>
