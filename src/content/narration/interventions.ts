import { formatNodeName, type NodeId, serverId } from '#core/base/ids.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { getMessageProperty } from '#core/simulation/model/edit.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'
import { describeDuration, formatNodeList, formatPartitionGroups } from './sentence.ts'
import { describeSettingsChange, formatClockRate } from './settings.ts'
import { formatSiteLatency } from './sites.ts'

const MAX_LABEL_LENGTH = 20

/** Returns an intervention's timeline label, such as `S4 crashed`, truncated to 20 characters. */
export function formatInterventionLabel(intervention: Intervention): string {
  const [text] = textsFor(intervention)
  return text.length <= MAX_LABEL_LENGTH ? text : `${text.slice(0, MAX_LABEL_LENGTH - 1)}…`
}

/** Describes an intervention in a present-tense sentence without the final period, such as `S4 crashes`. */
export const describeIntervention = (intervention: Intervention): string => textsFor(intervention)[1]

/**
 * Asks about an intervention's effect. The ones that menus offer as a what-if have a question of their own, such as
 * `What if S4 crashes?` Any other is stated first.
 */
export function formatInterventionQuestion(intervention: Intervention): string {
  switch (intervention.kind) {
    case 'Crash':
      return t(/* id: whatIfCrash */ 'What if {server} crashes?', named(intervention.server))
    case 'Restart':
      return t('What if {server} restarts?', named(intervention.server))
    case 'Pause':
      return t('What if {server} is paused?', named(intervention.server))
    case 'TimeOut':
      return t('What if {server} times out?', named(intervention.server))
    case 'Isolate':
      return t('What if {server} is isolated?', named(intervention.server))
    case 'Drop':
      return t('What if a message on the link {link} is dropped?', onLink(intervention.message))
    case 'Heal':
      return t('What if the network heals?')
    default:
      return t('{intervention}. What happens next?', { intervention: describeIntervention(intervention) })
  }
}

const textsFor = (intervention: Intervention): InterventionTexts =>
  (FORMATTERS[intervention.kind] as (intervention: Intervention) => InterventionTexts)(intervention)

type InterventionTexts = readonly [label: string, presentTense: string]

/** Placeholder values for a message about one server. */
const named = (server: NodeId) => ({ server: formatNodeName(server) })

