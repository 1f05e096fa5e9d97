import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, isServer } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type {
  ClientSideFact,
  EnvironmentChangeFact,
  InterventionNoEffectReason,
  MessageFact,
  SimulatorFact,
  SiteFact,
} from '#core/simulation/facts.ts'
import { describeLostWrite } from '../forced-configuration.ts'
import { describeMessageKind } from '../messages.ts'
import {
  describeDuration,
  formatEntryRange,
  formatNodeList,
  formatPartitionGroups,
  type SentencePart,
  tSentence,
} from '../sentence.ts'
import { describeLinkSettings, describeSettingsChange, formatClockRate } from '../settings.ts'
import type { FactDescription, FactFormatters, FactOfKind } from './fact-description.ts'

type ServersAndLinks = Exclude<SimulatorFact, MessageFact | ClientSideFact | SiteFact>

const FAULT_FORMATTERS: FactFormatters<Exclude<ServersAndLinks, EnvironmentChangeFact>['kind']> = {
  ServerCrashed: describeCrash,
  MessagesReleased: ({ count }, server) => ({
    statement: tSentence(
      '{server} <b>sent {count, plural, one {# message} other {# messages}}</b> that had been waiting for a disk write.',
      { server, count },
    ),
  }),
  ServerRestarted: ({ lastIndex }, server) => ({
    summary: [
      t('{server} has restarted as a follower.', { server }),
      lastIndex === 0 ? t('Its log is empty.') : t('It still has its log.'),
    ],
    statement: tSentence('{server} <b>restarted</b> as a follower, with {log} from disk.', {
      server,
      log: describeLog(lastIndex),
    }),
  }),
  ServerPaused: (_, server) => {
    const effect = t('Incoming messages are queued until it resumes.')
    return {
      summary: [t('{server} is paused.', { server }), effect],
      statement: tSentence('{server} <b>paused</b>.', { server }),
      explanation: [effect],
    }
  },
  ServerResumed: ({ waiting }, server) => {
    const backlog =
      waiting === 0
        ? t('It had no messages waiting.')
        : t('It had {count, plural, one {# message} other {# messages}} waiting.', {
            count: waiting,
          })
    return {
      summary: [t('{server} is running again.', { server }), backlog],
      statement: tSentence('{server} <b>resumed</b>.', { server }),
      explanation: [backlog],
    }
  },
  Partitioned: ({ groups }) => ({
    summary:
      groups.filter((group) => group.length > 0).length > 1
        ? [t('The network is partitioned.'), t('Messages cannot cross the partition.')]
        : [t('All servers can reach each other.')],
    statement: tSentence('<b>Partition</b>: {groups}.', { groups: formatPartitionGroups(groups) }),
  }),
  Isolated: (_, server) => ({
    summary: [t('{server} is isolated.', { server }), t('It cannot reach the other servers.')],
    statement: tSentence('{server} <b>was isolated</b> from all other servers.', { server }),
  }),
  LinkCut: (fact) => ({
    summary: [t('Messages from {sender} no longer reach {recipient}.', nameLinkEnds(fact))],
    statement: tSentence('<b>Link cut</b> from {sender} to {recipient}.', nameLinkEnds(fact)),
  }),
  LinkMended: (fact) => ({
    summary: [t('Messages from {sender} can reach {recipient} again.', nameLinkEnds(fact))],
    statement: tSentence('<b>Link repaired</b> from {sender} to {recipient}.', nameLinkEnds(fact)),
  }),
  Healed: () => ({
    summary: [t('All servers can reach each other again.')],
    statement: tSentence('<b>Network healed</b>: no links are cut.'),
  }),
  NothingToDo: ({ why }) => ({ statement: describeNoEffect(why) }),
  TooManyMessages: ({ most }) => ({
    summary: [t('The run stops here.'), t('Too many messages are in flight.')],
    statement: tSentence('<b>More than {limit, number} messages are in flight</b>.', { limit: most }),
    explanation: [t('Try longer timers, lower latency or less message duplication.')],
  }),
  TooLong: ({ what, most }) => ({
    summary: [t('The run stops here.'), t('The simulator’s size limit has been reached.')],
    statement: tSentence(RUN_LIMIT_MESSAGES[what], { limit: most }),
  }),
}

