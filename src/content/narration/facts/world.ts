// The placeholder `{log}` takes a log's length, and prints as "an empty log" or "a log of 3 entries".

import type { ServerId } from '#core/base/ids.ts'
import type { EditFact } from '#core/simulation/model/edit-facts.ts'
import type {
  ClientSideFact,
  CombinedFact,
  EnvironmentChangeFact,
  FactOfKind,
  InterventionNoEffectReason,
  MessageFact,
  OutcomeFact,
  SimulatorFact,
  SiteFact,
} from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import { describeEditWithoutEffect } from './edits.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'
import { nameLinkEnds } from './message-faults.ts'

/**
 * A crash, restart, pause, partition, cut link or halted run, for example. The simulator has no type for this group, so
 * it is defined as all facts that have no formatter elsewhere. A new kind of fact thus cannot be left without one.
 */
type FaultFact = Exclude<
  SimulatorFact,
  | EnvironmentChangeFact
  | MessageFact
  | ClientSideFact
  | SiteFact
  | EditFact
  | CombinedFact
  | OutcomeFact
  | { kind: 'CommandLost' | 'CommandDuplicated' | 'VoteSplit' }
>

const FAULT_FORMATTERS: FactFormatters<FaultFact['kind']> = {
  ServerCrashed: describeCrash,
  MessagesReleased: ({ count }, server) => ({
    statement: claim(
      'releasedMessages',
      '{server} <b>sent {count, plural, one {# message} other {# messages}}</b> that had been waiting for a disk write.',
      { server, count },
    ),
  }),
  ServerRestarted: ({ lastIndex }, server) => ({
    summary: [
      claim('restarted', '{server} has restarted as a follower.', { server }),
      lastIndex === 0
        ? claim('logIsEmpty', 'It has no entries yet.')
        : claim('hasLog', 'It still has its log.'),
    ],
    statement: claim('restarted', '{server} <b>restarted</b> as a follower, with {log} from disk.', {
      server,
      log: lastIndex,
    }),
  }),
  ServerPaused: (_, server) => {
    const effect = claim('isPaused', 'Messages wait until it resumes.')
    return {
      summary: [claim('isPaused', '{server} is paused.', { server }), effect],
      statement: claim('isPaused', '{server} <b>paused</b>.', { server }),
      explanation: [effect],
    }
  },
  ServerResumed: ({ waiting: waitingCount }, server) => {
    const backlog =
      waitingCount === 0
        ? claim('hadNoBacklog', 'It had no messages waiting.')
        : claim('hadBacklog', 'It had {count, plural, one {# message} other {# messages}} waiting.', {
            count: waitingCount,
          })
    return {
      summary: [claim('resumed', '{server} is running again.', { server }), backlog],
      statement: claim('resumed', '{server} <b>resumed</b>.', { server }),
      explanation: [backlog],
    }
  },
  Partitioned: ({ groups }) => ({
    summary: summarizePartition(groups),
    statement: claim('partition', '<b>Partition</b>: {groups}.', { groups }),
  }),
  Isolated: (_, server) => ({
    summary: [
      claim('isIsolated', '{server} is isolated.', { server }),
      claim('isIsolated', 'It cannot reach the other servers.'),
    ],
    statement: claim('isIsolated', '{server} <b>was isolated</b> from all other servers.', { server }),
  }),
  LinkCut: (fact) => ({
    summary: [claim('linkIsCut', 'Messages from {sender} no longer reach {recipient}.', nameLinkEnds(fact))],
    statement: claim('linkIsCut', '<b>Link cut</b> from {sender} to {recipient}.', nameLinkEnds(fact)),
  }),
  LinkRestored: (fact) => ({
    summary: [
      claim('linkCarriesMessages', 'Messages from {sender} can reach {recipient} again.', nameLinkEnds(fact)),
    ],
    statement: claim(
      'linkWasRestored',
      '<b>Link restored</b> from {sender} to {recipient}.',
      nameLinkEnds(fact),
    ),
  }),
  Healed: () => ({
    summary: [claim('isConnected', 'All servers can reach each other again.')],
    statement: claim('noLinkIsCut', '<b>The network was healed</b>.'),
  }),
  NothingToDo: ({ why }) => ({ statement: describeNoEffect(why) }),
  TooManyMessages: ({ limit }) => ({
    summary: [
      claim('runStopped', 'The run stops here.'),
      claim('tooManyMessages', 'Too many messages are in flight.'),
    ],
    statement: claim('tooManyMessages', '<b>More than {limit, number} messages are in flight</b>.', {
      limit,
    }),
    explanation: [remark('Try longer timers, lower latency or less message duplication.')],
  }),
  TooLong: ({ what: quantity, limit }) => ({
    summary: [
      claim('runStopped', 'The run stops here.'),
      claim('runIsTooLong', 'The simulator’s size limit has been reached.'),
    ],
    statement: RUN_LIMIT_CLAIMS[quantity](limit),
  }),
}