const FORMATTERS: {
  readonly [Kind in Intervention['kind']]: (
    intervention: Extract<Intervention, { kind: Kind }>,
  ) => InterventionTexts
} = {
  Crash: ({ server }) => [
    t('{server} crashed', named(server)),
    t(/* id: crashIntervention */ '{server} crashes', named(server)),
  ],
  Restart: ({ server }) => [t('{server} restarted', named(server)), t('{server} restarts', named(server))],
  RestartWithout: ({ server, loses }) =>
    loses === 'vote'
      ? [t('{server} lost its vote', named(server)), t('{server} restarts without its vote', named(server))]
      : [t('{server} disk wiped', named(server)), t('{server} restarts with an empty disk', named(server))],
  RestartWithoutTail: ({ server, count }) => [
    t('{server} lost its log tail', named(server)),
    t('{server} restarts without its last {count, plural, one {entry} other {# entries}}', {
      ...named(server),
      count,
    }),
  ],
  StallDisk: ({ server, duration }) =>
    duration === 0
      ? [t('{server} disk recovered', named(server)), t('{server}’s disk recovers', named(server))]
      : [
          t('{server} disk stalled', named(server)),
          t('{server}’s disk stalls for {duration}', {
            ...named(server),
            duration: describeDuration(duration),
          }),
        ],
  Pause: ({ server }) => [t('{server} paused', named(server)), t('{server} is paused', named(server))],
  Resume: ({ server }) => [t('{server} resumed', named(server)), t('{server} resumes', named(server))],
  TimeOut: ({ server }) => [t('{server} timed out', named(server)), t('{server} times out', named(server))],
  Heartbeat: ({ server }) => [
    t('{server} heartbeats', named(server)),
    t('{server} sends heartbeats', named(server)),
  ],
  Retry: ({ server, peer }) => [
    t('{link} resent', onLink({ from: server, to: peer })),
    t('{server} resends its request to {peer}', { ...named(server), peer: formatNodeName(peer) }),
  ],
  Transfer: ({ server, to }) => [
    t('Transfer {link}', onLink({ from: server, to })),
    t('{server} transfers leadership to {target}', { ...named(server), target: formatNodeName(to) }),
  ],
  SetClock: ({ server, rate }) => {
    const values = { ...named(server), rate: formatClockRate(rate) }
    return [t('{server} clock {rate}', values), t('{server}’s clock runs at {rate} speed', values)]
  },
  SetDisk: ({ server, latency }) =>
    latency === null
      ? [
          t('{server} default disk', named(server)),
          t('{server}’s disk returns to the default latency', named(server)),
        ]
      : [
          t('{server} disk {milliseconds} ms', { ...named(server), milliseconds: latency / 1000 }),
          t('{server}’s disk takes {duration} per write', {
            ...named(server),
            duration: describeDuration(latency),
          }),
        ],
  ChangeMembers: (command) => [
    [
      ...command.add.map((id) => `+${formatNodeName(id)}`),
      ...command.remove.map((id) => `−${formatNodeName(id)}`),
    ].join(' '),
    describeMembershipRequest(command),
  ],
  AddLearner: (command) => [
    t('+{server} as learner', named(command.server)),
    describeMembershipRequest(command),
  ],
  PromoteLearner: (command) => [formatCommandAsInLog(command), describeMembershipRequest(command)],
  ForceConfiguration: ({ survivors }) => [
    t('Forced: {servers}', { servers: survivors.map(formatNodeName).join(' ') }),
    t('An operator forces a configuration of only {servers}', { servers: formatNodeList(survivors) }),
  ],
  Partition: ({ groups }) => [
    t('Partition'),
    // Unlisted servers form an implicit extra group, whose members are not known until the partition happens.
    groups.length < 2
      ? t('The network splits: {groups} | all others', { groups: formatPartitionGroups(groups) })
      : t('The network splits: {groups}', { groups: formatPartitionGroups(groups) }),
  ],
  Isolate: ({ server }) => [
    t('{server} isolated', named(server)),
    t(/* id: isolateIntervention */ '{server} is isolated', named(server)),
  ],
  Cut: (link) => [t('{link} cut', onLink(link)), t('The link {link} is cut', onLink(link))],
  Mend: (link) => [t('{link} restored', onLink(link)), t('The link {link} is restored', onLink(link))],
  Heal: () => [t('Healed'), t('The network heals')],
  Command: ({ command, once }) => [
    formatCommandAsInLog(command),
    once
      ? t('C1 sends {command} without retrying', { command: formatCommandAsInLog(command) })
      : t('C1 sends {command}', { command: formatCommandAsInLog(command) }),
  ],
  ClientTimeOut: ({ client }) => [
    t('{client} timed out', { client: formatNodeName(client) }),
    t('{client} stops waiting', { client: formatNodeName(client) }),
  ],
  Drop: ({ message }) => [
    t('{link} dropped', onLink(message)),
    t(/* id: dropIntervention */ 'A message on the link {link} is dropped', onLink(message)),
  ],
  Delay: ({ message }) => [
    t('{link} delayed', onLink(message)),
    t('A message on the link {link} is delayed', onLink(message)),
  ],
  Expedite: ({ message }) => [
    t('{link} sped up', onLink(message)),
    t('A message on the link {link} is sped up', onLink(message)),
  ],
  Duplicate: ({ message }) => [
    t('{link} duplicated', onLink(message)),
    t('A message on the link {link} is duplicated', onLink(message)),
  ],
  Deliver: ({ message }) => [
    t('{link} delivered', onLink(message)),
    t('A message on the link {link} is delivered', onLink(message)),
  ],
  Change: ({ settings }) => [
    settingsLabel(settings),
    t('The settings change: {settings}', { settings: describeSettingsChange(settings) }),
  ],
  SetLink: (change) => [
    t('{link} settings', onLink(change)),
    change.settings === null
      ? t('The link {link} reverts to the cluster’s settings', onLink(change))
      : t('The link {link} gets its own settings', onLink(change)),
  ],
  SetSites: ({ sites }) =>
    sites.length === 0
      ? [t('Sites removed'), t('The sites are removed')]
      : [
          t('Sites set up'),
          t('The servers are placed in {sites}', {
            sites: formatList(sites.map(({ name }) => translateStoredName(name))),
          }),
        ],
  MoveServer: ({ server, site }) => [
    t('{server} to {site}', { ...named(server), site: translateStoredName(site) }),
    t('{server} moves to {site}', { ...named(server), site: translateStoredName(site) }),
  ],
  SetSiteLatency: ({ site, other, latency: micros }) => {
    const latency = formatSiteLatency(micros)
    return [
      t('Latency {latency}', { latency }),
      site === other
        ? t('The latency within {site} changes to {latency}', { site: translateStoredName(site), latency })
        : t('The latency between {site} and {other} changes to {latency}', {
            site: translateStoredName(site),
            other: translateStoredName(other),
            latency,
          }),
    ]
  },
  CrashSite: ({ site }) => [
    t('{site} crashed', { site: translateStoredName(site) }),
    t('Every server in {site} crashes', { site: translateStoredName(site) }),
  ],
  RestartSite: ({ site }) => [
    t('{site} restarted', { site: translateStoredName(site) }),
    t('The crashed servers in {site} restart', { site: translateStoredName(site) }),
  ],
  DisconnectSite: ({ site }) => [
    t('{site} disconnected', { site: translateStoredName(site) }),
    t('{site} is disconnected', { site: translateStoredName(site) }),
  ],
  ReconnectSite: ({ site }) => [
    t('{site} reconnected', { site: translateStoredName(site) }),
    t('{site} is reconnected', { site: translateStoredName(site) }),
  ],
  PlaceClient: ({ client, place }) => placementTexts(formatNodeName(client), place),
  SetVariable: variableTexts,
  SetLog: ({ server, from }) => [
    t('{server} log edited', named(server)),
    t('{server}’s log is replaced from index {index} on', { ...named(server), index: from }),
  ],
  SetTimer: ({ server, remaining }) => [
    t('{server} timer edited', named(server)),
    t('{server}’s election timer is set to expire in {duration}', {
      ...named(server),
      duration: describeDuration(remaining),
    }),
  ],
  SetMessageField: ({ message, field, value }) => [
    t('{link} edited', onLink(message)),
    t('{field} is set to {value} in a message on the link {link}', {
      ...onLink(message),
      field: getMessageProperty(field),
      value: String(value),
    }),
  ],
  SetMessageEntries: ({ message }) => [
    t('{link} edited', onLink(message)),
    t('The entries of a message on the link {link} are replaced', onLink(message)),
  ],
}

