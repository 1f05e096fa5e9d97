// Chooses the sentences for each stage of a log repair (§5.3).

import { runningLeaders } from '#analysis/queries/cluster.ts'
import { isEssentialFact } from '#analysis/story/topics.ts'
import { REPAIR_MESSAGES } from '#content/narration/facts/beat-claims.ts'
import { describeErasedMajority } from '#content/narration/facts/caption-updates.ts'
import { type Claim, createClaimFactory } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { doGuaranteesHold } from '../status/cluster-status.ts'
import type { FactSubject } from '../subject/caption-subject.ts'
import { getServer, hasEntryFromLaterTerm } from '../subject/conditions.ts'
import { describePartialApplying } from './applying.ts'
import type { Describers } from './describer.ts'
import { nameEntries, nameRange } from './name-entries.ts'
import { describeGroups, listStatements } from './whole-events.ts'

const say = createClaimFactory(REPAIR_MESSAGES)

export const REPAIR_DESCRIBERS: Describers = {
  stages: {
    request: describeRequest,
    reject: describeRejection,
    backUp: describeBackingUp,
    match: describeMatch,
    delete: describeDeletion,
    copy: ({ record: { fact } }, { frame }) =>
      fact.kind === 'EntriesAppended' ? [sayCopied(fact, frame)] : null,
    apply: describeCatchUpCommit,
    otherRepair: describeOtherRepair,
  },
}

/** Says who has sent what, and why the recipient obeys (§5.1). A leader that it deposes steps down in the next stage. */
function describeRequest(
  { neighbors: records }: FactSubject,
  { frame, request }: PlaybackMoment,
): Claim[] | null {
  if (request?.message.kind !== 'AppendEntries') return null
  const { from: leader, to: server, term, prevLogIndex, entries } = request.message
  const values = { leader, server, term }
  const range = { first: prevLogIndex + 1, last: prevLogIndex + entries.length }
  const sending =
    entries.length === 0
      ? say('leaderSendsHeartbeat', values)
      : say('leaderSendsEntries', { ...values, ...nameRange(entries, range, frame) })
  const isStillLeader = runningLeaders(frame.servers).some(
    ({ id, currentTerm }) => id === leader && currentTerm === term,
  )
  const headline = isStillLeader ? sending : say('requestWasInFlight', values)
  const { role, currentTerm: oldTerm } = getServer(frame, server)
  if (role === 'leader') return [headline, say('stillLeadsOldTerm', { ...values, oldTerm })]
  const change = records[1]?.fact
  const reason = say(change?.kind === 'TermAdopted' ? 'followsNewerTerm' : 'isInLeadersTerm', values)
  const concession = change && isEssentialFact(change) ? listFactClaims(change).summary?.[0] : undefined
  return concession ? [headline, reason, concession] : [headline, reason]
}

/** Says that a follower rejects an AppendEntries, and how its log fails the consistency check. */
function describeRejection({ record: { fact } }: FactSubject): Claim[] | null {
  if (fact.kind !== 'AppendRefused') return null
  const { server, leader, why } = fact
  const claims = [say('failsCheck', { server, leader })]
  if (why.kind === 'LogTooShort')
    claims.push(say('expectsMissingEntry', { server, leader, index: why.prevLogIndex }))
  if (why.kind === 'TermDiffers')
    claims.push(
      say('expectsOtherTerm', {
        server,
        leader,
        index: why.index,
        term: why.ownTerm,
        leaderTerm: why.leaderTerm,
      }),
    )
  return claims
}

/**
 * Says that the leader lowers nextIndex. If by more than one entry, it used the follower's hint (end of
 * §5.3), and a second sentence says what it skipped.
 */
