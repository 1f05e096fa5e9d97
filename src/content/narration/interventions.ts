import { formatNodeName, type NodeId } from '../../core/base/ids.ts'
import { formatList } from '../../core/i18n/join.ts'
import { formatClientCommand } from '../../core/raft/model/format-command.ts'
import type { Intervention, MessageId } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { describeDuration, formatNodeList, formatPartitionGroups } from './sentence.ts'
import { describeDiskLatency, describeSettingsChange, formatClockRate } from './settings.ts'
import { describeClientPlace, describeSitePair, formatSiteLatency } from './sites.ts'

const MAX_LABEL_LENGTH = 20

/** Returns an intervention's timeline label, such as `S4 crashed`, truncated to 20 characters. */
export function formatInterventionLabel(intervention: Intervention): string {
  const [text] = textsFor(intervention)
  return text.length <= MAX_LABEL_LENGTH ? text : `${text.slice(0, MAX_LABEL_LENGTH - 1)}…`
}

/** Describes an intervention as a present-tense clause, such as `S4 crashes`. */
export const describeIntervention = (intervention: Intervention): string => textsFor(intervention)[1]

const textsFor = (intervention: Intervention): InterventionTexts =>
  (FORMATTERS[intervention.kind] as (intervention: Intervention) => InterventionTexts)(intervention)

type InterventionTexts = readonly [label: string, presentTense: string]

