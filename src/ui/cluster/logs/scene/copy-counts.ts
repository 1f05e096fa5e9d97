// Decides which entry's copies to count for each leader (§5.3, §5.4.2).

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

/** How long a tally stays after its entry is committed, in milliseconds of viewing time. */
const COMMITTED_LIFETIME_MS = 3000
/** How long it stays if a later entry is already waiting. */
const SUPERSEDED_LIFETIME_MS = 1000

/** How many copies of an entry a leader knows of. */
export interface CopyCount {
  readonly leader: number
  readonly index: number
  /** One for each majority that the entry needs, which is two in joint consensus (§6). */
  readonly tallies: readonly Tally[]
  /** `held` means that a majority has the entry, but it is from an earlier term (§5.4.2). */
  readonly status: 'waiting' | 'held' | 'committed'
  /** Set if committing the entry also committed earlier ones (§5.3). */
  readonly commitsEarlier?: boolean
  readonly opacity: number
}

/** Lists the counts that are visible, the latest leader's first. */
export function listCopyCounts(layout: LogsLayout): CopyCount[] {
  // A trace does not record what a leader knows about its followers.
  const leaders = listLeaders(layout.frame.servers).filter(({ leaderState }) => leaderState !== null)
  return leaders.flatMap((leader) => {
    // A question about a subject may be asking what an entry still needs.
    const isWithheld = layout.options.hasOpenQuestion === true && layout.timing.subject.isExclusive
    const count =
      countSubjectCopies(layout, leader) ??
      (isWithheld ? undefined : followCaption(layout, leader, chooseCopyCount(layout, leader)))
    if (count === undefined || isLeftOut(layout, count)) return []
    // The words of a repair's stage may take the tally's place, in the second half of its fading in.
    const opacity = count.opacity * Math.max(0, 1 - 2 * layout.timing.repairStageOpacity)
    return opacity === 0 ? [] : [{ ...count, opacity }]
  })
}

/** A step that is about entries counts only those. */
function isLeftOut(layout: LogsLayout, { leader, index }: CopyCount): boolean {
  const { timing } = layout
  if (timing.subject.entries.length === 0) return timing.isLeftOut({ server: leader })
  return timing.subject.isExclusive && !isSubjectEntry(layout, leader, index)
}

/** Whether a step is about a leader's entry, or about a copy of it. */
function isSubjectEntry({ frame, timing }: LogsLayout, leader: number, index: number): boolean {
  const termOn = (server: number) =>
    frame.servers[server - 1]?.entries.find((entry) => entry.index === index)?.term
  const { isExclusive, entries } = timing.subject
  return (
    isExclusive &&
    entries.some((one) => one.index === index && termOn(one.server ?? leader) === termOn(leader))
  )
}

/** Counts the last of a leader's entries that a step is about, provided that the count explains its state. */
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
  // The step may be asking what the entry still needs.
  if (options.hasOpenQuestion) return undefined
  if (entry.term === leader.currentTerm) return count
  // An earlier leader may have committed the entry without this one knowing.
  return hasMajority(count) && entry.index > frame.committed ? { ...count, status: 'held' } : undefined
}

/**
 * While the user is stepping, counts the entry that the caption is about. If there is none, the `usual` count stays,
 * unless it is over or the caption names another command for this leader.
 */
function followCaption(
  layout: LogsLayout,
  leader: ServerViewModel,
  usual: CopyCount | undefined,
): CopyCount | undefined {
  const { caption } = layout.timing.subject
  if (caption === null) return usual
  const own = caption.told.filter(({ fact }) => 'server' in fact && fact.server === leader.id)
  const commit = own.findLast(({ fact }) => fact.kind === 'Committed')?.fact
  if (commit?.kind === 'Committed') {
    const count = countCopies(layout, leader, commit.last)
    return isDecidingCount(leader, count)
      ? { ...count, status: 'committed', commitsEarlier: commit.first < commit.last }
      : undefined
  }
  for (const record of own) {
    const { fact } = record
    if (!(isLeaderAppend(fact) || fact.kind === 'CommitHeld') || fact.index <= leader.commitIndex) continue
    const count = countCopies(layout, leader, fact.index)
    if (fact.kind !== 'CommitHeld') return { ...count, opacity: layout.timing.easeAfter(record) }
    // An earlier leader may have committed the entry without this one knowing.
    return fact.index > layout.frame.committed ? { ...count, status: 'held' } : undefined
  }
  const [{ fact: headline }] = caption.told as [FactRecord]
  if (headline.kind === 'CommitLearned') return undefined
  const copied = findCopiedEntry(headline, leader)
  if (copied !== undefined) return countCopies(layout, leader, copied.index)
  const entry = leader.entries.find(({ index }) => index === usual?.index)
  const commands = own.flatMap(({ fact }) => ('command' in fact ? fact.command : []))
  const isNamed = commands.some((command) => dequal(command, entry?.command))
  return isNamed || (commands.length === 0 && usual?.status !== 'committed') ? usual : undefined
}