function describeBackingUp({ record: { fact } }: FactSubject, { frame }: PlaybackMoment): Claim[] | null {
  if (fact.kind !== 'NextBackedUp' || fact.to >= fact.from) return null
  const { server: leader, follower: server, from, to, why, conflictTerm: term } = fact
  const values = { leader, server, from, to }
  const claims = [say('lowersNextIndex', values)]
  if (to === from - 1 || !doGuaranteesHold(frame)) return claims
  if (why === 'LogEnds') claims.push(say('skipsToLogEnd', { ...values, index: to }))
  // The leader backs up to the follower's first entry of the conflicting term (`PastTerm`), or to just after its
  // own last entry of that term (`ToOwnTerm`).
  const skipsTerm = why === 'PastTerm' || why === 'ToOwnTerm'
  if (skipsTerm && term !== null) claims.push(say('skipsConflictingTerm', { ...values, term }))
  return claims
}

/**
 * Says that the consistency check passes. It concludes that the logs agree up to that entry only if Log
 * Matching (§5.3) is sure to hold.
 */
function describeMatch({ record: { fact } }: FactSubject, { frame }: PlaybackMoment): Claim[] | null {
  if (fact.kind !== 'EntriesAppended') return null
  const { server, leader, first } = fact
  const values = { server, leader, index: first - 1 }
  if (!doGuaranteesHold(frame)) return [say('passesCheck', values)]
  const [term, leaderTerm] = [server, leader].map(
    (id) => frame.servers[id - 1]?.entries.find(({ index }) => index === values.index)?.term,
  )
  const evidence =
    term === undefined || term !== leaderTerm
      ? say('passesCheck', values)
      : say('shareEntry', { ...values, term })
  return [evidence, say('logsAgree', values)]
}

/** Says that a follower deletes conflicting entries, that they were never committed, and which commands are lost. */
function describeDeletion(subject: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const { record } = subject
  const { frame } = moment
  if (record.fact.kind !== 'EntriesErased') return null
  const { server, leader, first, last } = record.fact
  const values = { server, leader, index: first, length: last - first + 1 }
  const headline = say('deletesConflict', values)
  // Do not call the entries uncommitted if that may be false. A delayed request can delete an entry that the
  // leader of a later term has committed without this follower.
  const { currentTerm } = getServer(frame, server)
  const mayBeCommitted = frame.highestCommitIndex >= first && hasEntryFromLaterTerm(frame, currentTerm)
  const losses = listStatements(
    describeGroups(subject, moment).filter(({ fact }) => fact.kind === 'CommandLost'),
  )
  if (mayBeCommitted || !doGuaranteesHold(frame)) return [headline, ...losses]
  // If the entry was on a majority (Figure 8), say that it was uncommitted all the same.
  const wasUncommitted = describeErasedMajority(record) ?? say('neverCommitted', values)
  return [headline, wasUncommitted, ...losses]
}

/** Says that a follower under repair stores the leader's entries, and whether it has now caught up. */
function sayCopied(fact: FactOfKind<'EntriesAppended'>, frame: Frame): Claim {
  const { server, leader, catchUp } = fact
  return say(catchUp === 'complete' ? 'copiesAndCatchesUp' : 'copiesEntries', {
    server,
    leader,
    ...nameEntries(fact, frame),
  })
}

/** Says that the follower under repair learns of a commit, and applies the entries. */
function describeCatchUpCommit({ record: { fact } }: FactSubject, moment: PlaybackMoment): Claim[] | null {
  if (fact.kind !== 'CommitLearned' || !doGuaranteesHold(moment.frame)) return null
  const values = { leader: fact.leader, server: fact.server, ...nameEntries(fact, moment.frame) }
  const partial = describePartialApplying(fact, [fact.server], moment)
  return partial ? [say('learnsOfCommit', values), ...partial] : [say('learnsAndApplies', values)]
}

/** Sums up one event of a repair that is not shown in stages, if the follower stores entries but is still behind. */
function describeOtherRepair(subject: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const [append, ...more] = subject.neighbors.flatMap(({ fact }) =>
    fact.kind === 'EntriesAppended' ? fact : [],
  )
  if (append === undefined || more.length > 0 || append.catchUp === 'complete') return null
  return [...listStatements(describeGroups(subject, moment)), sayCopied(append, moment.frame)]
}
