// Below the rows of the logs picture, each leader has a *count* of the copies of one entry, such as 2 of the 3
// that a majority needs (§5.3, §5.4.2). This file chooses that entry. In order of preference, it is:
//
// 1. the entry that a lesson step is about (`countSubjectCopies`);
// 2. while the user is stepping, the entry that the caption describes (`followCaption`);
// 3. the entry that the leader has just committed, or else the one that it waits for (`chooseCopyCount`).

import { sum } from 'd3-array'
import { dequal } from 'dequal'
import { countVotersTowardQuorum, listLeaders } from '#analysis/queries/cluster.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { isLeaderAppend } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Tally } from '../../common/TallyGlyph.tsx'
import type { LogsLayout } from './layout.ts'
import { isLostEntry } from './losses.ts'
import type { LogStageInView } from './stages.ts'
import { sumFocus } from './transfers.ts'

/** How long a count stays after its entry is committed, in milliseconds of playback. */
const COMMITTED_LIFETIME_MS = 3000
/** How long the count of a committed entry stays if a later entry is already waiting. */
const SUPERSEDED_LIFETIME_MS = 1000

/** How many copies of an entry a leader knows of. */
export interface CopyCount {
  readonly leader: number
  readonly index: number
  /** The copies within each set of voters. There are two sets in joint consensus (§6), and otherwise one. */
  readonly tallies: readonly Tally[]
  /** `held` means that a majority has the entry, but its earlier term keeps it from being committed (§5.4.2). */
  readonly status: 'waiting' | 'held' | 'committed'
  /** Set if committing the entry also committed earlier ones (§5.3). */
  readonly commitsEarlier?: boolean
  readonly opacity: number
}

/** Lists the counts that are visible, the latest leader's first. */
export function listCopyCounts(layout: LogsLayout): CopyCount[] {
  const noteOpacity = sum(layout.timing.logStages, (stage) =>
    addsAwaitedCopy(layout, stage) ? 0 : stage.opacity,
  )
  return listCountingLeaders(layout).flatMap((leader) => {
    // A lesson may be asking what an entry still needs, and the usual count would give the answer away.
    // In a comparison, the lesson chooses no subject for the second run.
    const { hasOpenQuestion, hidesCounts, comparison } = layout.options
    const isWithheld =
      hasOpenQuestion && (hidesCounts || layout.timing.subject.isChosenByLesson || comparison !== undefined)
    const subjectCount = countSubjectCopies(layout, leader)
    const count =
      subjectCount ??
      (isWithheld ? undefined : followCaption(layout, leader, chooseCopyCount(layout, leader)))
    if (count === undefined || isLeftOut(layout, count)) return []
    if (count === subjectCount) return [count]
    // The notes that explain a log repair may take the count's place, so the count fades out before they appear.
    const opacity = count.opacity * fadeOutInFirstHalf(noteOpacity) * (1 - measureObsolescence(layout, count))
    return opacity === 0 ? [] : [{ ...count, opacity }]
  })
}

/**
 * Rises from 0 to 1 when a later leader commits the very entry that an old one is still waiting for. The old leader's
 * count would then seem to say that the entry is not committed.
 */
function measureObsolescence({ frame, timing }: LogsLayout, { index, status, tallies }: CopyCount): number {
  if (status !== 'waiting' || findCommittedEntry(frame, index)?.term !== tallies[0]?.term) return 0
  const commit = timing.facts.find(({ fact }) => fact.kind === 'Committed' && fact.last >= index)
  return commit === undefined ? 1 : timing.transitionOf(commit)
}

/** Whether the copies of an entry that a lesson's step is about are counted. That count never gives way to a note. */
export const hasSubjectCount = (layout: LogsLayout): boolean =>
  listCountingLeaders(layout).some((leader) => countSubjectCopies(layout, leader) !== undefined)

/** An imported trace does not record what a leader knows about its followers. */
const listCountingLeaders = ({ frame }: LogsLayout): ServerViewModel[] =>
  listLeaders(frame.servers).filter(({ leaderState }) => leaderState !== null)

