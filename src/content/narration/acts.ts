import { type Address, nameOf } from '../../core/base/ids.ts'
import { commandWords } from '../../core/raft/format-command.ts'
import type { Intervention, MessageName } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { groupsText } from './sentence.ts'
import { changeText, diskText, rateText } from './settings.ts'

const MOST = 20

/** The label of an intervention's mark on the timeline: `S4 crashed`, at most 20 characters. */
export function actText(act: Intervention): string {
  const [text] = wordsOf(act)
  return text.length <= MOST ? text : `${text.slice(0, MOST - 1)}…`
}

/** An intervention that is still to come: `S4 crashes` */
export const actAhead = (act: Intervention): string => wordsOf(act)[1]

const wordsOf = (act: Intervention): Words => (WORDS[act.kind] as (act: Intervention) => Words)(act)

type Words = readonly [done: string, ahead: string]

const WORDS: {
  readonly [Kind in Intervention['kind']]: (act: Extract<Intervention, { kind: Kind }>) => Words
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
    `${nameOf(server)} clock ${rateText(rate)}`,
    `${nameOf(server)}’s clock runs at ${rateText(rate)}`,
  ],
  SetDisk: ({ server, latency }) => [
    `${nameOf(server)} disk${latency === null ? '' : ` ${latency / 1000} ms`}`,
    `${nameOf(server)}’s disk ${diskText(latency)}`,
  ],
  ChangeMembers: (act) => [
    [...act.add.map((id) => `+${nameOf(id)}`), ...act.remove.map((id) => `−${nameOf(id)}`)].join(' '),
    `C1 asks to ${commandWords(act)}`,
  ],
  Partition: ({ groups }) => [
    'Partition',
    // Servers in no group form one more. Which they are depends on how many there are by then.
    `the network splits: ${groupsText(groups)}${groups.length < 2 ? ' | all others' : ''}`,
  ],
  Isolate: ({ server }) => [`${nameOf(server)} isolated`, `${nameOf(server)} is isolated`],
  Cut: ({ from, to }) => [`${arrow(from, to)} cut`, `the link ${arrow(from, to)} is cut`],
  Mend: ({ from, to }) => [`${arrow(from, to)} repaired`, `the link ${arrow(from, to)} is repaired`],
  Heal: () => ['Healed', 'the network heals'],
  Command: ({ command }) => [commandWords(command), `C1 sends ${commandWords(command)}`],
  ClientTimeOut: ({ client }) => [`${nameOf(client)} timed out`, `${nameOf(client)} stops waiting`],
  Drop: ({ message }) => messageWords(message, 'dropped'),
  Delay: ({ message }) => messageWords(message, 'delayed'),
  Duplicate: ({ message }) => messageWords(message, 'duplicated'),
  Deliver: ({ message }) => messageWords(message, 'delivered'),
  Change: ({ settings }) => [changeWords(settings), `settings change: ${changeText(settings)}`],
  SetLink: ({ from, to, settings }) => [
    `${arrow(from, to)} settings`,
    `the link ${arrow(from, to)} gets ${settings === null ? 'the cluster’s settings' : 'its own settings'}`,
  ],
}

const arrow = (from: Address, to: Address): string => `${nameOf(from)}→${nameOf(to)}`

function messageWords({ from, to }: MessageName, done: string): Words {
  const way = arrow(from as Address, to as Address)
  return [`${way} ${done}`, `a message ${way} is ${done}`]
}

/** One setting by its name and value, if there is room. */
function changeWords(settings: Partial<Settings>): string {
  const text = changeText(settings)
  return Object.keys(settings).length === 1 && text.length <= MOST ? text : 'Settings'
}
