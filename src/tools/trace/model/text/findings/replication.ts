import { t } from '#core/i18n/translate.ts'
import type { TraceRuleTexts } from './formatter.ts'

/** The text for each rule about replicating, committing or compacting the log, by the rule's ID. */
export const REPLICATION_FINDINGS = {
  ConsistencyCheck: {
    name: t('the consistency check'),
    field: 'Success',
    hint: t(
      'Reject AppendEntries requests, including heartbeats, unless the log has an entry at prevLogIndex whose term is prevLogTerm.',
    ),
    safeVariant: t(
      'This heartbeat changed nothing, which is safe only if the leader does not take the reply as a match.',
    ),
    describe: (server, { peer, prev, ownTerm, length }, format) => {
      const values = { server, index: format.index(prev.index), term: format.term(prev.term) }
      const sentence = t(
        '{server} accepted {leader}’s AppendEntries, though {server}’s log does not match at prevLogIndex.',
        { server, leader: format.server(peer) },
      )
      const describeMismatch = () => {
        if (ownTerm !== null)
          return t('prevLogTerm is {term}, but {server}’s entry {index} is from term {ownTerm}.', {
            ...values,
            ownTerm: format.term(ownTerm),
          })
        if (length === 0) return t('prevLogIndex is {index}, but {server}’s log is empty.', values)
        return t('prevLogIndex is {index}, but {server}’s log ends with entry {last}.', {
          ...values,
          last: format.index(length),
        })
      }
      return [sentence, describeMismatch()]
    },
  },
  AcceptsMatchingEntries: {
    name: t('matching entries are accepted'),
    field: 'Success',
    hint: t(
      'Check how prevLogIndex and prevLogTerm are tested, including at a snapshot boundary, and make sure that only conflicts truncate the log.',
    ),
    describe: (server, { peer, prev, acknowledgedIndex }, format) => {
      const values = { server, leader: format.server(peer), index: format.index(prev.index) }
      return acknowledgedIndex === null
        ? [
            t(
              '{server} rejected {leader}’s AppendEntries, though {server}’s log matches at prevLogIndex.',
              values,
            ),
            t('The request’s term is current, and prevLogIndex is {index}.', values),
          ]
        : [
            t(
              '{server} rejected a request with prevLogIndex {index} after acknowledging entry {acknowledged} in the same term.',
              { ...values, acknowledged: format.index(acknowledgedIndex) },
            ),
            t(
              'It may have deleted entries that the leader relies on. Add the “log” field to the trace to find out.',
            ),
          ]
    },
  },
  DeletesOnlyConflicts: {
    name: t('only conflicting entries are deleted'),
    field: 'log',
    hint: t(
      'Truncate the log only at an entry whose term differs from that of the leader’s entry. When installing a snapshot whose last entry matches the log, keep the entries that follow it.',
    ),
    describe: (server, { first, last, trigger, peer, wereUnneeded }, format) => {
      const values = { server, entries: format.entries(first, last), leader: format.server(peer) }
      const sentenceByTrigger = {
        appendEntries: t(
          '{server} deleted {entries}, though {leader}’s request showed no conflict there.',
          values,
        ),
        installSnapshot: t(
          '{server} deleted {entries} when it installed a snapshot whose last entry was already in its log.',
          values,
        ),
        compaction: t('{server} deleted {entries}, which its new snapshot does not cover.', values),
        election: t('{server} deleted {entries} when it became leader.', values),
        other: t('{server} deleted {entries} without a request from a leader.', values),
      }
      return [
        sentenceByTrigger[trigger],
        wereUnneeded
          ? t(
              'No leader needed those entries in this run, but the same code can delete committed entries when requests are reordered.',
            )
          : t('A leader may already have counted this server’s copy toward a majority.'),
      ]
    },
  },
  StoresEntries: {
    name: t('accepted entries are stored'),
    field: 'log',
    hint: t(
      'Compare each new entry with the log. At the first difference, truncate the log and append the remaining new entries.',
    ),
    describe: (server, { peer, entry, fault }, format) => {
      const values = { server, leader: format.server(peer), entry: format.entry(entry) }
      return fault === 'missing'
        ? [
            t('{server} acknowledged {entry}, but does not have it.', values),
            t('{leader} will assume that {server} has stored the entry.', values),
          ]
        : [
            t('{server} replaced a conflicting entry, but kept {entry}, which followed it.', values),
            t('All entries after a conflicting entry must be deleted too.'),
          ]
    },
  },
  AppendsOnlyLeaderEntries: {
    name: t('followers append only the leader’s entries'),
    field: 'log',
    hint: t('Skip entries that the log already has, and accept client commands only as leader.'),
    describe: (server, { index, term, isProposal }, format) => [
      isProposal
        ? t('{server} appended a command at index {index}, though it is not the leader.', {
            server,
            index: format.index(index),
          })
        : t('{server} appended {entry}, though the leader’s request has no entry at that index.', {
            server,
            entry: format.entry({ index, term }),
          }),
      t('Its log can now differ from the leader’s in a way that the consistency check does not detect.'),
    ],
  },
  FollowerCommitIndex: {
    name: t('a follower’s commitIndex'),
    field: 'commit',
    hint: t(
      'A follower advances commitIndex to min(leaderCommit, prevLogIndex + number of entries), and only if it accepts the request.',
    ),
    safeVariant: t(
      'This is safe only if the follower checks that its log matches the leader’s that far, as it does here.',
    ),
    describe: (server, { commit, limit, peer, leaderCommit }, format) => {
      const values = {
        server,
        index: format.commitIndex(commit),
        leader: format.server(peer),
        limit: format.commitIndex(limit),
      }
      if (peer === null)
        return [
          t('{server} advanced its commitIndex to {index} without a request from a leader.', values),
          t('Only a leader decides what is committed.'),
        ]
      return [
        limit === 0
          ? t(
              '{server} advanced its commitIndex to {index}, though {leader}’s request does not show that any of {server}’s entries are committed.',
              values,
            )
          : t(
              '{server} advanced its commitIndex to {index}, though {leader}’s request allows at most {limit}.',
              values,
            ),
        leaderCommit !== null && leaderCommit < commit
          ? t('leaderCommit is {index}.', { index: format.commitIndex(leaderCommit) })
          : t('Entries that the request has not verified can differ from the leader’s.'),
      ]
    },
  },
  SnapshotIsCommitted: {
    name: t('snapshots cover committed entries'),
    field: 'snap',
    hint: t('Check where lastIncludedIndex and lastIncludedTerm are set, and which entries stay in the log.'),
    describe: (server, { fault, index, term, other: conflictingTermOrCommitIndex }, format) => {
      const values = { server, index: format.index(index), term: format.term(term) }
      if (fault === 'wrongTerm')
        return [
          t(
            '{server}’s snapshot records term {term} for entry {index}, but that entry is from term {ownTerm}.',
            {
              ...values,
              ownTerm: format.term(conflictingTermOrCommitIndex),
            },
          ),
          t('Elections and the consistency check both rely on this term.'),
        ]
      if (fault === 'keptAfterConflict')
        return [
          t('{server} kept the entries beyond the end of a snapshot that conflicts with its log.', values),
          t('The snapshot ends with {entry}, but {server}’s entry there was from term {ownTerm}.', {
            server,
            entry: format.entry({ index, term }),
            ownTerm: format.term(conflictingTermOrCommitIndex),
          }),
        ]
      return [
        t('{server} took a snapshot through entry {index}, though its commitIndex was {commitIndex}.', {
          ...values,
          commitIndex: format.commitIndex(conflictingTermOrCommitIndex),
        }),
        t('A new leader can still replace an entry that is not committed.'),
      ]
    },
  },
  AppendsInOwnTerm: {
    name: t('new entries have the leader’s term'),
    field: 'log',
    hint: t('Give each new entry the leader’s currentTerm.'),
    describe: (server, { index, entryTerm, term }, format) => [
      t('{server} appended entry {index} with term {entryTerm}, though it is the leader of term {term}.', {
        server,
        index: format.index(index),
        entryTerm: format.term(entryTerm),
        term: format.term(term),
      }),
      t('Another leader may have created a different entry with the same index and term.'),
    ],
  },
  OnlyLeaderSendsRequests: {
    name: t('only a leader sends AppendEntries'),
    field: 'Term',
    hint: t('Build the whole request under the lock, after checking that the server is still the leader.'),
    describe: (server, { term, kind }, format) => [
      t('{server} sent {message} in term {term}, though it had stepped down on entering that term.', {
        server,
        message: format.message(kind),
        term: format.term(term),
      }),
      t('The receiver takes it for that term’s leader, and can replace committed entries with the sender’s.'),
    ],
  },
  RequestMatchesLeader: {
    name: t('requests match the leader’s state'),
    hint: t('Build the whole request under the lock, after checking that the server is still the leader.'),
    describe: (server, details, format) => {
      const follower = format.server(details.peer)
      if (details.fault === 'entry') {
        const { index, termInRequest, termInLog } = details
        const isMissingFromLeaderLog = termInLog < 0
        return [
          t(
            '{server}’s request to {follower} refers to {entry}, which was not in {server}’s log while it was leader.',
            { server, follower, entry: format.entry({ index, term: termInRequest }) },
          ),
          isMissingFromLeaderLog
            ? t('Its log had no entry at that index.')
            : t('The leader’s entry at that index was from term {term}.', {
                term: format.term(termInLog),
              }),
        ]
      }
      const { index: leaderCommit, highestCommit } = details
      return [
        t(
          '{server} sent {follower} a leaderCommit of {index}, though its own commitIndex was at most {commitIndex}.',
          {
            server,
            follower,
            index: format.commitIndex(leaderCommit),
            commitIndex: format.commitIndex(highestCommit),
          },
        ),
        t('{follower} may apply entries that a later leader replaces.', { follower }),
      ]
    },
  },
  CommitsOwnTerm: {
    name: t('leaders commit entries of their own term'),
    field: 'commit',
    hint: t('Advance commitIndex to N only if log[N].term equals currentTerm.'),
    safeVariant: t(
      'This is safe only if the leader always waits, as it seems to here, until every server stores the entry.',
    ),
    describe: (server, { index, entryTerm, term }, format) => [
      t('{server} committed {entry} directly, though it is the leader of term {term}.', {
        server,
        entry: format.entry({ index, term: entryTerm }),
        term: format.term(term),
      }),
      t('An entry from an earlier term can be overwritten even when a majority stores it (Figure 8).'),
    ],
  },
  CommitsOnMajority: {
    name: t('commitment needs a majority'),
    field: 'commit',
    hint: t(
      'Set matchIndex from the request that was acknowledged, not from the current log, and check how the majority is computed.',
    ),
    describe: (server, { index, supporters, servers: serverCount, isAheadOfReplies }, format) => {
      const values = {
        server,
        index: format.index(index),
        count: serverCount,
        supporters: format.servers(supporters),
      }
      if (isAheadOfReplies)
        return [
          t('{server} committed entry {index} before a majority had acknowledged it.', values),
          t(
            'Of the {count} servers, only {supporters} could be counted toward a majority. Enough others had the entry, but their replies had not arrived.',
            values,
          ),
        ]
      return [
        t('{server} committed entry {index}, though it was not stored on a majority.', values),
        supporters.length > 0
          ? t(
              'Of {count, plural, one {# server} other {# servers}}, only {supporters} had the entry.',
              values,
            )
          : t('Of {count, plural, one {# server} other {# servers}}, none had the entry.', values),
      ]
    },
  },
} satisfies Partial<TraceRuleTexts>