/**
 * Whether a catch-up's stage brings a follower an entry whose copies the leader is still counting. The count then stays
 * in place of the stage's note, because only it shows why the entry is not committed yet.
 */
export function addsAwaitedCopy(
  { frame, timing }: LogsLayout,
  { kind, record, leader }: LogStageInView,
): boolean {
  if (timing.findRepairOf(record)?.deletes) return false
  const isCopying = kind === 'request' || kind === 'copy' || kind === 'otherRepair'
  return isCopying && findCopiedEntry(record.fact, frame.servers[leader - 1] as ServerViewModel) !== undefined
}

// When one thing replaces another in the same place, the old one fades out and only then does the new one fade in.
// These return their opacities, as `progress` goes from 0 to 1.
const fadeOutInFirstHalf = (progress: number): number => Math.max(0, 1 - 2 * progress)
const fadeInInSecondHalf = (progress: number): number => Math.max(0, 2 * progress - 1)

/** Whether a count is left out because a lesson step is about other entries or other servers. */
function isLeftOut(layout: LogsLayout, { leader, index }: CopyCount): boolean {
  const { timing } = layout
  if (timing.subject.entries.length === 0) return timing.isLeftOut({ server: leader })
  return timing.subject.isChosenByLesson && !isSubjectEntry(layout, leader, index)
}

/** Whether a lesson step is about a leader's entry, or about a copy of it in another log. */
function isSubjectEntry({ frame, timing, losses }: LogsLayout, leader: number, index: number): boolean {
  const termOn = (server: number) =>
    frame.servers[server - 1]?.entries.find((entry) => entry.index === index)?.term
  const { isChosenByLesson, entries } = timing.subject
  if (!isChosenByLesson) return false
  return entries.some((target) => {
    if (target.index !== index || isLostEntry(losses, target)) return false
    // A target that names no server means this index in every log. Equal terms at an index mean the same entry.
    const holder = target.server ?? leader
    return termOn(holder) === termOn(leader)
  })
}

/**
 * Counts the copies of the last of a leader's entries that a lesson step is about. Returns `undefined` if
 * there is no such entry, or if the count would not explain why the entry is or is not committed.
 */
function countSubjectCopies(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const { frame, options } = layout
  const entry = leader.entries.findLast(({ index }) => isSubjectEntry(layout, leader.id, index))
  if (entry === undefined) return undefined
  if (entry.index <= leader.commitIndex) {
    const commit = findLastCommit(layout, leader)
    return commit?.fact.last === entry.index ? countCommit(layout, leader, commit.fact) : undefined
  }
  const count = countCopies(layout, leader, entry.index)
  // The step's question may be asking what the entry still needs.
  if (options.hasOpenQuestion) return undefined
  if (entry.term === leader.currentTerm) return count
  // The entry is from an earlier term. An earlier leader may have committed it without this one knowing, and `held`
  // would then be wrong.
  return hasMajority(count) && entry.index > frame.highestCommitIndex
    ? { ...count, status: 'held' }
    : undefined
}

/**
 * At a rest or a command's stage, counts the entry that the caption describes. If it describes none of this
 * leader's, `defaultCount` is used, provided that it does not distract from the caption.
 */
function followCaption(
  layout: LogsLayout,
  leader: ServerViewModel,
  defaultCount: CopyCount | undefined,
): CopyCount | undefined {
  const { subject, captionStage } = layout.timing
  const captionFacts = (subject.caption ?? captionStage)?.facts
  if (captionFacts === undefined) return defaultCount
  const leaderFacts = captionFacts.filter(({ fact }) => 'server' in fact && fact.server === leader.id)

  // The caption describes a commit.
  const commit = leaderFacts.findLast(({ fact }) => fact.kind === 'Committed')?.fact
  if (commit?.kind === 'Committed') return countCommit(layout, leader, commit)

  // The caption describes an uncommitted entry that the leader has appended, or may not commit yet (§5.4.2).
  for (const record of leaderFacts) {
    const { fact } = record
    if (!isLeaderAppend(fact) && fact.kind !== 'CommitHeld') continue
    if (fact.index <= leader.commitIndex) continue
    if (fact.kind === 'CommitHeld') return countHeldEntry(layout, leader, fact.index)
    return { ...countCopies(layout, leader, fact.index), opacity: layout.timing.easeAfter(record) }
  }

  // The caption describes a follower that learns of a commit, which needs no count, or an entry being copied.
  const [{ fact: headline }] = captionFacts as [FactRecord]
  if (headline.kind === 'CommitLearned') return undefined
  const copied = findCopiedEntry(headline, leader)
  if (copied !== undefined) return countCopies(layout, leader, copied.index)

  return suitsCaption(defaultCount, leader, leaderFacts) ? defaultCount : undefined
}

