import type { ServerId } from '#core/base/ids.ts'
import type { ExtensionRuleId } from '#core/raft/model/rules.ts'
import {
  checkQuorum,
  committedTerm,
  entryOf,
  expected,
  hasSameLog,
  isUndecided,
  latestOf,
  leaderContact,
  messageTerm,
  peerOf,
  type RuleOracles,
  received,
  same,
  staleTerm,
  termOf,
  votes,
  wasApplied,
} from './observed-step.ts'

/** The oracles of the rules beyond Figure 2. */
export const EXTENSION_RULE_ORACLES: RuleOracles<ExtensionRuleId> = {
  'snapshot.take': ({ first, last, retained }, { before, after }, outcome) => [
    first === (before.snapshot?.lastIncludedIndex ?? 0) + 1,
    last === before.lastApplied && last - retained === after.log.lastCompactedIndex,
    outcome === expected(true, after.snapshot?.sessions.size !== before.sessions.size),
  ],
  'snapshot.send': ({ peer, nextIndex, lastIncludedIndex, offset }, { after }, outcome) => {
    const { sending, nextIndex: actual } = peerOf(after, peer) ?? {}
    return [
      nextIndex === actual,
      outcome === 'broken'
        ? sending === null &&
          nextIndex <= after.log.lastCompactedIndex &&
          lastIncludedIndex === after.snapshot?.lastIncludedIndex
        : sending?.offset === offset && sending.snapshot.lastIncludedIndex === lastIncludedIndex,
    ]
  },
  'snapshot.resume': ({ peer, lastIncludedIndex }, { before, after }, outcome) => [
    peerOf(before, peer)?.mode === 'snapshot',
    outcome === 'broken'
      ? peerOf(after, peer)?.nextIndex === peerOf(before, peer)?.nextIndex
      : (peerOf(after, peer)?.matchIndex ?? Infinity) >= lastIncludedIndex,
  ],
  'installSnapshot.term': staleTerm,
  'installSnapshot.stale': ({ lastIncludedIndex, commitIndex }, step, outcome) => [
    lastIncludedIndex === received(step, 'InstallSnapshot').lastIncludedIndex &&
      commitIndex === step.before.commitIndex,
    outcome === expected(lastIncludedIndex <= commitIndex, step.settings.acceptStaleSnapshot),
    outcome !== 'effect' || step.after.snapshot === step.before.snapshot,
  ],
  'installSnapshot.chunk': ({ offset, received: bytes, total }, step, outcome) => {
    const { snapshot } = received(step, 'InstallSnapshot')
    const { snapshot: installed, incomingSnapshot } = step.after
    const isCutShort = bytes < total && step.settings.installPartialSnapshot
    const isStored = isCutShort
      ? installed?.lastIncludedIndex === snapshot.lastIncludedIndex
      : bytes === total
        ? installed === snapshot
        : incomingSnapshot?.received === bytes
    return [
      total === snapshot.bytes,
      outcome === expected(offset <= bytes, isCutShort),
      isUndecided(outcome) || isStored,
    ]
  },
  'installSnapshot.keepLog': (
    { lastIncluded: { index, term }, ownTerm },
    { before, after, settings },
    outcome,
  ) => {
    const conflicts = ownTerm !== null && ownTerm !== term
    const dropsTail = ownTerm === term && before.log.length > index && settings.discardLogOnSnapshot
    const keepsLog = conflicts ? settings.keepLogOnSnapshot : ownTerm === term && !dropsTail
    return [
      ownTerm === (index > before.log.lastCompactedIndex ? termOf(before, index) : null),
      outcome === expected(ownTerm === term, dropsTail),
      after.log.length === (keepsLog ? before.log.length : index),
    ]
  },
  'installSnapshot.discardLog': ({ entryCount }, { before, after }, outcome) => [
    entryCount === before.log.length - before.log.lastCompactedIndex,
    after.log.length === (outcome === 'broken' ? before.log.length : after.log.lastCompactedIndex),
    outcome === expected(true, after.log.length > after.log.lastCompactedIndex),
  ],
  'installSnapshot.load': ({ lastIncludedIndex }, { before, after }, outcome) => [
    after.commitIndex === lastIncludedIndex && after.log.lastCompactedIndex === lastIncludedIndex,
    after.lastApplied > lastIncludedIndex ||
      same([...after.store], [...((outcome === 'broken' ? before : after.snapshot)?.store ?? [])]),
  ],

  'preVote.start': ({ currentTerm, proposedTerm }, { before, after }) => [
    currentTerm === before.currentTerm && proposedTerm === currentTerm + 1,
    after.currentTerm === (after.role === 'pre-candidate' ? currentTerm : proposedTerm),
  ],
  'preVote.leaderContact': leaderContact,
  'preVote.grant': ({ candidateId, proposedTerm }, step) => [
    candidateId === received(step, 'PreVote').from && proposedTerm === messageTerm(step),
    step.after.votedFor === step.before.votedFor,
  ],
  'preVote.majority': votes(({ before, after }) => after.currentTerm > before.currentTerm),

  'checkQuorum.stepDown': (quorum, { before, after, settings, now }, outcome) => {
    const { isCounted, isQuorum, isMajority } = checkQuorum(quorum, before, settings)
    const isRecent = (id: ServerId) =>
      id === before.id || (peerOf(before, id)?.heardAt ?? -1) >= now - settings.electionTimeoutMin
    const stays = isQuorum || settings.leadWithoutQuorum
    return [
      isCounted,
      quorum.agreed.every(isRecent),
      outcome === expected(!isMajority, stays || settings.clearVoteOnLostQuorum),
      after.votedFor === (settings.clearVoteOnLostQuorum && !stays ? null : before.votedFor),
      stays === (after.role === 'leader'),
    ]
  },
  'checkQuorum.disregard': (contact, step, outcome) =>
    step.settings.voteDespiteLeader
      ? [
          ...leaderContact(contact, { ...step, after: step.before }, 'effect'),
          outcome === 'broken' && step.after.currentTerm === messageTerm(step),
        ]
      : leaderContact(contact, step, outcome),

  'session.open': ({ client, index }, step) => [
    wasApplied(index, step),
    entryOf(step.after, index)?.command.kind === 'OpenSession' &&
      entryOf(step.after, index)?.request?.client === client,
  ],
  'session.duplicate': ({ serial, index, isClosed }, step) => [
    !isClosed ||
      serial <
        (step.after.sessions.get(entryOf(step.after, index)?.request?.session ?? index)?.firstOpen ??
          Infinity),
    wasApplied(index, step),
    entryOf(step.after, index)?.request?.serial === serial,
  ],
  'session.expired': ({ index }, step) => {
    const session = entryOf(step.after, index)?.request?.session ?? null
    return [
      wasApplied(index, step),
      session !== null && (session > index || !step.after.sessions.has(session)),
    ]
  },

  'read.ownEntry': (values, step, outcome) => [
    committedTerm(values, step),
    outcome === expected(values.entryTerm !== values.currentTerm, step.settings.readBeforeOwnEntry),
  ],
  'read.lease': ({ remaining }, { settings }, outcome) => [
    settings.reads === 'lease' && remaining <= settings.electionTimeoutMin,
    remaining > 0
      ? !isUndecided(outcome)
      : isUndecided(outcome) || (outcome === 'broken' && settings.startLeaseOnReply),
  ],
  'read.start': ({ readIndex }, { before, after }, outcome) => [
    readIndex === after.commitIndex,
    outcome !== 'broken' || after.lastRpcId === before.lastRpcId,
  ],
  'read.confirm': ({ quorum }, { after, settings }, outcome) => {
    if (quorum === null) return [settings.reads === 'local', outcome === 'broken']
    const { isCounted, isQuorum, isMajority } = checkQuorum(quorum, after, settings)
    return [isCounted, outcome === expected(isQuorum, !isMajority), isQuorum || after.reads.length > 0]
  },
  'read.askLeader': ({ leaderId }, step, outcome) => [
    step.before.role !== 'leader',
    outcome === expected(true, step.settings.followerReads === 'stale'),
    leaderId === (outcome === 'broken' ? null : step.before.leaderId),
    outcome === 'broken' ||
      step.after.followerReads.at(-1)?.serial === received(step, 'ClientRequest').serial,
  ],
  'read.followerAnswer': ({ readIndex, lastApplied }, { after, settings }, outcome) => [
    lastApplied === after.lastApplied,
    outcome === expected(lastApplied >= readIndex || settings.readBeforeApplying, lastApplied < readIndex),
    outcome === 'broken' ||
      isUndecided(outcome) === after.followerReads.some(({ index }) => index === readIndex),
  ],

  'batch.collect': ({ first, delay }, { before, after, now }) => [
    first === before.log.length + 1,
    after.role !== 'leader' || after.batchDue === now + delay,
  ],
  'batch.send': ({ first, last }, { before, after }) => [
    first === before.firstBatchIndex && last === before.log.length,
    after.batchDue === Infinity,
  ],
  'pipeline.mode': ({ peer, mode }, { before }) => [
    (peerOf(before, peer)?.mode === 'replicate') === (mode === 'probe'),
  ],
  'pipeline.limit': ({ peer, inFlight }, { after }) => [
    inFlight === peerOf(after, peer)?.inFlight.filter(({ last }) => last > 0).length,
  ],

  'membership.oneChange': ({ configurationIndex, commitIndex, isCatchingUp }, { before }, outcome) => [
    isCatchingUp === (before.change !== null),
    configurationIndex === latestOf(before)?.index && commitIndex === before.commitIndex,
    outcome === expected(configurationIndex > commitIndex || before.change !== null),
  ],
  'membership.ownEntry': (values, step, outcome) => {
    const { changeAfterOwnEntry, membership } = step.settings
    const applies =
      values.entryTerm !== values.currentTerm && (changeAfterOwnEntry || membership === 'single')
    return [committedTerm(values, step), outcome === expected(applies, !changeAfterOwnEntry)]
  },
  'membership.overlap': ({ changedCount, method }, step, outcome) => [
    method === step.settings.membership,
    outcome === expected(changedCount > (method === 'joint' ? 0 : 1), method === 'jump'),
    outcome !== 'effect' || method === 'joint' || hasSameLog(step),
  ],
  'membership.catchUp': ({ learners, lastIndex }, { before, after }) => [
    // A permanent learner may have caught up already.
    after.change === null ? after.log.length > lastIndex : same(learners, after.change.learners),
    lastIndex === before.log.length,
  ],
  'membership.promote': ({ learners, took, limit }, { before, after }, outcome) => [
    before.change === null ? took === 0 : same(learners, before.change.learners),
    outcome === expected(took < limit),
    isUndecided(outcome) || after.log.length > before.log.length,
  ],
  'membership.abort': ({ learners }, { before, after }) => [
    same(learners, before.change?.learners),
    after.change === null,
  ],
  'membership.promoteLearner': ({ peer, matchIndex, needed, isResponsive }, step, outcome) => [
    latestOf(step.before)?.configuration.learners?.includes(peer) === true,
    matchIndex === peerOf(step.before, peer)?.matchIndex && needed <= step.before.commitIndex,
    outcome === expected(isResponsive && matchIndex >= needed),
    !isUndecided(outcome) || hasSameLog(step),
  ],
  'membership.force': ({ voters, currentTerm, to }, { before, after }) => [
    currentTerm === before.currentTerm && to > currentTerm && termOf(after, before.log.length + 1) === to,
    same(voters, latestOf(after)?.configuration.voters),
  ],
  'membership.adopt': (adopted, { before, after }) => [
    before.configurations !== after.configurations,
    after.configurations.some(
      ({ index, configuration }) => index === adopted.index && same(configuration, adopted.configuration),
    ),
  ],
  'membership.leaveJoint': ({ index, commitIndex }, { after }) => [
    index <= commitIndex && commitIndex <= after.commitIndex,
    (latestOf(after)?.index ?? 0) > index && latestOf(after)?.configuration.next === null,
  ],
  'membership.stepDown': ({ index, commitIndex }, { after }) => [
    index === latestOf(after)?.index && index <= commitIndex && commitIndex === after.commitIndex,
    after.role === 'follower' && latestOf(after)?.configuration.voters.includes(after.id) === false,
  ],

  'transfer.start': ({ target }, { before, after }, outcome) => [
    outcome === expected(before.transfer === null && after.transfer?.to === target, !after.isLeaseDisabled),
  ],
  'transfer.rejectCommand': ({ target }, step, outcome) => [
    target === step.before.transfer?.to,
    outcome === 'effect' && hasSameLog(step),
  ],
  'transfer.timeoutNow': ({ target, matchIndex, lastIndex }, { after }, outcome) => [
    matchIndex === peerOf(after, target)?.matchIndex && lastIndex === after.log.length,
    outcome === expected(after.transfer?.told === true, matchIndex < lastIndex),
  ],
  'transfer.elect': ({ term, currentTerm }, step, outcome) => [
    term === messageTerm(step) && currentTerm === Math.max(term, step.before.currentTerm),
    outcome === expected(step.after.currentTerm > currentTerm, term < currentTerm),
  ],
  'transfer.abort': ({ target }, { before, after, now }, outcome) => [
    before.transfer?.to === target && before.transfer.due <= now,
    outcome === expected(true, after.transfer !== null),
  ],
}
