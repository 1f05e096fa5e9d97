import { t } from '#core/i18n/translate.ts'
import type { TraceRuleTexts } from './formatter.ts'

/** The text of the findings about a server’s term, persistent state and state machine. */
export const SERVER_STATE_FINDINGS = {
  TermIncreases: {
    name: t('currentTerm never decreases'),
    field: 'term',
    hint: t(
      'Check all code that sets currentTerm, and make sure that the term is saved before the server sends a message.',
    ),
    describe: (server, { term, oldTerm, isRestart }, f) => {
      const values = { server, term: f.term(term), oldTerm: f.term(oldTerm) }
      return [
        isRestart
          ? t(
              /* id: traceRestartedInOldTerm */ '{server} restarted in term {term}, though it had reached term {oldTerm}.',
              values,
            )
          : t(/* id: traceTermDecreased */ '{server} went from term {oldTerm} back to term {term}.', values),
        t(
          'A server that returns to an earlier term can vote twice, or accept a leader that has been replaced.',
        ),
      ]
    },
  },
  VoteIsKept: {
    name: t('votedFor is kept'),
    field: 'vote',
    hint: t(
      'Clear votedFor only when currentTerm increases, and save votedFor before the server sends a message.',
    ),
    describe: (server, { term, candidate, isRestart }, f) => {
      const name = f.server(candidate)
      const values = { server, candidate: name, isSelf: name === server, term: f.term(term) }
      return [
        isRestart
          ? t(
              '{server} lost its vote for {isSelf, select, true {itself} other {{candidate}}} in term {term} when it restarted.',
              values,
            )
          : t(
              '{server} cleared its vote for {isSelf, select, true {itself} other {{candidate}}} without leaving term {term}.',
              values,
            ),
        t('The server can now vote again in the same term, which can produce two leaders.'),
      ]
    },
  },
  LogIsKept: {
    name: t('the log survives a restart'),
    field: 'log',
    hint: t(
      'Make sure that every change to the log is saved before the server replies, and check how the log is read back.',
    ),
    describe: (server, { first, last, isCounted }, f) => [
      t('{server} lost {entries} when it restarted.', { server, entries: f.entries(first, last) }),
      isCounted
        ? t(
            'It had acknowledged or committed entry {index}, so a leader may have counted that copy toward a majority.',
            { index: f.index(first) },
          )
        : t('This is safe only if no leader has counted a lost copy toward a majority.'),
    ],
  },
  StartsAsFollower: {
    name: t('servers start as followers'),
    field: 'role',
    hint: t('Do not save or restore the role. Only currentTerm, votedFor and the log are persistent.'),
    describe: (server, { role }) => [
      role === 'leader'
        ? t('{server} restarted as a leader.', { server })
        : t('{server} restarted as a candidate.', { server }),
      t('Every server starts as a follower.'),
    ],
  },
  AdoptsHigherTerm: {
    name: t('higher terms are adopted'),
    field: 'term',
    hint: t('Compare the term of every request and every reply with currentTerm before doing anything else.'),
    describe: (server, { peer, kind, term, messageTerm }, f) => [
      t('{server} stayed in term {term}, though {peer}’s {message} has term {messageTerm}.', {
        server,
        term: f.term(term),
        peer: f.server(peer),
        message: f.message(kind),
        messageTerm: f.term(messageTerm),
      }),
      t('A server that sees a higher term adopts it and becomes a follower.'),
    ],
  },
  CommitIndexIncreases: {
    name: t('commitIndex never decreases'),
    field: 'commit',
    hint: t('Never decrease commitIndex. If the server restarted here, add a “start” line.'),
    describe: (server, { commit, oldCommit }, f) => [
      t(/* id: traceCommitLowered */ '{server} lowered its commitIndex from {from} to {to}.', {
        server,
        from: f.index(oldCommit),
        to: f.index(commit),
      }),
      t('A committed entry stays committed, even if a delayed or shorter request does not include it.'),
    ],
  },
  AppliesCommitted: {
    name: t('only committed entries are applied'),
    field: 'index',
    hint: t('Check that the loop that applies entries stops at commitIndex.'),
    describe: (server, { index, commit }, f) => [
      t('{server} applied entry {index}, though its commitIndex was {commitIndex}.', {
        server,
        index: f.index(index),
        commitIndex: f.index(commit),
      }),
      t('A new leader can still replace an entry that is not committed.'),
    ],
  },
  AppliesInOrder: {
    name: t('entries are applied in order'),
    field: 'index',
    hint: t(
      'Check how lastApplied is updated, including by snapshots, and make sure that only one thread applies entries.',
    ),
    describe: (server, { index, lastIndex }, f) => {
      const values = { server, index: f.index(index), previous: f.index(lastIndex) }
      return [
        index === lastIndex
          ? t(/* id: traceAppliedTwice */ '{server} applied entry {index} twice.', values)
          : t('{server} applied entry {index} right after entry {previous}.', values),
        t('State machines stay identical only if each applies every entry once, in log order.'),
      ]
    },
  },
  RejectsStaleTerm: {
    name: t('requests from earlier terms are rejected'),
    field: 'Term',
    hint: t('Begin each handler by rejecting a request whose term is lower than currentTerm.'),
    describe: (server, { peer, kind, term, messageTerm }, f) => [
      t(
        '{server} accepted {peer}’s {message} from term {messageTerm}, though it was already in term {term}.',
        {
          server,
          peer: f.server(peer),
          message: f.message(kind),
          messageTerm: f.term(messageTerm),
          term: f.term(term),
        },
      ),
      t('The sender’s term is over, and a later leader may have made different decisions.'),
    ],
  },
} satisfies Partial<TraceRuleTexts>
