// The words for events that are told whole, by their facts. A single message can depose a leader, erase its entry and lose a
// command, and the caption reports all of that in causal order.
//
// 1. Choose the facts that must be described.
// 2. Group similar facts, such as votes for one candidate, so that each group gets one sentence.
// 3. Drop the sentences that others already imply.

import { dequal } from 'dequal'
import { CAPTION_UPDATES, describeErasedMajority } from '#content/narration/facts/caption-updates.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { summarizeFactGroup } from '#content/narration/facts/groups.ts'
import { findNoQuorumWarning } from '#content/narration/facts/quorum-warning.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { type FactSubject, listDescribedFacts } from '../subject/caption-subject.ts'
import { listCurrentClaims } from '../subject/describe-caption.ts'
import { groupSimilarFacts } from '../subject/group-facts.ts'
import { canShareSentence } from '../subject/similar-facts.ts'
import { explainByRandomTimeouts, findElectionCause } from './timeouts.ts'

/**
 * Similar facts that share a sentence: all their `records`, the `fact` that represents them, and the `servers`
 * and `commands` that they are about.
 */
type Group = ReturnType<typeof groupSimilarFacts>

/** A group of facts with its sentences. */
interface DescribedGroup extends Group {
  readonly headline: Claim
  /** A reason or a consequence. */
  readonly detail: Claim | undefined
  /** Whether the headline would be puzzling without it. Otherwise, only a caption about one group has space for it. */
  readonly needsDetail: boolean
}

/** The facts that would be puzzling without their second sentence. `Impossible` reports a violated invariant. */
const NEEDS_DETAIL: readonly FactKind[] = ['BugTriggered', 'Impossible', 'CommandDuplicated', 'VoteSplit']

/**
 * Describes a subject's main fact and the essential facts that came with it, such as a change of role, and adds at most
 * one explanation. In order of preference, that is a warning that the majority is lost, the cause of an election, or the
 * main fact's own second sentence.
 */
export function describeWholeEvents(subject: FactSubject, moment: PlaybackMoment): Claim[] {
  const { record, neighbors } = subject
  const groups = describeGroups(subject, moment)
  // Do not count a held message's arrival as a group, so that what it caused still gets its second sentence.
  const main = groups.length > 1 ? groups.filter(({ fact }) => fact.kind !== 'MessageArrived') : groups
  const [only] = main.length === 1 ? main : []
  const detail = only?.needsDetail === false ? only.detail : undefined
  const similar = neighbors.filter((other) => canShareSentence(other, record))
  const explanation =
    findNoQuorumWarning(moment.frame) ??
    findElectionCause(neighbors, moment) ??
    // The sentence about random timeouts only ever replaces a second sentence.
    (detail && (explainByRandomTimeouts(similar, moment) ?? detail))
  return [...listStatements(groups), ...(explanation ? [explanation] : [])]
}

/** Describes each group of a subject's facts that must be told, in causal order, as they are true at a moment. */
export function describeGroups({ record, neighbors }: FactSubject, moment: PlaybackMoment): DescribedGroup[] {
  const groups = chooseFacts(record, neighbors).map((chosen) => groupSimilarFacts(chosen, neighbors, moment))
  return groups.filter((group) => !isImplied(group, groups)).map((group) => describeGroup(group, moment))
}

/** Lists what must be said of some groups. */
export const listStatements = (groups: readonly DescribedGroup[]): Claim[] =>
  removeEarlierDuplicates(
    groups.flatMap(({ headline, detail, needsDetail }) =>
      needsDetail && detail ? [headline, detail] : [headline],
    ),
  )

const removeEarlierDuplicates = (claims: readonly Claim[]): Claim[] =>
  claims.filter((claim, i) => i === claims.findLastIndex((other) => dequal(other, claim)))

/**
 * Chooses one fact to represent each sentence, in the order in which they first happened. That is the first
 * of the similar facts, except that the main fact, `record`, represents its own sentence.
 */
function chooseFacts(record: FactRecord, captionFacts: readonly FactRecord[]): FactRecord[] {
  const described = listDescribedFacts({ record, neighbors: captionFacts })
  const isFirstOfItsGroup = (candidate: FactRecord) =>
    candidate === described.find((other) => canShareSentence(other, candidate))
  return described
    .filter(isFirstOfItsGroup)
    .map((first) => (canShareSentence(first, record) ? record : first))
}

/** Whether the sentence about another group already says what this one's would. */
function isImplied({ fact, servers, commands }: Group, groups: readonly Group[]): boolean {
  const isDuplicate = (command: unknown, minCopyCount: number) =>
    groups.some(
      ({ fact: other }) =>
        other.kind === 'CommandDuplicated' &&
        other.copyCount >= minCopyCount &&
        dequal(other.command, command),
    )
  switch (fact.kind) {
    case 'EntriesAppended':
      // `hasCaughtUp` marks a group of servers that erased entries and caught up through the same message. That
      // group's sentence reports both, so their append needs no sentence.
      return groups.some((other) => other.hasCaughtUp && dequal(other.servers, servers))
    case 'Committed':
      // Saying that a command is committed twice implies that it is committed.
      return commands.length > 0 && commands.every((command) => isDuplicate(command, 2))
    case 'CommandDuplicated':
      // Only the highest number of copies is reported.
      return isDuplicate(fact.command, fact.copyCount + 1)
    case 'MessageExpedited':
      // Saying that a held message arrives implies that it was delivered.
      return groups.some((other) => other.fact.kind === 'MessageArrived')
    default:
      return false
  }
}

/**
 * Returns the sentences about one group. The headline covers all of the group's servers and commands if there
 * is such a sentence. Otherwise, it is about the fact that represents the group: in the present tense while
 * that is still true, and in the past tense after that.
 */
export function describeGroup(group: Group, { frame }: PlaybackMoment): DescribedGroup {
  const { fact, records } = group
  const [groupHeadline, groupDetail] = summarizeFactGroup(group)
  const [presentTenseHeadline, factDetail] = listCurrentClaims(
    records.find((record) => record.fact === fact) as FactRecord,
    frame,
  )
  const headline = groupHeadline ?? presentTenseHeadline ?? describeInPastTense(fact)
  // If an erased entry was on a majority (Figure 8), the caption must say so.
  const erasedMajority = records.map(describeErasedMajority).find((claim) => claim !== null)
  if (erasedMajority) return { ...group, headline, detail: erasedMajority, needsDetail: true }
  const detail = groupDetail ?? (factDetail && adaptDetail(factDetail, group))
  const needsDetail = NEEDS_DETAIL.includes(fact.kind) || detail?.id === 'discardedLog'
  return { ...group, headline, detail, needsDetail }
}

const describeInPastTense = (fact: Fact): Claim => listFactClaims(fact).statement

/**
 * Adapts one fact's second sentence to a headline that names the whole group's commands. The promise that
 * entries are never lost becomes singular or plural to match. A sentence about just one of several commands
 * is dropped.
 */
function adaptDetail(detail: Claim, { fact, commands }: Group): Claim | undefined {
  // The singular and the plural wording share an ID.
  const { entryIsNeverLost, entriesAreNeverLost } = CAPTION_UPDATES
  if (commands.length > 0 && detail.id === entryIsNeverLost.id)
    return commands.length === 1 ? entryIsNeverLost : entriesAreNeverLost
  return commands.length > 1 && 'command' in fact && detail.id !== 'recipientHadCrashed' ? undefined : detail
}