const FORMATTERS: {
  readonly [Kind in Intervention['kind']]: (
    intervention: Extract<Intervention, { kind: Kind }>,
  ) => InterventionTexts
} = {
  Crash: ({ server }) => [`${formatNodeName(server)} crashed`, `${formatNodeName(server)} crashes`],
  Restart: ({ server }) => [`${formatNodeName(server)} restarted`, `${formatNodeName(server)} restarts`],
  RestartWithout: ({ server, loses }) =>
    loses === 'vote'
      ? [`${formatNodeName(server)} lost its vote`, `${formatNodeName(server)} restarts without its vote`]
      : [`${formatNodeName(server)} disk emptied`, `${formatNodeName(server)} restarts with an empty disk`],
  RestartWithoutTail: ({ server, count }) => [
    `${formatNodeName(server)} lost its log tail`,
    `${formatNodeName(server)} restarts without its last ${count === 1 ? 'entry' : `${count} entries`}`,
  ],
  StallDisk: ({ server, duration }) =>
    duration === 0
      ? [`${formatNodeName(server)} disk recovered`, `${formatNodeName(server)}’s disk recovers`]
      : [
          `${formatNodeName(server)} disk stalled`,
          `${formatNodeName(server)}’s disk stalls for ${describeDuration(duration)}`,
        ],
  Pause: ({ server }) => [`${formatNodeName(server)} paused`, `${formatNodeName(server)} is paused`],
  Resume: ({ server }) => [`${formatNodeName(server)} resumed`, `${formatNodeName(server)} resumes`],
  TimeOut: ({ server }) => [`${formatNodeName(server)} timed out`, `${formatNodeName(server)} times out`],
  Heartbeat: ({ server }) => [
    `${formatNodeName(server)} heartbeats`,
    `${formatNodeName(server)} sends heartbeats`,
  ],
  Retry: ({ server, peer }) => [
    `${arrow(server, peer)} sent again`,
    `${formatNodeName(server)} sends again to ${formatNodeName(peer)}`,
  ],
  Transfer: ({ server, to }) => [
    `handover ${arrow(server, to)}`,
    `${formatNodeName(server)} hands leadership over to ${formatNodeName(to)}`,
  ],
  SetClock: ({ server, rate }) => [
    `${formatNodeName(server)} clock ${formatClockRate(rate)}`,
    `${formatNodeName(server)}’s clock runs at ${formatClockRate(rate)}`,
  ],
  SetDisk: ({ server, latency }) => [
    `${formatNodeName(server)} disk${latency === null ? '' : ` ${latency / 1000} ms`}`,
    `${formatNodeName(server)}’s disk ${describeDiskLatency(latency)}`,
  ],
  ChangeMembers: (intervention) => [
    [
      ...intervention.add.map((id) => `+${formatNodeName(id)}`),
      ...intervention.remove.map((id) => `−${formatNodeName(id)}`),
    ].join(' '),
    `C1 asks to ${formatClientCommand(intervention)}`,
  ],
  AddLearner: (command) => [
    `+${formatNodeName(command.server)} as learner`,
    `C1 asks to ${formatClientCommand(command)}`,
  ],
  PromoteLearner: (command) => [formatClientCommand(command), `C1 asks to ${formatClientCommand(command)}`],
  ForceConfiguration: ({ survivors }) => [
    `forced: ${survivors.map(formatNodeName).join(' ')}`,
    `an operator forces a configuration of only ${formatNodeList(survivors)}`,
  ],
  Partition: ({ groups }) => [
    'Partition',
    // Unlisted servers form an implicit extra group, whose members are not known until the partition happens.
    `the network splits: ${formatPartitionGroups(groups)}${groups.length < 2 ? ' | all others' : ''}`,
  ],
  Isolate: ({ server }) => [`${formatNodeName(server)} isolated`, `${formatNodeName(server)} is isolated`],
  Cut: ({ from, to }) => [`${arrow(from, to)} cut`, `the link ${arrow(from, to)} is cut`],
  Mend: ({ from, to }) => [`${arrow(from, to)} repaired`, `the link ${arrow(from, to)} is repaired`],
  Heal: () => ['Healed', 'the network heals'],
  Command: ({ command }) => [formatClientCommand(command), `C1 sends ${formatClientCommand(command)}`],
  ClientTimeOut: ({ client }) => [
    `${formatNodeName(client)} timed out`,
    `${formatNodeName(client)} stops waiting`,
  ],
  Drop: ({ message }) => messageTexts(message, 'dropped'),
  Delay: ({ message }) => messageTexts(message, 'delayed'),
  Duplicate: ({ message }) => messageTexts(message, 'duplicated'),
  Deliver: ({ message }) => messageTexts(message, 'delivered'),
  Change: ({ settings }) => [settingsLabel(settings), `settings change: ${describeSettingsChange(settings)}`],
  SetLink: ({ from, to, settings }) => [
    `${arrow(from, to)} settings`,
    `the link ${arrow(from, to)} gets ${settings === null ? 'the cluster’s settings' : 'its own settings'}`,
  ],
  SetSites: ({ sites }) =>
    sites.length === 0
      ? ['Sites removed', 'the sites are removed']
      : ['Sites set up', `the servers are placed in ${formatList(sites.map(({ name }) => name))}`],
  MoveServer: ({ server, site }) => [
    `${formatNodeName(server)} to ${site}`,
    `${formatNodeName(server)} moves to ${site}`,
  ],
  SetSiteLatency: ({ site, other, latency }) => [
    `Latency ${formatSiteLatency(latency)}`,
    `the latency ${describeSitePair(site, other)} changes to ${formatSiteLatency(latency)}`,
  ],
  CrashSite: ({ site }) => [`${site} crashed`, `every server in ${site} crashes`],
  RestartSite: ({ site }) => [`${site} restarted`, `the crashed servers in ${site} restart`],
  DisconnectSite: ({ site }) => [`${site} disconnected`, `${site} is disconnected`],
  ReconnectSite: ({ site }) => [`${site} reconnected`, `${site} is reconnected`],
  PlaceClient: ({ client, place }) =>
    place === null
      ? [`${formatNodeName(client)} outside`, `${formatNodeName(client)} moves outside the cluster’s network`]
      : [
          `${formatNodeName(client)} ${describeClientPlace(place)}`,
          `${formatNodeName(client)} is placed ${describeClientPlace(place)}`,
        ],
}

const arrow = (from: NodeId, to: NodeId): string => `${formatNodeName(from)}→${formatNodeName(to)}`

function messageTexts({ from, to }: MessageId, done: string): InterventionTexts {
  const link = arrow(from as NodeId, to as NodeId)
  return [`${link} ${done}`, `a message ${link} is ${done}`]
}

/**
 * Returns the timeline label of a settings change: `PreVote on` for one short change, otherwise `Settings`.
 */
function settingsLabel(settings: Partial<Settings>): string {
  const text = describeSettingsChange(settings)
  return Object.keys(settings).length === 1 && text.length <= MAX_LABEL_LENGTH ? text : 'Settings'
}