/** Counts the last entry of a commit. Returns `undefined` if the count would not show why it was committed. */
function countCommit(
  layout: LogsLayout,
  leader: ServerViewModel,
  { first, last }: { readonly first: number; readonly last: number },
): CopyCount | undefined {
  const count = countCopies(layout, leader, last)
  return explainsCommit(leader, count)
    ? { ...count, status: 'committed', commitsEarlier: first < last }
    : undefined
}

/**
 * Counts an earlier term's entry that the leader may not commit yet. Returns `undefined` if an earlier leader has
 * committed the entry without this one knowing.
 */
const countHeldEntry = (layout: LogsLayout, leader: ServerViewModel, index: number): CopyCount | undefined =>
  index > layout.frame.highestCommitIndex
    ? { ...countCopies(layout, leader, index), status: 'held' }
    : undefined

/**
 * Whether a count can be shown without distracting from the caption. A caption about the command x←1 allows only
 * the count of x←1. A caption about no command allows any count but that of an entry that is already committed.
 */
function suitsCaption(
  count: CopyCount | undefined,
  leader: ServerViewModel,
  leaderFacts: readonly FactRecord[],
): boolean {
  const commands = leaderFacts.flatMap(({ fact }) => ('command' in fact ? fact.command : []))
  if (commands.length === 0) return count?.status !== 'committed'
  const entry = leader.entries.find(({ index }) => index === count?.index)
  return commands.some((command) => dequal(command, entry?.command))
}

/**
 * Returns the last entry that a fact reports the leader sending or a follower storing, provided that enough
 * copies would commit it: it is uncommitted and from the current term.
 */
function findCopiedEntry(
  fact: Fact,
  { id, entries, commitIndex, currentTerm }: ServerViewModel,
): LogEntry | undefined {
  const isCopy =
    (fact.kind === 'EntriesSent' && fact.server === id) ||
    (fact.kind === 'EntriesAppended' && fact.leader === id)
  return isCopy
    ? entries.find(({ index, term }) => index === fact.last && index > commitIndex && term === currentTerm)
    : undefined
}

function findLastCommit({ timing }: LogsLayout, { id }: ServerViewModel) {
  const record = timing.facts.findLast(({ fact }) => fact.kind === 'Committed' && fact.server === id)
  return record?.fact.kind === 'Committed' ? { ...record, fact: record.fact } : undefined
}

/**
 * Whether the count of a committed entry shows why it was committed. That takes a majority. It also takes the right
 * voters: counts use the leader's latest configuration, which may not be the one that committed an earlier entry.
 */
function explainsCommit(leader: ServerViewModel, count: CopyCount): boolean {
  const isConfigurationNewer = leader.members.index > count.index
  return hasMajority(count) && !isConfigurationNewer
}

