// Below the rows of the logs picture, each leader has a tally that counts the copies of one entry toward a
// majority (§5.3, §5.4.2). This file chooses that entry and counts its copies. In order of preference, it is:
//
// 1. the entry that a lesson step is about (`countSubjectCopies`);
// 2. while the user is stepping with ‹ and ›, the entry that the caption describes (`followCaption`);
// 3. the entry that the leader has just committed, or else the one that it waits for (`chooseCopyCount`).
//
// The choice is made from the recent *facts*, which are the simulator's records of what has happened.

import { sum } from 'd3-array'
import { dequal } from 'dequal'
import { countVotersTowardQuorum, listLeaders } from '#analysis/queries/cluster.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Tally } from '../../scene/TallyGlyph.tsx'
import { isLeaderAppend } from './backlogs.ts'
import type { LogsLayout } from './layout.ts'
import { sumFocus } from './repairs.ts'

/** How long a tally stays after its entry is committed, in milliseconds of playback. */
const COMMITTED_LIFETIME_MS = 3000
/** How long the tally of a committed entry stays if a later entry is already waiting. */
const SUPERSEDED_LIFETIME_MS = 1000

/** How many copies of an entry a leader knows of. */
export interface CopyCount {
  readonly leader: number
  readonly index: number
  /** One for each majority that the entry needs, which is two in joint consensus (§6). */
  readonly tallies: readonly Tally[]
  /** `held` means that a majority has the entry, but its earlier term keeps it from being committed (§5.4.2). */
  readonly status: 'waiting' | 'held' | 'committed'
  /** Set if committing the entry also committed earlier ones (§5.3). */
  readonly commitsEarlier?: boolean
  readonly opacity: number
}

/** Lists the counts that are visible, the latest leader's first. */
export function listCopyCounts(layout: LogsLayout): CopyCount[] {
  // An imported trace does not record what a leader knows about its followers.
  const leaders = listLeaders(layout.frame.servers).filter(({ leaderState }) => leaderState !== null)
  return leaders.flatMap((leader) => {
    // A lesson may be asking what an entry still needs, and the usual count would give the answer away.
    const isWithheld = layout.options.hasOpenQuestion === true && layout.timing.subject.isExclusive
    const count =
      countSubjectCopies(layout, leader) ??
      (isWithheld ? undefined : followCaption(layout, leader, chooseCopyCount(layout, leader)))
    if (count === undefined || isLeftOut(layout, count)) return []
    // A log repair that is shown in stages, one rule at a time, may put its notes where the tally is. The tally
    // fades out during the first half of a stage's fade-in, and the notes appear during the second.
    const opacity = count.opacity * Math.max(0, 1 - 2 * layout.timing.repairStageOpacity)
    return opacity === 0 ? [] : [{ ...count, opacity }]
  })
}

/** Whether a count is left out because a lesson step is about other entries or other servers. */
function isLeftOut(layout: LogsLayout, { leader, index }: CopyCount): boolean {
  const { timing } = layout
  if (timing.subject.entries.length === 0) return timing.isLeftOut({ server: leader })
  return timing.subject.isExclusive && !isSubjectEntry(layout, leader, index)
}

/**
 * Whether a lesson step is about a leader's entry, or about a copy of it in another log. The `subject` is
 * what the picture emphasizes, and it is exclusive if a lesson step chose it.
 */
function isSubjectEntry({ frame, timing }: LogsLayout, leader: number, index: number): boolean {
  const termOn = (server: number) =>
    frame.servers[server - 1]?.entries.find((entry) => entry.index === index)?.term
  const { isExclusive, entries } = timing.subject
  return (
    isExclusive &&
    entries.some((target) => target.index === index && termOn(target.server ?? leader) === termOn(leader))
  )
}

/**
 * Counts the copies of the last of a leader's entries that a lesson step is about. Returns `undefined` if
 * there is no such entry, or if the count would not explain why the entry is or is not committed.
 */
function countSubjectCopies(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const { frame, options } = layout
  const entry = leader.entries.findLast(({ index }) => isSubjectEntry(layout, leader.id, index))
  if (entry === undefined) return undefined
  const count = countCopies(layout, leader, entry.index)
  if (entry.index <= leader.commitIndex) {
    const commit = findLastCommit(layout, leader)
    const isDecisive = commit?.fact.last === entry.index && isDecidingCount(leader, count)
    return isDecisive
      ? { ...count, status: 'committed', commitsEarlier: commit.fact.first < entry.index }
      : undefined
  }
  // The step's question may be asking what the entry still needs.
  if (options.hasOpenQuestion) return undefined
  if (entry.term === leader.currentTerm) return count
  // The entry is from an earlier term. An earlier leader may have committed it without this one knowing, and
  // `held` would then be wrong. `frame.committed` is the highest commitIndex that any server has had.
  return hasMajority(count) && entry.index > frame.committed ? { ...count, status: 'held' } : undefined
}

/**
 * While the user is stepping, counts the entry that the caption describes. If it describes none of this
 * leader's, `defaultCount` is used, provided that it does not distract from the caption.
 */
