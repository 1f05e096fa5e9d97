// One message can depose a leader, erase its entry and lose a command. A caption tells all of it, in causal order.

import { dequal } from 'dequal'
import { CAPTION_UPDATES, describeErasedMajority } from '#content/narration/facts/caption-updates.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { summarizeFactGroup } from '#content/narration/facts/groups.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { listDescribedFacts } from './caption-subject.ts'
import { listCurrentClaims } from './describe-caption.ts'
import { groupSimilarFacts } from './group-facts.ts'
import { canShareSentence } from './similar-facts.ts'

/** The sentences about the events that share a caption. */
interface SubjectSentences {
  /** What must be said, in causal order. Never empty. */
  readonly statements: readonly Claim[]
  /** A reason or a consequence, if a single statement leaves room for it. */
  readonly detail: Claim | undefined
}

type Group = ReturnType<typeof groupSimilarFacts>

/** The facts that would be puzzling without their second sentence. */
const NEEDS_DETAIL: readonly FactKind[] = ['BugTriggered', 'Impossible', 'CommandDuplicated', 'VoteSplit']

/**
 * Describes a caption's main fact and every essential fact that came with it, as they are true at a moment.
 * @param neighbors The facts of the events that share the caption, in order.
 */
export function describeSubject(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  moment: PlaybackMoment,
): SubjectSentences {
  const groups = chooseFacts(record, neighbors).map((chosen) =>
    groupSimilarFacts(chosen, neighbors, moment.facts),
  )
  const told = groups
    .filter((group) => !isImplied(group, groups))
    .map((group) => describeGroup(group, moment))
  const statements = told.flatMap((sentences) => sentences.statements)
  return {
    statements: statements.filter((own, i) => i === statements.findLastIndex((other) => dequal(other, own))),
    detail: told.length === 1 ? told[0]?.detail : undefined,
  }
}

/** Chooses one fact for each sentence, in the order in which they first happened. */
function chooseFacts(record: FactRecord, neighbors: readonly FactRecord[]): FactRecord[] {
  const toTell = listDescribedFacts({ record, neighbors })
  return toTell
    .filter((own) => own === toTell.find((other) => canShareSentence(other, own)))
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
      return groups.some((other) => other.hasCaughtUp && dequal(other.servers, servers))
    case 'Committed':
      return commands.length > 0 && commands.every((command) => isDuplicate(command, 2))
    case 'CommandDuplicated':
      return isDuplicate(fact.command, fact.copyCount + 1)
    default:
      return false
  }
}

/** What several did together is preferred to what one did, and the present tense to the past. */
function describeGroup(group: Group, { frame }: PlaybackMoment): SubjectSentences {
  const { fact, records } = group
  const [groupHeadline, groupDetail] = summarizeFactGroup(group)
  const [ownHeadline, ownDetail] = listCurrentClaims(
    records.find((own) => own.fact === fact) as FactRecord,
    frame,
  )
  const headline = groupHeadline ?? ownHeadline ?? listFactClaims(fact).statement
  const erasedMajority = records.map(describeErasedMajority).find((claim) => claim !== null)
  if (erasedMajority) return { statements: [headline, erasedMajority], detail: undefined }
  const detail = groupDetail ?? (ownDetail && adaptDetail(ownDetail, group))
  return detail !== undefined && NEEDS_DETAIL.includes(fact.kind)
    ? { statements: [headline, detail], detail: undefined }
    : { statements: [headline], detail }
}

/** Makes one fact's second sentence agree with a headline that names commands, or drops it if it is about only one. */
function adaptDetail(detail: Claim, { fact, commands }: Group): Claim | undefined {
  const { entryIsNeverLost, entriesAreNeverLost } = CAPTION_UPDATES
  if (commands.length > 0 && detail.id === entryIsNeverLost.id)
    return commands.length === 1 ? entryIsNeverLost : entriesAreNeverLost
  return commands.length > 1 && 'command' in fact ? undefined : detail
}
