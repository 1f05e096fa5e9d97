// In these texts, C1 is the client that the user controls.

import { formatNodeName, type NodeId, serverId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { HOLD_DELAY } from '#core/simulation/cluster/message-progress.ts'
import { getMessageProperty } from '#core/simulation/model/edit.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'
import { formatNodeList } from './node-list.ts'
import { describeDuration, formatPartitionGroups } from './sentence.ts'
import { describeSettingsChange, formatClockRate } from './settings.ts'
import { formatSiteLatency } from './sites.ts'

const MAX_LABEL_LENGTH = 20

/** Returns an intervention's timeline label, such as `S4 crashed`, truncated to 20 characters. */
export function formatInterventionLabel(intervention: Intervention): string {
  const { label } = textsFor(intervention)
  return label.length <= MAX_LABEL_LENGTH ? label : `${label.slice(0, MAX_LABEL_LENGTH - 1)}…`
}

/** Describes an intervention in a present-tense sentence without the final period, such as `S4 crashes`. */
export const describeIntervention = (intervention: Intervention): string => textsFor(intervention).sentence

/**
 * Asks about an intervention's effect. The kinds that menus offer for a what-if comparison have their own question,
 * such as `What if S4 crashes?` Any other kind is described, followed by `What happens next?`
 */
export function formatInterventionQuestion(intervention: Intervention): string {
  switch (intervention.kind) {
    case 'Crash':
      return t(/* id: whatIfCrash */ 'What if {server} crashes?', serverValues(intervention.server))
    case 'Restart':
      return t('What if {server} restarts?', serverValues(intervention.server))
    case 'Pause':
      return t('What if {server} is paused?', serverValues(intervention.server))
    case 'TimeOut':
      return t('What if {server} times out?', serverValues(intervention.server))
    case 'Isolate':
      return t('What if {server} is isolated?', serverValues(intervention.server))
    case 'Drop':
      return t('What if a message on the link {link} is dropped?', linkValues(intervention.message))
    case 'Heal':
      return t('What if the network heals?')
    default:
      return t('{intervention}. What happens next?', { intervention: describeIntervention(intervention) })
  }
}

// The cast is needed because TypeScript cannot see that the formatter for a kind accepts this very intervention.
const textsFor = (intervention: Intervention): InterventionTexts =>
  (FORMATTERS[intervention.kind] as (intervention: Intervention) => InterventionTexts)(intervention)

interface InterventionTexts {
  /** A few words for the timeline. */
  readonly label: string
  /** A sentence in the present tense, without the final period. */
  readonly sentence: string
}

/** Returns the placeholder values for a text about one server. */
const serverValues = (server: NodeId) => ({ server: formatNodeName(server) })

const FORMATTERS: {
  readonly [Kind in Intervention['kind']]: (
    intervention: Extract<Intervention, { kind: Kind }>,
  ) => InterventionTexts
} = {
  Crash: ({ server }) => ({
    label: t('{server} crashed', serverValues(server)),
    sentence: t(/* id: crashIntervention */ '{server} crashes', serverValues(server)),
  }),
  Restart: ({ server }) => ({
    label: t('{server} restarted', serverValues(server)),
    sentence: t('{server} restarts', serverValues(server)),
  }),
  RestartWithout: ({ server, loses }) =>
    loses === 'vote'
      ? {
          label: t('{server} lost its vote', serverValues(server)),
          sentence: t('{server} restarts without its vote', serverValues(server)),
        }
      : {
          label: t('{server} disk wiped', serverValues(server)),
          sentence: t('{server} restarts with an empty disk', serverValues(server)),
        },
  RestartWithoutTail: ({ server, count }) => ({
    label: t('{server} lost its log tail', serverValues(server)),
    sentence: t('{server} restarts without its last {count, plural, one {entry} other {# entries}}', {
      ...serverValues(server),
      count,
    }),
  }),
  StallDisk: ({ server, duration }) =>
    // A stall of no duration ends the current stall.
    duration === 0
      ? {
          label: t('{server} disk recovered', serverValues(server)),
          sentence: t('{server}’s disk recovers', serverValues(server)),
        }
      : {
          label: t('{server} disk stalled', serverValues(server)),
          sentence: t('{server}’s disk stalls for {duration}', {
            ...serverValues(server),
            duration: describeDuration(duration),
          }),
        },
  Pause: ({ server }) => ({
    label: t('{server} paused', serverValues(server)),
    sentence: t('{server} is paused', serverValues(server)),
  }),
  Resume: ({ server }) => ({
    label: t('{server} resumed', serverValues(server)),
    sentence: t('{server} resumes', serverValues(server)),
  }),
  TimeOut: ({ server }) => ({
    label: t('{server} timed out', serverValues(server)),
    sentence: t('{server} times out', serverValues(server)),
  }),
  Heartbeat: ({ server }) => ({
    label: t('{server} heartbeats', serverValues(server)),
    sentence: t('{server} sends heartbeats', serverValues(server)),
  }),
  Retry: ({ server, peer }) => ({
    label: t('{link} resent', linkValues({ from: server, to: peer })),
    sentence: t('{server} resends its request to {peer}', {
      ...serverValues(server),
      peer: formatNodeName(peer),
    }),
  }),
  Transfer: ({ server, to }) => ({
    label: t('Transfer {link}', linkValues({ from: server, to })),
    sentence: t('{server} transfers leadership to {target}', {
      ...serverValues(server),
      target: formatNodeName(to),
    }),
  }),
  SetClock: ({ server, rate }) => {
    const values = { ...serverValues(server), rate: formatClockRate(rate) }
    return {
      label: t('{server} clock {rate}', values),
      sentence: t('{server}’s clock runs at {rate} speed', values),
    }
  },
  SetDisk: ({ server, latency }) =>
    latency === null
      ? {
          label: t('{server} default disk', serverValues(server)),
          sentence: t('{server}’s disk returns to the default latency', serverValues(server)),
        }
      : {
          label: t('{server} disk {milliseconds} ms', {
            ...serverValues(server),
            milliseconds: latency / 1000,
          }),
          sentence: t('{server}’s disk takes {duration} per write', {
            ...serverValues(server),
            duration: describeDuration(latency),
          }),
        },
  ChangeMembers: (command) => ({
    label: formatMemberChanges(command),
    sentence: describeMembershipRequest(command),
  }),
  AddLearner: (command) => ({
    label: t('+{server} as learner', serverValues(command.server)),
    sentence: describeMembershipRequest(command),
  }),
  PromoteLearner: (command) => ({
    label: formatCommandAsInLog(command),
    sentence: describeMembershipRequest(command),
  }),
  ForceConfiguration: ({ survivors }) => ({
    label: t('Forced: {servers}', { servers: survivors.map(formatNodeName).join(' ') }),
    sentence: t('An operator forces a configuration of only {servers}', {
      servers: formatNodeList(survivors),
    }),
  }),
  Partition: ({ groups }) => ({
    label: t('Partition'),
    // Servers that are in no group form one more. Which servers those are is not known until the partition happens.
    sentence:
      groups.length < 2
        ? t('The network splits: {groups} | all others', { groups: formatPartitionGroups(groups) })
        : t('The network splits: {groups}', { groups: formatPartitionGroups(groups) }),
  }),
  Isolate: ({ server }) => ({
    label: t('{server} isolated', serverValues(server)),
    sentence: t(/* id: isolateIntervention */ '{server} is isolated', serverValues(server)),
  }),
  Cut: (link) => ({
    label: t('{link} cut', linkValues(link)),
    sentence: t('The link {link} is cut', linkValues(link)),
  }),
  Mend: (link) => ({
    label: t('{link} restored', linkValues(link)),
    sentence: t('The link {link} is restored', linkValues(link)),
  }),
  Heal: () => ({
    label: t('Healed'),
    sentence: t('The network heals'),
  }),
  Command: ({ command, once }) => ({
    label: formatCommandAsInLog(command),
    sentence: once
      ? t('C1 sends {command} without retrying', { command: formatCommandAsInLog(command) })
      : t('C1 sends {command}', { command: formatCommandAsInLog(command) }),
  }),
  ClientTimeOut: ({ client }) => ({
    label: t('{client} timed out', { client: formatNodeName(client) }),
    sentence: t('{client} stops waiting', { client: formatNodeName(client) }),
  }),
  Drop: ({ message }) => ({
    label: t('{link} dropped', linkValues(message)),
    sentence: t(/* id: dropIntervention */ 'A message on the link {link} is dropped', linkValues(message)),
  }),
  Delay: ({ message, by }) =>
    by === HOLD_DELAY
      ? {
          label: t('{link} held', linkValues(message)),
          sentence: t('A message on the link {link} is held', linkValues(message)),
        }
      : {
          label: t('{link} delayed', linkValues(message)),
          sentence: t('A message on the link {link} is delayed', linkValues(message)),
        },
  Expedite: ({ message }) => ({
    label: t('{link} sped up', linkValues(message)),
    sentence: t('A message on the link {link} is sped up', linkValues(message)),
  }),
  Duplicate: ({ message }) => ({
    label: t('{link} duplicated', linkValues(message)),
    sentence: t('A message on the link {link} is duplicated', linkValues(message)),
  }),
  Deliver: ({ message }) => ({
    label: t('{link} delivered', linkValues(message)),
    sentence: t('A message on the link {link} is delivered', linkValues(message)),
  }),
  Change: ({ settings }) => ({
    label: settingsLabel(settings),
    sentence: t('The settings change: {settings}', { settings: describeSettingsChange(settings) }),
  }),
  SetLink: (change) => ({
    label: t('{link} settings', linkValues(change)),
    sentence:
      change.settings === null
        ? t('The link {link} reverts to the cluster’s settings', linkValues(change))
        : t('The link {link} gets its own settings', linkValues(change)),
  }),
  SetSites: ({ sites }) =>
    sites.length === 0
      ? {
          label: t('Sites removed'),
          sentence: t('The sites are removed'),
        }
      : {
          label: t('Sites set up'),
          sentence: t('The servers are placed in {sites}', {
            sites: formatList(sites.map(({ name }) => translateStoredName(name))),
          }),
        },
  MoveServer: ({ server, site }) => ({
    label: t('{server} to {site}', { ...serverValues(server), site: translateStoredName(site) }),
    sentence: t('{server} moves to {site}', { ...serverValues(server), site: translateStoredName(site) }),
  }),
  SetSiteLatency: ({ site, other, latency: micros }) => {
    const latency = formatSiteLatency(micros)
    return {
      label: t('Latency {latency}', { latency }),
      sentence:
        site === other
          ? t('The latency within {site} changes to {latency}', { site: translateStoredName(site), latency })
          : t('The latency between {site} and {other} changes to {latency}', {
              site: translateStoredName(site),
              other: translateStoredName(other),
              latency,
            }),
    }
  },
  CrashSite: ({ site }) => ({
    label: t('{site} crashed', { site: translateStoredName(site) }),
    sentence: t('Every server in {site} crashes', { site: translateStoredName(site) }),
  }),
  RestartSite: ({ site }) => ({
    label: t('{site} restarted', { site: translateStoredName(site) }),
    sentence: t('The crashed servers in {site} restart', { site: translateStoredName(site) }),
  }),
  DisconnectSite: ({ site }) => ({
    label: t('{site} disconnected', { site: translateStoredName(site) }),
    sentence: t('{site} is disconnected', { site: translateStoredName(site) }),
  }),
  ReconnectSite: ({ site }) => ({
    label: t('{site} reconnected', { site: translateStoredName(site) }),
    sentence: t('{site} is reconnected', { site: translateStoredName(site) }),
  }),
  PlaceClient: ({ client, place }) => placementTexts(formatNodeName(client), place),
  SetVariable: variableTexts,
  SetLog: ({ server, from }) => ({
    label: t('{server} log edited', serverValues(server)),
    sentence: t('{server}’s log is replaced from index {index} on', { ...serverValues(server), index: from }),
  }),
  SetTimer: ({ server, remaining }) => ({
    label: t('{server} timer edited', serverValues(server)),
    sentence: t('{server}’s election timer is set to expire in {duration}', {
      ...serverValues(server),
      duration: describeDuration(remaining),
    }),
  }),
  SetMessageField: ({ message, field, value }) => ({
    label: t('{link} edited', linkValues(message)),
    sentence: t('{field} is set to {value} in a message on the link {link}', {
      ...linkValues(message),
      field: getMessageProperty(field),
      value: String(value),
    }),
  }),
  SetMessageEntries: ({ message }) => ({
    label: t('{link} edited', linkValues(message)),
    sentence: t('The entries of a message on the link {link} are replaced', linkValues(message)),
  }),
}

/** Returns the placeholder values for a text about a directed link, such as `S1→S2`. */
const linkValues = ({ from, to }: { readonly from: number; readonly to: number }) => ({
  link: `${formatNodeName(from as NodeId)}→${formatNodeName(to as NodeId)}`,
})

/** Lists the added and removed servers, as in `+S4 −S1`. */
function formatMemberChanges({ add, remove }: Extract<Intervention, { kind: 'ChangeMembers' }>): string {
  const additions = add.map((id) => `+${formatNodeName(id)}`)
  const removals = remove.map((id) => `−${formatNodeName(id)}`)
  return [...additions, ...removals].join(' ')
}

const describeMembershipRequest = (command: Parameters<typeof formatCommandAsInLog>[0]): string =>
  t('C1 requests a membership change: {command}', { command: formatCommandAsInLog(command) })

/** Describes an edit of a server's Raft variable. `peer` is set for a variable that a leader keeps per follower. */
function variableTexts({
  server,
  name,
  peer,
  value,
}: Extract<Intervention, { kind: 'SetVariable' }>): InterventionTexts {
  const text = name === 'votedFor' && value !== null ? formatNodeName(serverId(value)) : String(value)
  const values = { ...serverValues(server), variable: name, value: text }
  return {
    label: `${values.server} ${name}=${text}`,
    sentence:
      peer === undefined
        ? t('{server}’s {variable} is set to {value}', values)
        : t('{server}’s {variable} for {peer} is set to {value}', { ...values, peer: formatNodeName(peer) }),
  }
}

/** Describes a client's move to a site, next to a server or, for `null`, out of the cluster's network. */
function placementTexts(client: string, place: ClientPlace | null): InterventionTexts {
  if (place === null)
    return {
      label: t('{client} outside', { client }),
      sentence: t('{client} moves outside the cluster’s network', { client }),
    }
  if (place.kind === 'site')
    return {
      label: t('{client} in {site}', { client, site: translateStoredName(place.site) }),
      sentence: t('{client} is placed in {site}', { client, site: translateStoredName(place.site) }),
    }
  const values = { client, ...serverValues(place.server) }
  return {
    label: t('{client} next to {server}', values),
    sentence: t('{client} is placed next to {server}', values),
  }
}

/** Returns the timeline label of a settings change: `PreVote on` for one short change, otherwise `Settings`. */
function settingsLabel(settings: Partial<Settings>): string {
  const text = describeSettingsChange(settings)
  return Object.keys(settings).length === 1 && text.length <= MAX_LABEL_LENGTH ? text : t('Settings')
}