function followCaption(
  layout: LogsLayout,
  leader: ServerViewModel,
  defaultCount: CopyCount | undefined,
): CopyCount | undefined {
  const { caption } = layout.timing.subject
  if (caption === null) return defaultCount
  const captionFacts = caption.facts
  const leaderFacts = captionFacts.filter(({ fact }) => 'server' in fact && fact.server === leader.id)

  // The caption describes a commit.
  const commit = leaderFacts.findLast(({ fact }) => fact.kind === 'Committed')?.fact
  if (commit?.kind === 'Committed') {
    const count = countCopies(layout, leader, commit.last)
    return isDecidingCount(leader, count)
      ? { ...count, status: 'committed', commitsEarlier: commit.first < commit.last }
      : undefined
  }

  // The caption describes an uncommitted entry that the leader has appended, or may not commit yet (§5.4.2).
  for (const record of leaderFacts) {
    const { fact } = record
    if (!isLeaderAppend(fact) && fact.kind !== 'CommitHeld') continue
    if (fact.index <= leader.commitIndex) continue
    const count = countCopies(layout, leader, fact.index)
    if (fact.kind !== 'CommitHeld') return { ...count, opacity: layout.timing.easeAfter(record) }
    // An earlier leader may have committed the entry without this one knowing.
    return fact.index > layout.frame.committed ? { ...count, status: 'held' } : undefined
  }

  // The caption describes a follower that learns of a commit, which needs no count, or an entry being copied.
  const [{ fact: headline }] = captionFacts as [FactRecord]
  if (headline.kind === 'CommitLearned') return undefined
  const copied = findCopiedEntry(headline, leader)
  if (copied !== undefined) return countCopies(layout, leader, copied.index)

  return suitsCaption(defaultCount, leader, leaderFacts) ? defaultCount : undefined
}

/**
 * Whether a count can be shown beside a caption with these facts about its leader. If they name commands, the
 * counted entry must be one of them. Otherwise, any count will do except that of a finished commit.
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
 * Whether the count of a committed entry shows the majority that committed it. If a configuration entry
 * follows the entry, the count uses the new voters, who may not be the ones that decided.
 */
const isDecidingCount = ({ members }: ServerViewModel, count: CopyCount): boolean =>
  hasMajority(count) && members.index <= count.index

/** Counts the entry that a leader has just committed, or else the one that it is waiting to commit. */
function chooseCopyCount(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const { timing } = layout
  const { commitIndex } = leader
  const commit = findLastCommit(layout, leader)
  // The committed entry's count fades out as `handover` goes from 0 to ½, and the next fades in from ½ to 1.
  let handover = measureNextEntryAppearance(layout, leader)
  if (commit?.fact.last === commitIndex) {
    const count = countCopies(layout, leader, commitIndex)
    if (isDecidingCount(leader, count)) {
      handover = Math.min(handover, timing.easeAfter(commit, SUPERSEDED_LIFETIME_MS))
      const opacity = (1 - 2 * handover) * timing.stageOpacityOf(commit, COMMITTED_LIFETIME_MS)
      if (opacity > 0)
        return { ...count, status: 'committed', commitsEarlier: commit.fact.first < commitIndex, opacity }
    }
  }
  const waiting = 2 * handover > 1 ? chooseWaitingCount(layout, leader) : undefined
  return waiting && recedeDuringRepair(layout, { ...waiting, opacity: 2 * handover - 1 })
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
  // The leader's own copy accounts for at most one in each tally, so any more are on followers.
  if (current !== undefined && countGranted(current) > current.tallies.length) return current
  const held = waiting
    // An earlier leader may have committed an entry without this one knowing.
    .filter(({ index, term }) => term < leader.currentTerm && index > layout.frame.committed)
    .map(({ index }) => countCopies(layout, leader, index))
    .findLast(hasMajority)
  return held === undefined ? current : { ...held, status: 'held' }
}

/**
 * Fades out the count of a waiting entry while the picture shows a follower's log being repaired. The count
 * returns once the leader has learned that this follower has the entry.
 */
function recedeDuringRepair(layout: LogsLayout, count: CopyCount): CopyCount {
  const { frame, repairs, timing } = layout
  const [followed] = repairs
  const matchAdvance = followed?.facts.findLast(
    ({ fact }) => fact.kind === 'MatchAdvanced' && fact.from < count.index,
  )
  const peer = frame.servers[count.leader - 1]?.peers.find(({ id }) => id === followed?.server)
  const isCounted = matchAdvance !== undefined && peer !== undefined && peer.matchIndex >= count.index
  const returnProgress = isCounted ? timing.easeAfter(matchAdvance) : 0
  const hiddenFraction = sumFocus(repairs) * (1 - returnProgress)
  return { ...count, opacity: count.opacity * (1 - hiddenFraction) }
}

/** Returns the entry at an index if some running server knows it to be committed, and the frame includes it. */
export const findCommittedEntry = ({ servers }: Frame, index: number): LogEntry | undefined =>
  servers
    .find(({ state, commitIndex }) => state !== 'down' && commitIndex >= index)
    ?.entries.find((entry) => entry.index === index)

const hasMajority = ({ tallies }: CopyCount) => tallies.every(({ granted, needed }) => granted >= needed)
const countGranted = ({ tallies }: CopyCount) => sum(tallies, ({ granted }) => granted)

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