/** Returns the last entry that a leader sends or a follower stores in a fact, if enough copies of it would commit it. */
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

/** After a change of configuration, the count of a committed entry may no longer be the one that decided. */
const isDecidingCount = ({ members }: ServerViewModel, count: CopyCount): boolean =>
  hasMajority(count) && members.index <= count.index

/** Chooses the one entry to count for a leader: the one that it has just committed, or else the one it waits for. */
function chooseCopyCount(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const { timing } = layout
  const { id, commitIndex, lastIndex } = leader
  const commit = findLastCommit(layout, leader)
  const append = timing.facts.findLast(
    ({ fact }) => isLeaderAppend(fact) && fact.server === id && fact.index === commitIndex + 1,
  )
  // In the first half of the change, the count of the committed entry fades out. In the second, the next fades in.
  let change = lastIndex === commitIndex ? 0 : append === undefined ? 1 : timing.easeAfter(append)
  if (commit?.fact.last === commitIndex) {
    const count = countCopies(layout, leader, commitIndex)
    if (isDecidingCount(leader, count)) {
      change = Math.min(change, timing.easeAfter(commit, SUPERSEDED_LIFETIME_MS))
      const opacity = (1 - 2 * change) * timing.stageOpacityOf(commit, COMMITTED_LIFETIME_MS)
      if (opacity > 0)
        return { ...count, status: 'committed', commitsEarlier: commit.fact.first < commitIndex, opacity }
    }
  }
  const waiting = 2 * change > 1 ? chooseWaitingCount(layout, leader) : undefined
  return waiting && recedeDuringRepair(layout, { ...waiting, opacity: 2 * change - 1 })
}

/**
 * Counts the first waiting entry of the leader's term, unless it has no copies yet and an earlier one is held on a
 * majority. Before that, a count of the earlier one would promise that enough copies commit it (§5.4.2).
 */
function chooseWaitingCount(layout: LogsLayout, leader: ServerViewModel): CopyCount | undefined {
  const waiting = leader.entries.filter(({ index }) => index > leader.commitIndex)
  const own = waiting.find(({ term }) => term === leader.currentTerm)
  const current = own && countCopies(layout, leader, own.index)
  if (current !== undefined && countGranted(current) > current.tallies.length) return current
  const held = waiting
    // An earlier leader may have committed an entry without this one knowing.
    .filter(({ index, term }) => term < leader.currentTerm && index > layout.frame.committed)
    .map(({ index }) => countCopies(layout, leader, index))
    .findLast(hasMajority)
  return held === undefined ? current : { ...held, status: 'held' }
}

/** A tally that is still waiting gives way to a repair, until the repair has added the followed server to its count. */
function recedeDuringRepair(layout: LogsLayout, count: CopyCount): CopyCount {
  const { frame, repairs, timing } = layout
  const [followed] = repairs
  const step = followed?.steps.findLast(
    ({ fact }) => fact.kind === 'MatchAdvanced' && fact.from < count.index,
  )
  const peer = frame.servers[count.leader - 1]?.peers.find(({ id }) => id === followed?.server)
  const isCounted = step !== undefined && peer !== undefined && peer.matchIndex >= count.index
  const returned = isCounted ? timing.easeAfter(step) : 0
  return { ...count, opacity: count.opacity * (1 - sumFocus(repairs) * (1 - returned)) }
}

/** Returns the entry at an index if some running server knows that it is committed, and the frame includes it. */
export const findCommittedEntry = ({ servers }: Frame, index: number): LogEntry | undefined =>
  servers
    .find(({ state, commitIndex }) => state !== 'down' && commitIndex >= index)
    ?.entries.find((entry) => entry.index === index)

const hasMajority = ({ tallies }: CopyCount) => tallies.every(({ granted, needed }) => granted >= needed)
const countGranted = ({ tallies }: CopyCount) => sum(tallies, ({ granted }) => granted)

function countCopies({ frame }: LogsLayout, leader: ServerViewModel, index: number): CopyCount {
  const { id, members, peers, writing, lastIndex, entries, currentTerm } = leader
  const lastStoredOn = (voter: number) =>
    voter === id
      ? (writing?.durableIndex ?? lastIndex)
      : (peers.find((peer) => peer.id === voter)?.matchIndex ?? 0)
  const term = entries.find((entry) => entry.index === index)?.term ?? currentTerm
  const tallies = (members.next === null ? [members.voters] : [members.voters, members.next]).map(
    (voters) => {
      const hasCopy = (voter: number) => lastStoredOn(voter) >= index
      const { size, count, needed } = countVotersTowardQuorum({ voters, next: null }, frame.settings, hasCopy)
      return { voters: size, granted: count, refused: 0, needed, term }
    },
  )
  return { leader: id, index, tallies, status: 'waiting', opacity: 1 }
}
