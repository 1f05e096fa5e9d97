// Chooses the sentences for a caption's subject. A single message can depose a leader, erase its entry and lose a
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
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { listDescribedFacts } from './caption-subject.ts'
import { listCurrentClaims } from './describe-caption.ts'
import { groupSimilarFacts } from './group-facts.ts'
import { canShareSentence } from './similar-facts.ts'

/** The sentences about the events that share a caption. */
interface SubjectSentences {
  /** What must be said, in causal order. Never empty. */
  readonly statements: readonly Claim[]
  /** An optional reason or consequence. Only a caption about a single group of facts has space for one. */
  readonly detail: Claim | undefined
}

/**
 * Similar facts that share a sentence: all their `records`, the `fact` that represents them, and the `servers`
 * and `commands` that they are about.
 */
type Group = ReturnType<typeof groupSimilarFacts>

/** The facts that would be puzzling without their second sentence. `Impossible` reports a violated invariant. */
const NEEDS_DETAIL: readonly FactKind[] = ['BugTriggered', 'Impossible', 'CommandDuplicated', 'VoteSplit']

/**
 * Describes a caption's main fact and the essential facts that came with it, such as a change of role, as
 * they are true at a moment of playback.
 * @param captionFacts The facts of the events that share the caption, in order.
 */
export function describeSubject(
  record: FactRecord,
  captionFacts: readonly FactRecord[],
  moment: PlaybackMoment,
): SubjectSentences {
  // A group's members come from `captionFacts`. The whole run's facts are only used to look up commands.
  const { facts } = moment
  const groups = chooseFacts(record, captionFacts).map((chosen) =>
    groupSimilarFacts(chosen, captionFacts, facts),
  )
  const descriptions = groups
    .filter((group) => !isImplied(group, groups))
    .map((group) => describeGroup(group, moment))
  const statements = descriptions.flatMap((sentences) => sentences.statements)
  return {
    statements: removeEarlierDuplicates(statements),
    detail: descriptions.length === 1 ? descriptions[0]?.detail : undefined,
  }
}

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
    default:
      return false
  }
}

/**
 * Returns the sentences about one group. The headline covers all of the group's servers and commands if there
 * is such a sentence. Otherwise, it is about the fact that represents the group: in the present tense while
 * that is still true, and in the past tense after that.
 */
function describeGroup(group: Group, { frame }: PlaybackMoment): SubjectSentences {
  const { fact, records } = group
  const [groupHeadline, groupDetail] = summarizeFactGroup(group)
  const [presentTenseHeadline, factDetail] = listCurrentClaims(
    records.find((record) => record.fact === fact) as FactRecord,
    frame,
  )
  const headline = groupHeadline ?? presentTenseHeadline ?? describeInPastTense(fact)
  // If an erased entry was on a majority (Figure 8), the caption must say so.
  const erasedMajority = records.map(describeErasedMajority).find((claim) => claim !== null)
  if (erasedMajority) return { statements: [headline, erasedMajority], detail: undefined }
  const detail = groupDetail ?? (factDetail && adaptDetail(factDetail, group))
  return detail !== undefined && (NEEDS_DETAIL.includes(fact.kind) || detail.id === 'discardedLog')
    ? { statements: [headline, detail], detail: undefined }
    : { statements: [headline], detail }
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
