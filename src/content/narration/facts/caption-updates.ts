import type { ServerId } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'

/** The headline for a command that a leader has appended, while it is on its way to a majority. */
export const describeCopying = (server: ServerId, command: ClientCommand): Claim =>
  claim('isCopyingCommand', '{server} is copying {command} to the followers.', { server, command })

/** Follows a crash, if the server's last entry is in no other log. */
export const describeOnlyCopy = (command: ClientCommand): Claim =>
  claim('onlyCopyIsOnDisk', 'Its entry {command} stays on disk, but no other server has it.', { command })

/** Follows the record of an erasure, if a majority had the entry (Figure 8). Returns `null` for any other record. */
export const describeErasedMajority = ({ fact }: { readonly fact: Fact }): Claim | null =>
  fact.kind === 'EntriesErased' && fact.wasOnMajority
    ? claim('erasedEntryWasOnMajority', 'A majority had entry {index}, but it was not committed.', {
        index: fact.first,
      })
    : null

/** Says why these servers, and not the others, start a run's first election. */
export const describeFirstTimeouts = (servers: readonly ServerId[]): Claim =>
  claim(
    'randomTimeoutWasFirst',
    '{count, plural, one {Its random timeout} other {Their random timeouts}} ran out first.',
    { servers, count: servers.length },
  )

/** Sentences that depend on the state of the run, and take the place of a summary's second sentence. */
export const CAPTION_UPDATES = {
  randomTimeoutsEndedSplit: claim('randomTimeoutsEndedSplit', 'Random timeouts ended the split vote.'),
  nobodyKnowsCommit: claim('nobodyKnowsCommit', 'No running server knows that the entry is committed.'),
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
  leaderWasSuperseded: (server: ServerId) =>
    claim('leaderWasSuperseded', 'But another leader was elected after {server}.', { server }),
  leaderLacksMajority: (server: ServerId) =>
    claim('leaderLacksMajority', 'But {server} is cut off from a majority.', { server }),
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
