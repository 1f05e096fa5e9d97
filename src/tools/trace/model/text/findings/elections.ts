import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { TraceRuleTexts } from './formatter.ts'

/** The text for each election rule, by the rule's ID. */
export const ELECTION_FINDINGS = {
  VotesOncePerTerm: {
    name: t('one vote per term'),
    field: 'VoteGranted',
    hint: t(
      'Check how the RequestVote handler tests votedFor, and where votedFor is cleared, saved and restored.',
    ),
    safeVariant: t(
      'This is safe only if a candidate that gives its vote away never goes on to win that term.',
    ),
    describe: (server, details, format) => {
      const [candidate, first] = [format.server(details.candidate), format.server(details.first)]
      const values = { server, candidate, first, term: format.term(details.term) }
      const describeVotes = () => {
        if (candidate === server)
          return t('{server} voted for itself in term {term}, though it had voted for {first}.', values)
        if (first === server)
          return t('{server} voted for {candidate} in term {term}, though it had voted for itself.', values)
        return t(
          /* id: traceVotedTwice */ '{server} voted for {candidate} in term {term}, though it had voted for {first}.',
          values,
        )
      }
      return [
        describeVotes(),
        t('If a server votes twice in a term, two candidates can each get a majority.'),
      ]
    },
  },
  VotesForUpToDateLog: {
    name: t('the election restriction'),
    field: 'VoteGranted',
    hint: t(
      'Check that every path that grants a vote compares the logs: lastLogTerm first, and lastLogIndex only if the terms are equal.',
    ),
    describe: (server, { peer, own: voterLast, theirs: candidateLast, isLogKnown }, format) => [
      t(
        /* id: traceVotedForStaleLog */ '{server} voted for {candidate}, though {server}’s log is more up-to-date.',
        {
          server,
          candidate: format.server(peer),
        },
      ),
      joinSentences(
        isLogKnown
          ? format.describeLogEnd(server, voterLast)
          : t('{server} had acknowledged {entry}.', { server, entry: format.entry(voterLast) }),
        format.describeLogEnd(format.server(peer), candidateLast),
      ),
    ],
  },
  RecordsVote: {
    name: t('votes are recorded'),
    field: 'vote',
    hint: t('Check that the RequestVote handler sets votedFor before it replies.'),
    describe: (server, { peer, term }, format) => [
      t('{server} voted for {candidate} in term {term}, but did not record the vote in votedFor.', {
        server,
        candidate: format.server(peer),
        term: format.term(term),
      }),
      t('The server can now vote again in the same term, which can produce two leaders.'),
    ],
  },
  GrantsVote: {
    name: t('votes are not refused without reason'),
    field: 'VoteGranted',
    hint: t(
      'Check the conditions for a vote. Compare lastLogTerm before lastLogIndex, and grant the vote even if the logs are equally up-to-date or the same candidate asks again.',
    ),
    describe: (server, { peer, term }, format) => [
      t('{server} refused to vote for {candidate} in term {term}, though Figure 2 says to grant the vote.', {
        server,
        candidate: format.server(peer),
        term: format.term(term),
      }),
      t(
        'The server had not voted for anyone else in this term, and the candidate’s log is at least as up-to-date as its own.',
      ),
    ],
  },
  ElectionIncrementsTerm: {
    name: t('each election has a new term'),
    field: 'term',
    hint: t('Increment currentTerm at every election timeout, even if the server is already a candidate.'),
    describe: (server, { term }, format) => [
      t('{server} started an election without advancing beyond term {term}.', {
        server,
        term: format.term(term),
      }),
      t(
        'Servers that have already voted in that term cannot change their votes, so a split vote may never end.',
      ),
    ],
  },
  VotesForItself: {
    name: t('a candidate votes for itself'),
    field: 'vote',
    hint: t('Set votedFor to the server’s own ID when it starts an election.'),
    safeVariant: t('This is safe only if the server refuses other candidates for the rest of the term.'),
    describe: (server, { term }, format) => [
      t('{server} asked for votes in term {term}, but did not record its own vote in votedFor.', {
        server,
        term: format.term(term),
      }),
      t('The server can now vote again in the same term, which can produce two leaders.'),
    ],
  },
  LeaderStartsNoElection: {
    name: t('a leader starts no election'),
    field: 'role',
    hint: t(
      'Ignore the election timer while the server leads. If it stepped down or restarted first, record that with a “state” or “start” line.',
    ),
    describe: (server, { term }, format) => [
      t('{server} started an election while it was the leader of term {term}.', {
        server,
        term: format.term(term),
      }),
      t('This ends its own term, and the cluster has no leader until the election is over.'),
    ],
  },
  RequestVoteMatchesLog: {
    name: t('RequestVote describes the candidate’s log'),
    field: 'LastLogIndex',
    hint: t(
      'Take lastLogIndex and lastLogTerm from the last entry in the log, or from the snapshot if the log is empty.',
    ),
    safeVariant: t('These values cannot win extra votes, but they may cost some.'),
    describe: (server, { own: actual, claimed }, format) => {
      const values = {
        server,
        term: format.term(claimed.term),
        claimed: format.entry(claimed),
        entry: format.entry(actual),
        isEmpty: actual.index === 0,
      }
      const describeMismatch = () => {
        if (claimed.index > 0)
          return t(
            '{server}’s RequestVote says that its log ends with {claimed}, but the log {isEmpty, select, true {is empty} other {ends with {entry}}}.',
            values,
          )
        if (claimed.term > 0)
          return t(
            '{server}’s RequestVote has lastLogTerm {term}, but its log {isEmpty, select, true {is empty} other {ends with {entry}}}.',
            values,
          )
        return t('{server}’s RequestVote says that its log is empty, but the log ends with {entry}.', values)
      }
      return [describeMismatch(), t('Voters rely on these values to decide whose log is more up-to-date.')]
    },
  },
  ElectedByMajority: {
    name: t('a leader needs a majority of votes'),
    field: 'role',
    hint: t(
      'Count each server’s vote only once, count only replies to this term’s requests, and step down on seeing a higher term.',
    ),
    describe: (server, { term, supporters, servers, keptRole, isAheadOfReplies }, format) => {
      const values = {
        server,
        term: format.term(term),
        count: servers,
        supporters: format.servers(supporters),
      }
      const describePromotion = () => {
        if (keptRole) return t('{server} remained leader when it moved to term {term}.', values)
        return isAheadOfReplies
          ? t('{server} became leader of term {term} before it had received a majority of votes.', values)
          : t('{server} became leader of term {term} without a majority of votes.', values)
      }
      return [
        describePromotion(),
        isAheadOfReplies
          ? t(
              'Of the {count} servers, it had votes only from {supporters}. Enough others had voted for it, but their replies had not arrived.',
              values,
            )
          : t('Of the {count} servers, it had the support of only {supporters} in that term.', values),
      ]
    },
  },
  ElectedAsCandidate: {
    name: t('only a candidate becomes leader'),
    field: 'role',
    hint: t('Count a vote only if the server is still a candidate in the term in which it sent the request.'),
    describe: (server, { term }, format) => [
      t('{server} went from follower to leader within term {term}.', { server, term: format.term(term) }),
      t('A server that has stepped down or restarted must win a new election to become leader.'),
    ],
  },
  CandidateStepsDown: {
    name: t('candidates step down'),
    field: 'role',
    hint: t(
      'Become a follower on seeing a higher term, or on receiving an AppendEntries request whose term equals currentTerm.',
    ),
    describe: (server, { peer, term, kind }, format) => [
      t('{server} remained a candidate after receiving {peer}’s {message} in term {term}.', {
        server,
        peer: format.server(peer),
        message: format.message(kind),
        term: format.term(term),
      }),
      kind === 'AppendEntries'
        ? t('The term already has a leader, and another election would disrupt the cluster.')
        : t('It did not start an election in that term, so it should be a follower.'),
    ],
  },
} satisfies Partial<TraceRuleTexts>