/** Placeholder values for a message about a directed link, such as `S1→S2`. */
const onLink = ({ from, to }: { readonly from: number; readonly to: number }) => ({
  link: `${formatNodeName(from as NodeId)}→${formatNodeName(to as NodeId)}`,
})

const describeMembershipRequest = (command: Parameters<typeof formatCommandAsInLog>[0]): string =>
  t('C1 requests a membership change: {command}', { command: formatCommandAsInLog(command) })

function variableTexts({
  server,
  name,
  peer,
  value,
}: Extract<Intervention, { kind: 'SetVariable' }>): InterventionTexts {
  const text = name === 'votedFor' && value !== null ? formatNodeName(serverId(value)) : String(value)
  const values = { ...named(server), variable: name, value: text }
  return [
    `${values.server} ${name}=${text}`,
    peer === undefined
      ? t('{server}’s {variable} is set to {value}', values)
      : t('{server}’s {variable} for {peer} is set to {value}', { ...values, peer: formatNodeName(peer) }),
  ]
}

function placementTexts(client: string, place: ClientPlace | null): InterventionTexts {
  if (place === null)
    return [t('{client} outside', { client }), t('{client} moves outside the cluster’s network', { client })]
  if (place.kind === 'site')
    return [
      t('{client} in {site}', { client, site: translateStoredName(place.site) }),
      t('{client} is placed in {site}', { client, site: translateStoredName(place.site) }),
    ]
  const values = { client, ...named(place.server) }
  return [t('{client} next to {server}', values), t('{client} is placed next to {server}', values)]
}

/**
 * Returns the timeline label of a settings change: `PreVote on` for one short change, otherwise `Settings`.
 */
function settingsLabel(settings: Partial<Settings>): string {
  const text = describeSettingsChange(settings)
  return Object.keys(settings).length === 1 && text.length <= MAX_LABEL_LENGTH ? text : t('Settings')
}
