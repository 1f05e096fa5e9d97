import { type Address, nameOf } from '../../core/base/ids.ts'
import { commandWords } from '../../core/raft/format-command.ts'
import type { Intervention, MessageName } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { formatPartitionGroups } from './sentence.ts'
import { describeDiskLatency, describeSettingsChange, formatClockRate } from './settings.ts'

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

type InterventionTexts = readonly [done: string, ahead: string]

const FORMATTERS: {
  readonly [Kind in Intervention['kind']]: (
    intervention: Extract<Intervention, { kind: Kind }>,
  ) => InterventionTexts
} = {
  Crash: ({ server }) => [`${nameOf(server)} crashed`, `${nameOf(server)} crashes`],
  Restart: ({ server }) => [`${nameOf(server)} restarted`, `${nameOf(server)} restarts`],
  RestartWithout: ({ server, loses }) =>
    loses === 'vote'
      ? [`${nameOf(server)} lost its vote`, `${nameOf(server)} restarts without its vote`]
      : [`${nameOf(server)} disk emptied`, `${nameOf(server)} restarts with an empty disk`],
  Pause: ({ server }) => [`${nameOf(server)} paused`, `${nameOf(server)} is paused`],
  Resume: ({ server }) => [`${nameOf(server)} resumed`, `${nameOf(server)} resumes`],
  TimeOut: ({ server }) => [`${nameOf(server)} timed out`, `${nameOf(server)} times out`],
  Heartbeat: ({ server }) => [`${nameOf(server)} heartbeats`, `${nameOf(server)} sends heartbeats`],
  Retry: ({ server, peer }) => [
    `${arrow(server, peer)} sent again`,
    `${nameOf(server)} sends again to ${nameOf(peer)}`,
  ],
  Transfer: ({ server, to }) => [
    `handover ${arrow(server, to)}`,
    `${nameOf(server)} hands leadership over to ${nameOf(to)}`,
  ],
  SetClock: ({ server, rate }) => [
    `${nameOf(server)} clock ${formatClockRate(rate)}`,
    `${nameOf(server)}’s clock runs at ${formatClockRate(rate)}`,
  ],
  SetDisk: ({ server, latency }) => [
    `${nameOf(server)} disk${latency === null ? '' : ` ${latency / 1000} ms`}`,
    `${nameOf(server)}’s disk ${describeDiskLatency(latency)}`,
  ],
  ChangeMembers: (intervention) => [
    [
      ...intervention.add.map((id) => `+${nameOf(id)}`),
      ...intervention.remove.map((id) => `−${nameOf(id)}`),
    ].join(' '),
    `C1 asks to ${commandWords(intervention)}`,
  ],
  Partition: ({ groups }) => [
    'Partition',
    // Unlisted servers form an implicit extra group, whose members are not known until the partition happens.
    `the network splits: ${formatPartitionGroups(groups)}${groups.length < 2 ? ' | all others' : ''}`,
  ],
  Isolate: ({ server }) => [`${nameOf(server)} isolated`, `${nameOf(server)} is isolated`],
  Cut: ({ from, to }) => [`${arrow(from, to)} cut`, `the link ${arrow(from, to)} is cut`],
  Mend: ({ from, to }) => [`${arrow(from, to)} repaired`, `the link ${arrow(from, to)} is repaired`],
  Heal: () => ['Healed', 'the network heals'],
  Command: ({ command }) => [commandWords(command), `C1 sends ${commandWords(command)}`],
  ClientTimeOut: ({ client }) => [`${nameOf(client)} timed out`, `${nameOf(client)} stops waiting`],
  Drop: ({ message }) => messageTexts(message, 'dropped'),
  Delay: ({ message }) => messageTexts(message, 'delayed'),
  Duplicate: ({ message }) => messageTexts(message, 'duplicated'),
  Deliver: ({ message }) => messageTexts(message, 'delivered'),
  Change: ({ settings }) => [settingsLabel(settings), `settings change: ${describeSettingsChange(settings)}`],
  SetLink: ({ from, to, settings }) => [
    `${arrow(from, to)} settings`,
    `the link ${arrow(from, to)} gets ${settings === null ? 'the cluster’s settings' : 'its own settings'}`,
  ],
}

const arrow = (from: Address, to: Address): string => `${nameOf(from)}→${nameOf(to)}`

function messageTexts({ from, to }: MessageName, done: string): InterventionTexts {
  const link = arrow(from as Address, to as Address)
  return [`${link} ${done}`, `a message ${link} is ${done}`]
}

/** Returns the name and value of a single changed setting if they fit, and `Settings` otherwise. */
function settingsLabel(settings: Partial<Settings>): string {
  const text = describeSettingsChange(settings)
  return Object.keys(settings).length === 1 && text.length <= MAX_LABEL_LENGTH ? text : 'Settings'
}
