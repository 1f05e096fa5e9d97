import type { ServerId } from '#core/base/ids.ts'
import type { BasicRuleId } from '#core/raft/model/rules.ts'
import {
  checkQuorum,
  entryOf,
  expected,
  hasSameLog,
  isUndecided,
  latestOf,
  messageTerm,
  type ObservedStep,
  peerOf,
  type RuleOracles,
  received,
  same,
  staleTerm,
  termOf,
  timeout,
  votes,
} from './observed-step.ts'

/** The oracles of the rules in Figure 2. */
export const BASIC_RULE_ORACLES: RuleOracles<BasicRuleId> = {
  'appendEntries.term': (terms, step, outcome) =>
    step.settings.acceptStaleLeader && step.before.role === 'follower'
      ? [
          terms.term === messageTerm(step) && terms.currentTerm === step.after.currentTerm,
          outcome === expected(terms.term < step.before.currentTerm, true),
          step.after.leaderId === received(step).from,
        ]
      : staleTerm(terms, step, outcome),
  'appendEntries.prevLog': ({ prevLogIndex, prevLogTerm, ownTerm, lastIndex }, step, outcome) => {
    const { before, settings } = step
    const request = received(step, 'AppendEntries')
    const differs = ownTerm !== null && ownTerm !== prevLogTerm
    return [
      prevLogIndex === request.prevLogIndex && prevLogTerm === request.prevLogTerm,
      ownTerm === termOf(before, prevLogIndex) && lastIndex === before.log.length,
      outcome === expected(differs || prevLogIndex > lastIndex, differs && settings.skipConsistencyCheck),
      outcome !== 'effect' || hasSameLog(step),
    ]
  },
  'appendEntries.truncate': ({ erased }, step, outcome) => {
    const { before, after, settings } = step
    const conflict = received(step, 'AppendEntries').entries.find(
      ({ index, term }) => (termOf(before, index) ?? term) !== term,
    )
    if (erased === null)
      return [outcome === 'none', conflict === undefined, after.logVersion === before.logVersion]
    return [
      erased.last === before.log.length && erased.ownTerm === termOf(before, erased.first),
      erased.leaderTerm === termOf(after, erased.first),
      outcome === expected(true, conflict === undefined),
      conflict === undefined
        ? settings.truncateAlways && after.log.length === erased.first - 1
        : conflict.index === erased.first,
    ]
  },
  'appendEntries.append': ({ entryCount, appended }, step, outcome) => {
    const { entries } = received(step, 'AppendEntries')
    const added = entries.filter(({ index }) => termOf(step.after, index) !== termOf(step.before, index))
    if (
      step.settings.appendDuplicates &&
      added.length === 0 &&
      step.after.log.length > step.before.log.length
    )
      return [
        outcome === 'broken' && entryCount === entries.length,
        same(appended, { first: step.before.log.length + 1, last: step.after.log.length }),
        entries.every(
          ({ command }, i) => entryOf(step.after, step.before.log.length + 1 + i)?.command === command,
        ),
      ]
    return [
      entryCount === entries.length,
      outcome === expected(added.length > 0),
      appended?.first === added[0]?.index,
      appended === null || appended.last === step.after.log.length,
    ]
  },
  'appendEntries.commit': ({ leaderCommit, lastNewIndex, commitIndex, to }, step, outcome) => {
    const request = received(step, 'AppendEntries')
    const isRejected = step.evaluations.some(
      (other) => other.rule === 'appendEntries.prevLog' && other.outcome === 'effect',
    )
    if (step.after.commitIndex < step.before.commitIndex)
      return [
        step.settings.lowerCommitIndex && outcome === 'broken',
        leaderCommit === request.leaderCommit && leaderCommit <= commitIndex,
        commitIndex === step.before.commitIndex && to === step.after.commitIndex,
      ]
    const isUnverified = isRejected || step.after.commitIndex > lastNewIndex
    return [
      leaderCommit === request.leaderCommit && lastNewIndex === request.prevLogIndex + request.entries.length,
      commitIndex === step.before.commitIndex && step.after.commitIndex === Math.max(commitIndex, to),
      outcome === expected(step.after.commitIndex > commitIndex, isUnverified),
    ]
  },

  'requestVote.term': (terms, step, outcome) => {
    const { before, after, settings } = step
    const mayVote =
      settings.voteInOldTerm && before.votedFor === null && received(step).kind === 'RequestVote'
    if (!mayVote || terms.term >= before.currentTerm) return staleTerm(terms, step, outcome)
    return [outcome === 'broken', terms.term === messageTerm(step), terms.currentTerm === after.currentTerm]
  },
  'requestVote.votedFor': ({ term, candidateId, rival }, step, outcome) => {
    const { currentTerm, votedFor } = step.before
    return [
      term === Math.max(messageTerm(step) ?? 0, currentTerm) && candidateId === received(step).from,
      rival === (term === currentTerm && votedFor !== candidateId ? votedFor : null),
      outcome === expected(rival !== null, step.settings.voteTwice),
      outcome !== 'effect' || step.after.votedFor === rival,
    ]
  },
  'requestVote.upToDate': ({ own, candidate }, step, outcome) => {
    const { before, after, settings } = step
    const { lastLogIndex, lastLogTerm, from } = received(step, 'RequestVote', 'PreVote')
    const isSkipped =
      settings.voteWithoutComparing ||
      (settings.ignoreSnapshotBoundary &&
        !settings.compareLengthOnly &&
        own.index === before.log.lastCompactedIndex)
    const isBehind = (own.term - lastLogTerm || own.index - lastLogIndex) > 0
    const comparesLengths = settings.compareLengthOnly && !settings.voteWithoutComparing
    const isByLength = comparesLengths && isBehind !== lastLogIndex < own.index
    return [
      own.index === before.log.length && own.term === termOf(before, own.index),
      candidate.index === lastLogIndex && candidate.term === lastLogTerm,
      outcome === (isByLength ? 'broken' : expected(isBehind, isSkipped)),
      outcome !== 'effect' || after.votedFor !== from || before.votedFor === from,
    ]
  },
  'requestVote.grant': ({ candidateId, isRepeated }, step, outcome) => [
    outcome === expected(true, step.after.votedFor !== candidateId),
    candidateId === received(step, 'RequestVote').from,
    isRepeated ===
      (step.before.votedFor === candidateId && step.before.currentTerm === step.after.currentTerm),
  ],

  'server.higherTerm': ({ term, currentTerm, role }, step, outcome) => [
    term === messageTerm(step) && currentTerm === step.before.currentTerm && role === step.before.role,
    outcome ===
      (losesVoteOnAppend(step)
        ? 'broken'
        : expected(
            term > currentTerm,
            (step.settings.ignoreTermsInReplies && received(step).kind.endsWith('Reply')) ||
              (step.settings.leadInHigherTerm && role === 'leader'),
          )),
    !losesVoteOnAppend(step) || step.after.votedFor === null,
    outcome !== 'effect' || step.after.currentTerm >= term,
  ],
  'server.apply': ({ commitIndex, lastApplied, to }, { before, after }, outcome) => [
    lastApplied < to && to <= after.lastApplied && commitIndex <= after.commitIndex,
    lastApplied >= before.lastApplied || after.snapshot !== before.snapshot,
    outcome === expected(true, to > commitIndex),
  ],
  'server.persist': ({ term, lastIndex, isSynced }, { input, after }, outcome) =>
    isSynced
      ? [input.kind === 'Written' && input.upTo === lastIndex, after.durableTerm >= term]
      : [outcome === 'broken', after.durableIndex >= lastIndex],
  'server.restart': ({ stored, restored, lastIndex }, { before, after, settings, now }, outcome) => [
    stored.currentTerm === before.currentTerm && stored.votedFor === before.votedFor,
    restored.currentTerm === after.currentTerm && restored.votedFor === after.votedFor,
    lastIndex === after.log.length &&
      outcome ===
        expected(true, !same(stored, restored) || (settings.reads === 'lease' && after.heardAt !== now)),
  ],
  'server.retry': ({ peer }, { before, after, input, now, settings }, outcome) => [
    outcome === expected(true, settings.neverRetry),
    outcome !== 'broken' ||
      peerOf(after, peer)?.retryDue !== peerOf(before, peer)?.retryDue ||
      input.kind === 'Retry',
    input.kind === 'Retry' ? input.peer === peer : (peerOf(before, peer)?.retryDue ?? Infinity) <= now,
  ],
  'server.staleReply': ({ peer, requestTerm, currentTerm, role }, step, outcome) => {
    if (outcome === 'broken' && received(step).kind === 'RequestVoteReply')
      return [
        step.settings.countLateVotes && peer === received(step).from && role === 'candidate',
        requestTerm === received(step, 'RequestVoteReply').requestTerm && requestTerm < currentTerm,
        step.after.role !== 'candidate' || peerOf(step.after, peer)?.vote === 'granted',
      ]
    const [was, is] = [peerOf(step.before, peer), peerOf(step.after, peer)]
    if (outcome === 'broken' && requestTerm === currentTerm) {
      const { success, prevLogIndex, from } = received(step, 'AppendEntriesReply')
      return [
        step.settings.backUpOnStaleRejection && !success && peer === from,
        was !== undefined && prevLogIndex !== was.nextIndex - 1 && is?.nextIndex === was.nextIndex - 1,
      ]
    }
    return [
      peer === received(step).from,
      currentTerm === step.after.currentTerm,
      role === step.after.role,
      outcome === 'broken'
        ? requestTerm < currentTerm && (is?.matchIndex ?? Infinity) > (was?.matchIndex ?? Infinity)
        : is === undefined || (was?.matchIndex === is.matchIndex && was.vote === is.vote),
    ]
  },

  'follower.resetTimer': ({ peer, cause, timeout }, step, outcome) => {
    const { after, now, evaluations, settings } = step
    const hasVoted = evaluations.some(({ rule }) => rule === 'requestVote.grant')
    return [
      peer === (cause === 'leader' ? after.leaderId : received(step, 'RequestVote').from),
      (!hasVoted || cause === 'vote') && (!hasVoted || peer === after.votedFor || settings.skipRecordingVote),
      outcome === expected(timeout !== null, cause === 'vote' && !hasVoted),
      after.electionSetAt === now && (timeout === null || after.electionDue === now + timeout),
    ]
  },
  'follower.timeout': (values, step, outcome) => [
    step.before.role === 'follower',
    ...timeout(values, step, outcome),
  ],
  'follower.redirect': ({ leaderId }, step, outcome) => [
    outcome === expected(true, step.settings.neverRedirect),
    step.before.role !== 'leader',
    leaderId === step.before.leaderId,
    hasSameLog(step),
  ],

  'candidate.start': ({ currentTerm, to, votedFor }, { before, after, settings }, outcome) => {
    const keepsTerm = settings.retryInSameTerm && before.role === 'candidate' && to === currentTerm
    return [
      currentTerm >= before.currentTerm && to === after.currentTerm,
      keepsTerm || to === currentTerm + 1,
      votedFor === after.votedFor &&
        votedFor ===
          (settings.skipOwnVote && keepsTerm
            ? before.votedFor
            : settings.skipRecordingOwnVote || settings.skipOwnVote
              ? null
              : after.id),
      outcome === expected(true, keepsTerm || votedFor === null),
    ]
  },
  'candidate.majority': votes(({ after }) => after.role !== 'candidate'),
  'candidate.yield': ({ term, leaderId }, step, outcome) => {
    const { before, after } = step
    return [
      outcome === expected(true, before.votedFor !== after.votedFor && !losesVoteOnAppend(step)),
      before.role.endsWith('candidate') && after.role === 'follower',
      term === before.currentTerm && leaderId === received(step).from && leaderId === after.leaderId,
    ]
  },
  'candidate.timeout': (values, step, outcome) => [
    step.before.role.endsWith('candidate'),
    ...timeout(values, step, outcome),
  ],

  'leader.initialize': ({ nextIndex }, { before, after }, outcome) => [
    nextIndex === before.log.length + 1,
    after.peers.every(
      (peer) =>
        peer.matchIndex === (outcome === 'broken' ? before.log.length : 0) && peer.nextIndex >= nextIndex,
    ),
  ],
  'leader.noOp': ({ index, term }, { after }) => [
    entryOf(after, index)?.command.kind === 'NoOp',
    term === after.currentTerm,
  ],
  'leader.heartbeat': ({ peers }, { after, now, settings }) =>
    peers.map((id) => peerOf(after, id)?.heartbeatDue === now + settings.heartbeatInterval),
  'leader.append': ({ index, term }, step, outcome) => [
    outcome ===
      expected(true, step.settings.replyBeforeCommit && entryOf(step.after, index)?.command.kind === 'Put'),
    index === step.before.log.length + 1 && term === termOf(step.after, index),
    entryOf(step.after, index)?.request?.client === received(step, 'ClientRequest').from,
  ],
  'leader.send': ({ peer, nextIndex, lastIndex, sentThrough }, { after, settings }, outcome) => [
    lastIndex === after.log.length &&
      sentThrough === Math.min(lastIndex, nextIndex - 1 + (outcome === 'broken' ? 0 : settings.maxEntries)),
    peerOf(after, peer)?.mode === 'replicate'
      ? (peerOf(after, peer)?.nextIndex ?? 0) > sentThrough
      : peerOf(after, peer)?.nextIndex === nextIndex,
  ],
  'leader.success': ({ peer, matchIndex, acknowledged, nextIndex }, step, outcome) => {
    const was = peerOf(step.before, peer)
    if (step.settings.lowerMatchIndex && acknowledged < matchIndex && was?.mode !== 'snapshot')
      return [
        outcome === 'broken' && matchIndex === was?.matchIndex,
        acknowledged === received(step, 'AppendEntriesReply').lastNewEntryIndex,
        peerOf(step.after, peer)?.matchIndex === acknowledged && nextIndex === acknowledged + 1,
      ]
    const credited = step.settings.matchOwnLastIndex ? step.before.log.length : acknowledged
    return [
      acknowledged === received(step, 'AppendEntriesReply').lastNewEntryIndex &&
        matchIndex === peerOf(step.before, peer)?.matchIndex,
      outcome === expected(credited > matchIndex, credited > acknowledged),
      isUndecided(outcome) || nextIndex === Math.max(peerOf(step.before, peer)?.nextIndex ?? 0, credited + 1),
      isUndecided(outcome) || (peerOf(step.after, peer)?.matchIndex ?? credited) === credited,
    ]
  },
  'leader.backUp': ({ peer, rejectedIndex, to }, step, outcome) => [
    rejectedIndex === received(step, 'AppendEntriesReply').prevLogIndex,
    outcome === 'broken' ? to === peerOf(step.before, peer)?.nextIndex : to <= rejectedIndex,
    to === peerOf(step.after, peer)?.nextIndex,
  ],
  'leader.commit': ({ index, commitIndex, holders }, { before, after, settings }, outcome) => {
    const stores = (id: ServerId) =>
      (id === after.id ? after.durableIndex : (peerOf(after, id)?.matchIndex ?? index)) >= index
    // A step that changes the configuration counts under more than one.
    const isComparable = latestOf(before) === latestOf(after) && index > commitIndex
    const { isQuorum, isMajority } = checkQuorum({ agreed: holders, sets: [] }, after, settings)
    const isAllowed = termOf(after, index) === after.currentTerm || settings.commitOldTerms
    return [
      commitIndex >= before.commitIndex && holders.every(stores),
      isUndecided(outcome) === !(index > commitIndex && isAllowed),
      isUndecided(outcome) || after.commitIndex >= index,
      !isComparable || (isQuorum && outcome === expected(isAllowed, !isMajority)),
    ]
  },
  'leader.ownTerm': ({ index, entryTerm, currentTerm }, { after, settings }, outcome) => [
    entryTerm === termOf(after, index) && currentTerm === after.currentTerm,
    ...(!(settings.stopCommitAtOldTerm && outcome === 'broken' && after.commitIndex < index)
      ? [
          outcome === expected(entryTerm !== currentTerm, settings.commitOldTerms),
          (outcome === 'effect') === after.commitIndex < index,
        ]
      : [
          entryTerm !== currentTerm && termOf(after, after.log.length) === currentTerm,
          after.commitIndex === index - 1,
        ]),
  ],
}

/** Whether `clearVoteOnAppend` applies: a server that has voted receives AppendEntries from its own term. */
function losesVoteOnAppend(step: ObservedStep): boolean {
  const { before, settings } = step
  const isSameTerm = received(step).kind === 'AppendEntries' && messageTerm(step) === before.currentTerm
  return settings.clearVoteOnAppend && isSameTerm && before.votedFor !== null
}