const RUN_LIMIT_MESSAGES: Readonly<Record<FactOfKind<'TooLong'>['what'], string>> = {
  events: msg('A run can have at most <b>{limit, number} events</b>.'),
  entries: msg('A run can have at most <b>{limit, number} entries</b>.'),
  commands: msg('A run can have at most <b>{limit, number} commands</b>.'),
  terms: msg('A run can have at most <b>{limit, number} terms</b>.'),
}

const SETTINGS_FORMATTERS: FactFormatters<EnvironmentChangeFact['kind']> = {
  StorageLost: ({ what }, server) => {
    const assumption = t('Raft assumes this never happens.')
    if (what === 'vote')
      return {
        summary: [t('{server}’s disk lost its vote.', { server }), assumption],
        statement: tSentence('{server} <b>lost its vote</b>.', { server }),
        explanation: [assumption],
      }
    return {
      summary: [t('{server}’s disk lost everything.', { server }), assumption],
      statement: tSentence('{server} <b>lost everything on its disk</b>.', { server }),
      explanation: [assumption],
    }
  },
  LogTailLost: ({ first, last }, server) => {
    const values = { server, entries: formatEntryRange(first, last) }
    return {
      summary: [t('{server}’s disk lost {entries}.', values), t('Raft assumes this never happens.')],
      statement: tSentence(
        '{server} <b>lost {entries} from its disk</b> but kept its term and vote.',
        values,
      ),
      explanation: [t('Raft assumes that disks never lose data.')],
    }
  },
  DiskStalled: ({ duration }, server) => ({
    summary: [
      t('{server}’s disk has stalled.', { server }),
      t('No write can finish until the disk recovers.'),
    ],
    statement: tSentence('{server} <b>has a stalled disk</b>.', { server }),
    explanation: [t('No write can finish for {duration}.', { duration: describeDuration(duration) })],
  }),
  DiskRecovered: (_, server) => ({
    summary: [t('{server}’s disk has recovered.', { server })],
    statement: tSentence('{server} <b>recovered from its disk stall</b>.', { server }),
    explanation: [t('Writes can finish again.')],
  }),
  CacheFlushed: ({ upTo }, server) => ({
    statement: tSentence('{server} <b>flushed its page cache</b>.', { server }),
    explanation: [t('Its disk now holds {log}.', { log: describeLog(upTo) })],
  }),
  ServerAdded: (_, server) => {
    const state = t('Its log is empty, and it is not a member yet.')
    return {
      summary: [t('{server} is a new server.', { server }), state],
      statement: tSentence('{server} <b>started</b>.', { server }),
      explanation: [state],
    }
  },
  ConfigurationForced: describeForcedConfiguration,
  DiskChanged: ({ latency }, server) => {
    if (latency === null)
      return { statement: tSentence('{server} <b>now uses the cluster’s disk latency</b>.', { server }) }
    if (latency === 0)
      return { statement: tSentence('{server} <b>now writes to disk instantly</b>.', { server }) }
    return {
      statement: tSentence('{server} <b>now takes {duration} to write to disk</b>.', {
        server,
        duration: describeDuration(latency),
      }),
    }
  },
  ClockChanged: ({ rate }, server) => ({
    statement: tSentence('{server} <b>now has a clock that runs at {rate} speed</b>.', {
      server,
      rate: formatClockRate(rate),
    }),
  }),
  SettingsChanged: ({ settings }) => ({
    statement: tSentence('<b>Settings changed</b>: {settings}.', {
      settings: describeSettingsChange(settings),
    }),
  }),
  LinkChanged: (fact) => ({
    statement: tSentence('<b>Link from {sender} to {recipient} changed</b>: {settings}.', {
      ...nameLinkEnds(fact),
      settings: describeLinkSettings(fact.settings),
    }),
  }),
}

