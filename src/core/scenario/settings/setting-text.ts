import type { BugId } from '../../bugs/bugs.ts'
import { t } from '../../i18n/translate.ts'
import type { SettingDefinition, SettingKey } from './definition.ts'

/**
 * The label and description that the settings panel shows for each simulation setting, except the deliberate bugs.
 * They are kept separate from the types and ranges in `SETTING_TABLE` so that the page can load them on demand.
 */
export const SETTING_TEXT: Readonly<
  Record<Exclude<SettingKey, BugId>, Pick<SettingDefinition, 'label' | 'about'>>
> = {
  electionTimeoutMin: {
    label: t('Shortest election timeout'),
    about: t('The shortest time a follower waits to hear from a leader before it starts an election.'),
  },
  electionTimeoutMax: {
    label: t('Longest election timeout'),
    about: t(
      'Each timeout is chosen at random, up to this limit, so that servers rarely start elections at the same time.',
    ),
  },
  heartbeatInterval: {
    label: t('Heartbeat interval'),
    about: t('A leader sends each follower a message at least this often.'),
  },
  rpcTimeout: {
    label: t('RPC timeout'),
    about: t('A request is resent if it gets no reply within this time.'),
  },
  latencyMin: {
    label: t('Shortest latency'),
    about: t('The shortest time that a message takes to arrive.'),
  },
  latencyMax: {
    label: t('Longest latency'),
    about: t('The longest time that a message takes to arrive, unless it is delayed.'),
  },
  loss: {
    label: t('Loss'),
    about: t('The chance that a message is lost.'),
  },
  duplicate: {
    label: t('Duplication'),
    about: t('The chance that a message arrives twice.'),
  },
  reorder: {
    label: t('Reordering'),
    about: t('The chance that a message is delayed, so that later ones overtake it.'),
  },
  clientRate: {
    label: t('Steady commands'),
    about: t('The rate at which a second client, C2, sends commands automatically.'),
  },
  clientTimeout: {
    label: t('Client timeout'),
    about: t(
      'C2 tries another server if it gets no reply within this time, and so does C1 for a read. C1 resends a write from “Send a command” only with client sessions, which keep it from being applied twice.',
    ),
  },
  clientBackoff: {
    label: t('Client backoff'),
    about: t(
      'How long a client waits before retrying when the server it contacted does not know of a leader.',
    ),
  },
  clientPatience: {
    label: t('Client patience'),
    about: t('A client gives up on a command if it still has no reply after this time.'),
  },
  maxEntries: {
    label: t('Entries per message'),
    about: t('The maximum number of log entries in one AppendEntries.'),
  },
  backUp: {
    label: t('Back up after a rejection'),
    about: t('How far a leader moves a follower’s nextIndex back when that follower rejects entries.'),
  },
  noOp: {
    label: t('No-op at the start of a term'),
    about: t(
      'A new leader appends an empty entry, so that it can commit older entries without waiting for a client command.',
    ),
  },
  preVote: {
    label: 'PreVote',
    about: t(
      'A server asks whether it could win before it increments its term. This keeps a rejoining server from deposing a healthy leader.',
    ),
  },
  checkQuorum: {
    label: 'CheckQuorum',
    about: t(
      'A leader steps down if it does not hear from a majority. This also turns on leader stickiness: a server that has recently heard from a leader refuses to vote.',
    ),
  },
  snapshotAt: {
    label: t('Snapshot threshold'),
    about: t(
      'A server replaces its applied entries with a snapshot once it has this many of them; 0 turns snapshots off.',
    ),
  },
  retainedEntries: {
    label: t('Entries kept after a snapshot'),
    about: t(
      'How many entries a server keeps after a snapshot covers them, so that followers can catch up from the log.',
    ),
  },
  snapshotChunk: {
    label: t('Snapshot chunk size'),
    about: t('The maximum number of snapshot bytes in one InstallSnapshot; 0 means no limit.'),
  },
  membership: {
    label: t('Membership changes'),
    about: t('How the cluster moves from the old configuration to the new one.'),
  },
  changeAfterOwnEntry: {
    label: t('Commit first, then change members'),
    about: t(
      'A leader commits an entry from its own term before it changes the configuration. This fixes a bug found in 2015.',
    ),
  },
  catchUp: {
    label: t('New servers catch up first'),
    about: t('New servers catch up on the log before they can vote.'),
  },
  sessions: {
    label: t('Client sessions'),
    about: t('Commands carry serial numbers, so that a retried command is applied only once.'),
  },
  mostSessions: {
    label: t('Session limit'),
    about: t('When the number of sessions exceeds this limit, the least recently used one expires.'),
  },
  reads: {
    label: t('How reads are served'),
    about: t('How a leader ensures that a read returns the latest value.'),
  },
  followerReads: {
    label: t('Follower reads'),
    about: t(
      'Whether followers and learners serve reads themselves, and whether they check with the leader first.',
    ),
  },
  batchDelay: {
    label: t('Batching'),
    about: t('How long a leader collects commands before it sends them together; 0 turns batching off.'),
  },
  pipeline: {
    label: t('Pipelining'),
    about: t(
      'How many unacknowledged AppendEntries requests may be in flight to one follower; 0 turns pipelining off.',
    ),
  },
  diskLatency: {
    label: t('Disk latency'),
    about: t('How long a disk write takes. Anything not yet written is lost in a crash.'),
  },
  parallelWrite: {
    label: t('Leaders write in parallel'),
    about: t('A leader sends entries to followers while it is still writing them to its own disk.'),
  },
  heartbeatsBypassDisk: {
    label: t('Heartbeats bypass the disk'),
    about: t(
      'A leader keeps sending heartbeats while its entries wait to be written, so a disk stall does not trigger an election.',
    ),
  },
  replyBeforeFsync: {
    label: t('Reply before fsync (unsafe)'),
    about: t(
      'Servers acknowledge entries that are only in the page cache. Those entries are lost in a crash.',
    ),
  },
  flushDelay: {
    label: t('Flush delay'),
    about: t(
      'How long entries can stay in the page cache before they reach the disk, if servers reply before fsync.',
    ),
  },
}