/** Counts the entry that a leader has just committed, or else the one that it is waiting to commit. */
function chooseCopyCount(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const { timing } = layout
  const commit = findLastCommit(layout, leader)
  const committed =
    commit?.fact.last === leader.commitIndex ? countCommit(layout, leader, commit.fact) : undefined
  // How far the waiting entry's count has replaced the committed entry's, from 0 to 1.
  let handover = measureNextEntryAppearance(layout, leader)
  if (commit !== undefined && committed !== undefined) {
    // Even if the next entry is already waiting, the handover starts only a while after the commit.
    const maxHandover = timing.easeAfter(commit, SUPERSEDED_LIFETIME_MS)
    handover = Math.min(handover, maxHandover)
    // Without a next entry, the count fades out when its lifetime is over.
    const opacityByAge = timing.stageOpacityOf(commit, COMMITTED_LIFETIME_MS)
    const opacity = fadeOutInFirstHalf(handover) * opacityByAge
    if (opacity > 0) return { ...committed, opacity }
  }
  const opacity = fadeInInSecondHalf(handover)
  const waiting = opacity > 0 ? chooseWaitingCount(layout, leader) : undefined
  // The count recedes while the picture shows a snapshot's transfer.
  return waiting && { ...waiting, opacity: opacity * (1 - sumFocus(layout.transfers)) }
}

/** Returns 0 if a leader has no uncommitted entry, and rises to 1 after it appends the first. */
function measureNextEntryAppearance(
  { timing }: LogsLayout,
  { id, commitIndex, lastIndex }: ServerViewModel,
): number {
  if (lastIndex === commitIndex) return 0
  const append = timing.facts.findLast(
    ({ fact }) => isLeaderAppend(fact) && fact.server === id && fact.index === commitIndex + 1,
  )
  return append === undefined ? 1 : timing.easeAfter(append)
}

/**
 * Counts the first uncommitted entry of the leader's own term. Until a follower is known to have that entry,
 * an entry of an earlier term that is already on a majority is shown instead, as `held`. An earlier term's
 * entry is never counted short of a majority, which would suggest that enough copies commit it (§5.4.2).
 */
function chooseWaitingCount(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const waiting = leader.entries.filter(({ index }) => index > leader.commitIndex)
  const firstOfTerm = waiting.find(({ term }) => term === leader.currentTerm)
  const current = firstOfTerm && countCopies(layout, leader, firstOfTerm.index)
  if (current !== undefined && hasFollowerCopy(current)) return current
  const held = waiting
    // An earlier leader may have committed an entry without this one knowing.
    .filter(({ index, term }) => term < leader.currentTerm && index > layout.frame.highestCommitIndex)
    .map(({ index }) => countCopies(layout, leader, index))
    .findLast(hasMajority)
  return held === undefined ? current : { ...held, status: 'held' }
}

/** Returns the entry at an index if some running server knows it to be committed, and the frame includes it. */
export const findCommittedEntry = ({ servers }: Frame, index: number): LogEntry | undefined =>
  servers
    .find(({ state, commitIndex }) => state !== 'down' && commitIndex >= index)
    ?.entries.find((entry) => entry.index === index)

const hasMajority = ({ tallies }: CopyCount) => tallies.every(({ granted, needed }) => granted >= needed)
/** The leader's own copy adds at most one to each tally, so a higher total shows that a follower has a copy. */
const hasFollowerCopy = ({ tallies }: CopyCount) => sum(tallies, ({ granted }) => granted) > tallies.length

/** Counts the copies of an entry that a leader knows of, by matchIndex. Its own counts once it is on disk. */
function countCopies({ frame }: LogsLayout, leader: ServerViewModel, index: number): CopyCount {
  const { id, members, peers, writing, lastIndex, entries, currentTerm } = leader
  const lastStoredOn = (voter: number) =>
    voter === id
      ? (writing?.durableIndex ?? lastIndex)
      : (peers.find((peer) => peer.id === voter)?.matchIndex ?? 0)
  const term = entries.find((entry) => entry.index === index)?.term ?? currentTerm
  const voterSets = members.next === null ? [members.voters] : [members.voters, members.next]
  const hasCopy = (voter: number) => lastStoredOn(voter) >= index
  const tallies = voterSets.map((voters) => {
    const { size, count, needed } = countVotersTowardQuorum({ voters, next: null }, frame.settings, hasCopy)
    // A `Tally` also shows votes, so a copy counts as `granted`.
    return { voters: size, granted: count, refused: 0, needed, term }
  })
  return { leader: id, index, tallies, status: 'waiting', opacity: 1 }
}