/** Formatters for events outside the protocol: crashes, partitions, settings changes and simulator limits. */
export const FAULT_AND_SETTINGS_FORMATTERS = { ...FAULT_FORMATTERS, ...SETTINGS_FORMATTERS }

const nameLinkEnds = ({ from, to }: Pick<MessageFact, 'from' | 'to'>) => ({
  sender: formatNodeName(from),
  recipient: formatNodeName(to),
})

function describeCrash(
  { lastIndex, unwritten, diskIncomplete, unsynced }: FactOfKind<'ServerCrashed'>,
  server: string,
): FactDescription {
  const headline = t('{server} has crashed.', { server })
  const statement = tSentence('{server} <b>crashed</b>.', { server })
  if (unsynced) {
    const loss = unwritten
      ? t('It lost {count, plural, one {# entry} other {# entries}} that it had not synced to disk.', {
          count: unwritten,
        })
      : t('It lost log changes that it had not synced to disk.')
    return {
      summary: [headline, loss],
      statement,
      explanation: [loss, t('The cause is the “Reply before fsync” setting.')],
      rule: 'Fig. 2',
    }
  }
  if (unwritten === null || (unwritten === 0 && diskIncomplete)) return { summary: [headline], statement }
  if (unwritten === 0)
    return {
      summary: [headline, t('Its log, term and vote stay on disk.')],
      statement,
      explanation: [t('Its currentTerm, votedFor and {log} stay on disk.', { log: describeLog(lastIndex) })],
    }
  const loss = t(
    'It lost {count, plural, one {# entry that was} other {# entries that were}} not on disk yet.',
    { count: unwritten },
  )
  return { summary: [headline, loss], statement, explanation: [loss], rule: 'Thesis §10.2.1' }
}

/** Returns a noun phrase such as `a log of 3 entries`. */
const describeLog = (count: number): string =>
  count === 0 ? t('an empty log') : t('a log of {count, plural, one {# entry} other {# entries}}', { count })

function describeForcedConfiguration(
  { voters, lost }: FactOfKind<'ConfigurationForced'>,
  server: string,
): FactDescription {
  const headline = t('A new configuration was forced.')
  const statement = tSentence(
    '{server} <b>was forced into a configuration of only {voters}</b>, bypassing the old quorum.',
    { server, voters: formatNodeList(voters) },
  )
  if (lost === null)
    return {
      summary: [headline, t('No committed entry was lost.')],
      statement,
      explanation: [
        t(
          'Its log had every entry committed so far, but forcing a configuration can be unsafe if the removed servers return.',
        ),
      ],
    }
  const entries = formatEntryRange(lost.first, lost.last)
  const writes = { writes: formatList(lost.writes.map(describeLostWrite)) }
  return {
    summary: [headline, t('Data lost: committed {entries}.', { entries })],
    statement,
    explanation: [
      t('Its log lacks committed {entries}.', { entries }),
      lost.writes.length === 0 ? '' : t('The cluster had already acknowledged {writes}.', writes),
    ],
  }
}