/** Sums up a partition into `groups`, some of which may be empty. If there are two sides, names the smaller one. */
export function summarizePartition(groups: readonly (readonly ServerId[])[]): Claim[] {
  const sides = groups.filter((group) => group.length > 0).sort((a, b) => a.length - b.length)
  const [smallestSide] = sides
  if (smallestSide === undefined || sides.length === 1)
    return [claim('isConnected', 'All servers can reach each other.')]
  return [
    claim('isPartitioned', /* id: networkIsPartitioned */ 'The network is partitioned.'),
    sides.length === 2
      ? claim('sideIsCutOff', '{servers} cannot reach the others.', { servers: smallestSide })
      : claim('isPartitioned', 'Messages cannot cross the partition.'),
  ]
}

/** For each quantity that the simulator limits, the sentence that says that a run has reached the limit. */
const RUN_LIMIT_CLAIMS: Readonly<Record<FactOfKind<'TooLong'>['what'], (limit: number) => Claim>> = {
  events: (limit) =>
    claim('tooManyEvents', 'A run can have at most <b>{limit, number} events</b>.', { limit }),
  entries: (limit) =>
    claim('tooManyEntries', 'A run can have at most <b>{limit, number} entries</b>.', { limit }),
  commands: (limit) =>
    claim('tooManyCommands', 'A run can have at most <b>{limit, number} commands</b>.', { limit }),
  terms: (limit) => claim('tooManyTerms', 'A run can have at most <b>{limit, number} terms</b>.', { limit }),
}

/** Formatters for changes to disks, clocks, links, settings and the set of servers. */
const ENVIRONMENT_FORMATTERS: FactFormatters<EnvironmentChangeFact['kind']> = {
  StorageLost: ({ what: lostPart }, server) => {
    const assumption = remark('Raft assumes this never happens.')
    if (lostPart === 'vote')
      return {
        summary: [claim('lostVote', '{server} restarts without its vote.', { server }), assumption],
        statement: claim('lostVote', '{server} <b>lost its vote</b>.', { server }),
        explanation: [assumption],
      }
    return {
      summary: [claim('lostDisk', '{server} restarts with an empty disk.', { server }), assumption],
      statement: claim('lostDisk', /* id: diskWiped */ '{server} <b>lost everything on its disk</b>.', {
        server,
      }),
      explanation: [assumption],
    }
  },
  LogTailLost: ({ first, last }, server) => {
    const values = { server, entries: { first, last } }
    return {
      summary: [
        claim('lostLogTail', '{server} restarts without {entries}.', values),
        remark('Raft assumes this never happens.'),
      ],
      statement: claim(
        'lostLogTail',
        '{server} <b>lost {entries} from its disk</b> but kept its term and vote.',
        values,
      ),
      explanation: [remark('Raft assumes that disks never lose data.')],
    }
  },
  DiskStalled: ({ duration }, server) => ({
    summary: [
      claim('diskIsStalled', '{server}’s disk has stalled.', { server }),
      claim('diskIsStalled', 'It can save nothing until the disk recovers.'),
    ],
    statement: claim('diskIsStalled', '{server} <b>has a stalled disk</b>.', { server }),
    explanation: [claim('diskIsStalled', 'No write can finish for {duration}.', { duration })],
  }),
  DiskRecovered: (_, server) => ({
    summary: [claim('diskRecovered', '{server}’s disk has recovered.', { server })],
    statement: claim('diskRecovered', '{server} <b>recovered from its disk stall</b>.', { server }),
    explanation: [claim('diskRecovered', 'Writes can finish again.')],
  }),
  CacheFlushed: ({ upTo }, server) => ({
    statement: claim('flushedCache', '{server} <b>flushed its page cache</b>.', { server }),
    explanation: [claim('flushedCache', 'Its disk now holds {log}.', { log: upTo })],
  }),
  ServerAdded: (_, server) => {
    const state = claim('isEmptyNonMember', 'Its log is empty, and it is not a member yet.')
    return {
      summary: [claim('serverWasAdded', '{server} is a new server.', { server }), state],
      statement: claim('serverWasAdded', '{server} <b>started</b>.', { server }),
      explanation: [state],
    }
  },
  ConfigurationForced: describeForcedConfiguration,
  DiskChanged: ({ latency }, server) => {
    if (latency === null)
      return {
        statement: claim('usesClusterDiskLatency', '{server} <b>now uses the cluster’s disk latency</b>.', {
          server,
        }),
      }
    if (latency === 0)
      return {
        statement: claim('writesInstantly', '{server} <b>now writes to disk instantly</b>.', { server }),
      }
    return {
      statement: claim('diskLatency', '{server} <b>now takes {duration} to write to disk</b>.', {
        server,
        duration: latency,
      }),
    }
  },
  ClockChanged: ({ rate }, server) => ({
    statement: claim('clockRate', '{server} <b>now has a clock that runs at {rate} speed</b>.', {
      server,
      rate,
    }),
  }),
  SettingsChanged: ({ settings }) => ({
    statement: claim('settingsChanged', '<b>Settings changed</b>: {settings}.', { settings }),
  }),
  LinkChanged: (fact) => ({
    statement: claim('linkChanged', '<b>Link from {sender} to {recipient} changed</b>: {settings}.', {
      ...nameLinkEnds(fact),
      settings: fact.settings,
    }),
  }),
}

