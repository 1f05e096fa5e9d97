// Caption sentences that depend on more than the event itself. A caption usually has a headline and a second sentence,
// both taken from the event. But whether a new entry "can still be lost", for example, depends on the other servers'
// logs and changes as the run goes on. The caption checks the state of the run, and picks such a sentence from here.

import type { ServerId } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'

/** Returns the headline to show while a leader replicates a command that it has appended but not yet committed. */
export const describeCopying = (server: ServerId, command: ClientCommand): Claim =>
  claim('isCopyingCommand', '{server} appends {command} and replicates it.', { server, command })

/** Returns the second sentence for a crashed server whose last entry, `command`, is in no other log. */
export const describeOnlyCopy = (command: ClientCommand): Claim =>
  claim('onlyCopyIsOnDisk', 'Its entry {command} stays on disk, but no other server has it.', { command })

/**
 * Returns the second sentence for a follower that has deleted an uncommitted entry that was on a majority (Figure 8).
 * Returns `null` if `fact` reports anything else.
 */
export const describeErasedMajority = ({ fact }: { readonly fact: Fact }): Claim | null =>
  fact.kind === 'EntriesErased' && fact.wasOnMajority
    ? claim('erasedEntryWasOnMajority', 'A majority had entry {index}, but it was not committed.', {
        index: fact.first,
      })
    : null

/** Returns the second sentence for a leader that postpones a membership change. */
export const describeAwaitedServers = (peers: readonly ServerId[]): Claim =>
  claim('changeAwaitsCatchUp', 'It is waiting for {peers} to catch up.', { peers })

/**
 * Says why these servers, and not the others, start the first election that random timeouts decide. It also tells a
 * newcomer what the ring around a server is.
 */
export const describeFirstTimeouts = (servers: readonly ServerId[]): Claim =>
  claim(
    'randomTimeoutWasFirst',
    '{count, plural, one {Its ring, a random timer,} other {Their rings, random timers,}} ran out.',
    { servers, count: servers.length },
  )

/** Sentences that replace or supply a caption's second sentence, grouped by the headline that they follow. */
export const CAPTION_UPDATES = {
  // After the first election that a server wins following a split vote.
  randomTimeoutsEndedSplit: claim('randomTimeoutsEndedSplit', 'Random timeouts broke the tie.'),

  // In place of a list of restored links.
  partitionEnded: claim('partitionEnded', 'The partition has healed, but not every link is restored.'),

  // After the user sets a timer that a leader can reach.
  heartbeatsStillReset: remark('Heartbeats still reset timers.'),

  // After a commit: Raft's guarantee, or the reason why it does not apply to this run.
  entryIsNeverLost: claim('neverLost', 'Raft guarantees it will never be lost.'),
  entriesAreNeverLost: claim('neverLost', 'Raft guarantees they will never be lost.'),
  guaranteeExcludesForcing: claim(
    'guaranteeExcludesForcing',
    'Raft’s guarantee does not cover a forced configuration.',
  ),
  guaranteeExcludesEdits: claim('guaranteeExcludesEdits', 'An edit has voided Raft’s guarantees.'),
  guaranteeAssumesFsync: claim(
    'guaranteeAssumesFsync',
    'Raft’s guarantee assumes that servers flush to disk before they reply.',
  ),
  guaranteeAssumesDisks: claim('guaranteeAssumesDisks', 'Raft’s guarantee assumes that no disk fails.'),
  guaranteeExcludesUnsafeSettings: claim(
    'guaranteeExcludesUnsafeSettings',
    'A bug or unsafe setting has voided Raft’s guarantees.',
  ),

  // After a leader appends an entry: how close the entry is to being committed.
  leaderWasSuperseded: (server: ServerId) =>
    claim('leaderWasSuperseded', 'But another leader was elected after {server}.', { server }),
  leaderLacksMajority: (server: ServerId) =>
    claim('leaderLacksMajority', 'But {server} cannot reach a majority.', { server }),
  entryAwaitsDisk: claim('entryAwaitsDisk', 'The entry is waiting to be written to disk.'),
  entryAwaitsStalledDisk: claim(
    'entryAwaitsStalledDisk',
    'The entry is waiting to be written, but the disk has stalled.',
  ),
  entryNeedsMajority: claim('entryNeedsMajority', 'Committing it takes a majority.'),
  entryIsOnMajority: claim('entryIsOnMajority', 'It is now stored on a majority.'),
  entryCanBeLost: claim('entryCanBeLost', 'It can still be lost.'),
  entryIsUncommitted: claim('entryIsUncommitted', 'It is not committed yet.'),
}