function describeNoEffect(reason: InterventionNoEffectReason): readonly SentencePart[] {
  const server = 'server' in reason ? formatNodeName(reason.server) : ''
  const site = 'site' in reason ? translateStoredName(reason.site) : ''
  switch (reason.kind) {
    case 'ServerDown':
      return tSentence('<b>No effect</b>: {server} is down.', { server })
    case 'ServerUp':
      return tSentence('<b>No effect</b>: {server} is up.', { server })
    case 'ServerNotPaused':
      return tSentence('<b>No effect</b>: {server} is not paused.', { server })
    case 'ServerPaused':
      return tSentence('<b>No effect</b>: {server} is paused.', { server })
    case 'DiskNotStalled':
      return tSentence('<b>No effect</b>: {server}’s disk is not stalled.', { server })
    case 'NoEntriesOnDisk':
      return tSentence('<b>No effect</b>: {server}’s disk has no entries to lose.', { server })
    case 'NotLeader':
      return tSentence('<b>No effect</b>: {server} is not the leader.', { server })
    case 'NothingUnanswered':
      return tSentence('<b>No effect</b>: {peer} has replied to every request from {server}.', {
        peer: formatNodeName(reason.peer),
        server,
      })
    case 'NoSuchServer':
      return tSentence('<b>No effect</b>: there is no {server}.', { server })
    case 'NoSuchSite':
      return tSentence('<b>No effect</b>: there is no site named {site}.', { site })
    case 'SiteDown':
      return tSentence('<b>No effect</b>: no server in {site} is up.', { site })
    case 'SiteUp':
      return tSentence('<b>No effect</b>: no server in {site} is down.', { site })
    case 'SiteDisconnected':
      return tSentence('<b>No effect</b>: {site} is already disconnected.', { site })
    case 'SiteConnected':
      return tSentence('<b>No effect</b>: {site} is not disconnected.', { site })
    case 'NoSuchMessage':
      return tSentence(
        '<b>No effect</b>: that message from {sender} to {recipient} is not in flight.',
        nameLinkEnds(reason),
      )
    case 'NoSuchCommand':
      return tSentence('<b>No effect</b>: {client} is not waiting for a reply to that command.', {
        client: formatNodeName(reason.client),
      })
    case 'EnoughCopies':
      return tSentence(
        '<b>No effect</b>: that message from {sender} to {recipient} already has {count} copies.',
        { ...nameLinkEnds(reason), count: reason.most },
      )
    default:
      return unreachable(reason)
  }
}

/** Formatters for what the network does to a message: loss, delay, duplication and early delivery. */
export const MESSAGE_FACT_FORMATTERS: FactFormatters<MessageFact['kind']> = {
  MessageLost: describeMessageLoss,
  MessageHeld: (fact) => ({
    statement: tSentence('<b>Waiting</b>: {message} to {recipient}, which is paused.', identifyMessage(fact)),
  }),
  MessageDelayed: (fact) => {
    const values = { ...identifyMessage(fact), duration: describeDuration(fact.by) }
    return {
      summary: [t('{message} to {recipient} was delayed.', values)],
      statement: tSentence('<b>Delayed</b>: {message} to {recipient}, by {duration}.', values),
    }
  },
  MessageDuplicated: (fact) => ({
    statement: tSentence('<b>Duplicated</b>: {message} to {recipient}.', identifyMessage(fact)),
  }),
  MessageHurried: (fact) => ({
    statement: tSentence('<b>Delivered immediately</b>: {message} to {recipient}.', identifyMessage(fact)),
  }),
}

const identifyMessage = ({ from, to, message }: MessageFact) => ({
  message: describeMessageKind(message, from),
  recipient: formatNodeName(to),
})

function describeMessageLoss(fact: FactOfKind<'MessageLost'>): FactDescription {
  const values = identifyMessage(fact)
  switch (fact.why) {
    case 'Loss':
      return { statement: tSentence('<b>Lost in transit</b>: {message} to {recipient}.', values) }
    case 'Cut':
      if (isServer(fact.from) && isServer(fact.to))
        return {
          statement: tSentence('<b>Lost</b>: {message} to {recipient}, because the link is cut.', values),
        }
      return {
        summary: [
          t('{message} to {recipient} was lost.', values),
          t('The network was cut between {sender} and {recipient}.', nameLinkEnds(fact)),
        ],
        statement: tSentence(
          '<b>Lost</b>: {message} to {recipient}, because the network is cut between sender and recipient.',
          values,
        ),
      }
    case 'ServerDown':
      return {
        statement: tSentence('<b>Lost</b>: {message} to {recipient}, because {recipient} is down.', values),
      }
    case 'ServerCrashed':
      return {
        statement: tSentence(
          '<b>Lost</b>: {message} to {recipient}, because {recipient} crashed before reading it.',
          values,
        ),
      }
    case 'Dropped':
      return {
        summary: [t('{message} to {recipient} was dropped.', values)],
        statement: tSentence('<b>Dropped</b>: {message} to {recipient}.', values),
      }
    default:
      return unreachable(fact.why)
  }
}