/** Formatters for events outside the protocol: crashes, partitions, settings changes and simulator limits. */
export const FAULT_AND_SETTINGS_FORMATTERS = { ...FAULT_FORMATTERS, ...ENVIRONMENT_FORMATTERS }

/** Describes a crash, and what the server lost or kept. */
function describeCrash(fact: FactOfKind<'ServerCrashed'>, server: ServerId): FactDescription {
  const {
    lastIndex,
    // How many entries were only in memory, or `null` in an imported trace, which does not say.
    unwritten: lostEntryCount,
    // The server had treated changes as durable without an fsync, and has lost them.
    unsynced,
    // The disk may lack the latest term, vote or log.
    diskIncomplete,
  } = fact
  const headline = claim('isDown', '{server} has crashed.', { server })
  const statement = claim('crashed', '{server} <b>crashed</b>.', { server })
  if (unsynced) {
    const loss = lostEntryCount
      ? claim(
          'lostUnsyncedEntries',
          'It lost {count, plural, one {# entry} other {# entries}} that it had not synced to disk.',
          { count: lostEntryCount },
        )
      : claim('lostUnsyncedChanges', 'It lost log changes that it had not synced to disk.')
    return {
      summary: [headline, loss],
      statement,
      explanation: [
        loss,
        claim(
          'lostUnsyncedChanges',
          /* id: causedByReplyBeforeFsync */ 'The cause is the “Reply before fsync” setting.',
        ),
      ],
      rule: 'Fig. 2',
    }
  }
  // If it is unclear what survived, report only the crash.
  if (lostEntryCount === null) return { summary: [headline], statement }
  if (lostEntryCount === 0 && diskIncomplete) return { summary: [headline], statement }
  if (lostEntryCount === 0)
    return {
      summary: [
        headline,
        claim('keptState', /* id: stateStaysOnDisk */ 'Its log, term and vote stay on disk.'),
      ],
      statement,
      explanation: [
        claim('keptState', /* id: logStaysOnDisk */ 'Its currentTerm, votedFor and {log} stay on disk.', {
          log: lastIndex,
        }),
      ],
    }
  const loss = claim(
    'lostUnwrittenEntries',
    'It lost {count, plural, one {# entry that was} other {# entries that were}} not on disk yet.',
    { count: lostEntryCount },
  )
  return { summary: [headline, loss], statement, explanation: [loss], rule: 'Thesis §10.2.1' }
}

/**
 * Describes an operator's recovery from a lost quorum: `voters` become the whole cluster, and continue from the log of
 * `server`.
 */
function describeForcedConfiguration(
  { voters, lost }: FactOfKind<'ConfigurationForced'>,
  server: ServerId,
): FactDescription {
  const headline = claim('configurationWasForced', 'A new configuration was forced.')
  const statement = claim(
    'configurationWasForced',
    /* id: configurationForced */ '{server} <b>was forced into a configuration of only {voters}</b>, bypassing the old quorum.',
    { server, voters },
  )
  if (lost === null)
    return {
      summary: [headline, claim('forcingLostNothing', 'No committed entry was lost.')],
      statement,
      explanation: [
        claim(
          'forcingLostNothing',
          'Its log had every entry committed so far, but forcing a configuration can be unsafe if the removed servers return.',
        ),
      ],
    }
  const entries = { first: lost.first, last: lost.last }
  return {
    summary: [headline, claim('forcingLostEntries', 'Data lost: committed {entries}.', { entries })],
    statement,
    explanation: [
      claim('forcingLostEntries', 'Its log lacks committed {entries}.', { entries }),
      lost.writes.length === 0
        ? null
        : claim('forcingLostWrites', 'The cluster had already acknowledged {writes}.', {
            writes: lost.writes,
          }),
    ],
  }
}

/**
 * Says why an action on the cluster, such as crashing a server that is already down, had no effect. Where `reason` is
 * passed to `claim`, its fields fill the placeholders: `reason.server` becomes `{server}`.
 */
export function describeNoEffect(reason: InterventionNoEffectReason): Claim {
  switch (reason.kind) {
    case 'ServerDown':
      return claim('noEffectDown', '<b>No effect</b>: {server} is down.', reason)
    case 'ServerUp':
      return claim('noEffectUp', '<b>No effect</b>: {server} is up.', reason)
    case 'ServerNotPaused':
      return claim('noEffectNotPaused', '<b>No effect</b>: {server} is not paused.', reason)
    case 'ServerPaused':
      return claim('noEffectPaused', '<b>No effect</b>: {server} is paused.', reason)
    case 'DiskNotStalled':
      return claim('noEffectNotStalled', '<b>No effect</b>: {server}’s disk is not stalled.', reason)
    case 'NoEntriesOnDisk':
      return claim('noEffectNoEntries', '<b>No effect</b>: {server}’s disk has no entries to lose.', reason)
    case 'NotLeader':
      return claim('noEffectNotLeader', '<b>No effect</b>: {server} is not the leader.', reason)
    case 'NothingUnanswered':
      return claim(
        'noEffectAnswered',
        '<b>No effect</b>: {server} has no request to resend to {peer}.',
        reason,
      )
    case 'NoSuchServer':
      return claim('noEffectNoServer', '<b>No effect</b>: there is no {server}.', reason)
    case 'NoSuchSite':
      return claim('noEffectNoSite', '<b>No effect</b>: there is no site named {site}.', reason)
    case 'SiteDown':
      return claim('noEffectSiteDown', '<b>No effect</b>: no server in {site} is up.', reason)
    case 'SiteUp':
      return claim('noEffectSiteUp', '<b>No effect</b>: no server in {site} is down.', reason)
    case 'SiteDisconnected':
      return claim('noEffectDisconnected', '<b>No effect</b>: {site} is already disconnected.', reason)
    case 'SiteConnected':
      return claim('noEffectConnected', '<b>No effect</b>: {site} is not disconnected.', reason)
    case 'NoSuchMessage':
      return claim(
        'noEffectNoMessage',
        '<b>No effect</b>: that message from {sender} to {recipient} is not in flight.',
        nameLinkEnds(reason),
      )
    case 'NoSuchCommand':
      return claim(
        'noEffectNoCommand',
        '<b>No effect</b>: {client} is not waiting for a reply to that command.',
        reason,
      )
    case 'EnoughCopies':
      return claim(
        'noEffectEnoughCopies',
        '<b>No effect</b>: that message from {sender} to {recipient} already has {count} copies.',
        { ...nameLinkEnds(reason), count: reason.limit },
      )
    default:
      return describeEditWithoutEffect(reason)
  }
}
