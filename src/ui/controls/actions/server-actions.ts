// Everything that the user can do to one server, as data for its toolbar and its context menu. An action's `onSelect`
// is either its handler or the list of choices in its submenu.

import { clusterLearners, isRunningLeader } from '#analysis/queries/cluster.ts'
import { formatNodeName, type Micros, millis, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk } from '#engine/protocol/storage.ts'
import {
  addMembershipRequest,
  crashOrRestartServer,
  crashServerAndDropMessages,
  isServerIsolated,
  type MembershipRequest,
  toggleServerIsolation,
  triggerElectionTimeout,
  whyCannotTriggerElectionTimeout,
} from '#services/actions/cluster.ts'
import { addIntervention } from '#services/actions/edit.ts'
import {
  listLeadershipTransferTargets,
  requestMembershipChange,
  whyCannotActAsLeader,
  whyCannotChangeMembers,
  whyCannotTransferLeadership,
} from '#services/actions/leader-requests.ts'
import { hasUnfinishedActions } from '#services/actions/waiting-actions.ts'
import { canDirectRun } from '#services/commands/core-commands.ts'
import { electServer, openClientCommandInput } from '#services/selection/selection.ts'
import { getShortcutHint } from '../../components/extensions/command-table.ts'
import { listFeatureModules, type ServerAction } from '../../components/extensions/registry.ts'
import { formatDurationMs } from '../../components/format.ts'
import { getLatestVoterIds } from '../../components/selectors/members.ts'

/** The server actions that get their own toolbar button. The rest go in the overflow menu. */
const TOOLBAR_ACTION_KINDS = ['crash', 'elect', 'time out', 'isolate', 'command']

/** Whether an action has a button of its own, and is on the first level of the context menu. */
export const isToolbarAction = ({ kind }: ServerAction): boolean => TOOLBAR_ACTION_KINDS.includes(kind)

/** The actions that remain when the servers run the user's own Raft code, which implements only Figure 2. */
const PROGRAM_ACTION_KINDS = ['crash', 'drop', 'pause', 'time out', 'isolate', 'command', 'links']

/**
 * Lists what the user can do to a server, such as crash or pause it, most common first. Unavailable actions
 * are included, each with the reason.
 */
export function listServerActions(run: Run, frame: Frame, server: ServerViewModel): readonly ServerAction[] {
  const all: ServerAction[] = [
    ...listCommonActions(run, frame, server),
    dropMessagesAction(run, frame, server),
    ...listLeaderActions(run, server),
    ...listFollowerReadActions(run, frame, server),
    ...listMembershipActions(run, frame, server.id),
    ...listFeatureModules().flatMap((feature) => feature.serverActions?.(run, server) ?? []),
    cutLinksAction(run, frame, server.id),
    diskLatencyAction(run, frame, server),
    stallAction(run, server),
    clockRateAction(run, server),
    ...listStorageLossActions(run, server),
  ]
  const offered = run.capabilities.canEditServers
    ? all
    : all.filter(({ kind }) => PROGRAM_ACTION_KINDS.includes(kind))
  return frame.end === null
    ? offered
    : offered.map((action) => ({ ...action, disabledReason: t('The run has ended.') }))
}

/** Lists the most common actions. */
function listCommonActions(run: Run, frame: Frame, server: ServerViewModel): ServerAction[] {
  const { id, state } = server
  const isDown = state === 'down'
  const isIsolated = isServerIsolated(frame, id)
  const name = formatNodeName(id)
  return [
    {
      kind: 'crash',
      label: isDown ? t('Restart') : t('Crash'),
      fullLabel: isDown ? t('Restart {server}', { server: name }) : t('Crash {server}', { server: name }),
      hotkey: getShortcutHint('tool.crash'),
      disabledReason: null,
      onSelect: () => crashOrRestartServer(run, id),
    },
    ...(canDirectRun(run) ? [electAction(run, server)] : []),
    {
      kind: 'time out',
      label: t('Time out'),
      fullLabel: t('Time out {server}', { server: name }),
      hotkey: getShortcutHint('tool.timeout'),
      disabledReason: whyCannotTriggerElectionTimeout(server),
      onSelect: () => triggerElectionTimeout(run, id),
    },
    {
      kind: 'isolate',
      label: isIsolated ? t('Heal all') : t('Isolate'),
      fullLabel: isIsolated ? t('Heal all links') : t('Isolate {server}', { server: name }),
      hotkey: getShortcutHint('cluster.isolate'),
      disabledReason: frame.servers.length === 1 ? t('There is no other server.') : null,
      onSelect: () => toggleServerIsolation(run, id),
    },
    {
      kind: 'command',
      label: t('Command'),
      fullLabel: t('Send a command to {server}', { server: name }),
      hotkey: getShortcutHint('tool.command'),
      disabledReason: null,
      onSelect: () => openClientCommandInput(run),
    },
    {
      kind: 'pause',
      label: state === 'paused' ? t('Resume') : t('Pause'),
      fullLabel:
        state === 'paused' ? t('Resume {server}', { server: name }) : t('Pause {server}', { server: name }),
      disabledReason: isDown ? t('{server} is down.', { server: name }) : null,
      onSelect: () => addIntervention(run, { kind: state === 'paused' ? 'Resume' : 'Pause', server: id }),
    },
  ]
}

function electAction(run: Run, server: ServerViewModel): ServerAction {
  const name = formatNodeName(server.id)
  // By the time that a waiting action's turn comes, another server may lead.
  const isLeader = isRunningLeader(server) && !hasUnfinishedActions(run)
  return {
    kind: 'elect',
    label: t('Elect'),
    fullLabel: t('Elect {server}', { server: name }),
    hotkey: getShortcutHint('tool.elect'),
    disabledReason: isLeader ? t('{server} is already a leader.', { server: name }) : null,
    onSelect: () => electServer(run, server.id),
  }
}

function dropMessagesAction(run: Run, frame: Frame, { id, state }: ServerViewModel): ServerAction {
  const isDown = state === 'down'
  return {
    kind: 'drop',
    label: isDown ? t('Drop its messages') : t('Crash and drop its messages'),
    disabledReason: frame.inFlightMessages.some(({ message }) => message.from === id)
      ? null
      : t('It has no messages in flight.'),
    onSelect: () => crashServerAndDropMessages(run, id),
  }
}

function listLeaderActions(run: Run, server: ServerViewModel): ServerAction[] {
  const { id } = server
  return [
    {
      kind: 'heartbeat',
      label: t('Send heartbeats now'),
      disabledReason: whyCannotActAsLeader(server),
      onSelect: () => addIntervention(run, { kind: 'Heartbeat', server: id }),
    },
    {
      kind: 'transfer',
      label: t('Transfer leadership to'),
      disabledReason: whyCannotTransferLeadership(server),
      onSelect: listLeadershipTransferTargets(server).map((to) => ({
        label: formatNodeName(to),
        checked: null,
        onSelect: () => addIntervention(run, { kind: 'Transfer', server: id, to }),
      })),
    },
  ]
}

/** If followers may answer reads (Thesis §6.4), offers to read the most recently written key, or else `x`. */
function listFollowerReadActions(
  run: Run,
  { settings, clients }: Frame,
  { id, role }: ServerViewModel,
): ServerAction[] {
  if (settings.followerReads === 'off' || role === 'leader') return []
  const writtenKeysNewestFirst = clients
    .flatMap(({ done }) => done)
    .sort((a, b) => b.issuedAt - a.issuedAt)
    .flatMap(({ command }) => (command.kind === 'Put' ? [command.key] : []))
  const key = writtenKeysNewestFirst[0] ?? 'x'
  return [
    {
      kind: 'read',
      label: t('Read {key} from this server', { key }),
      disabledReason: null,
      onSelect: () => addIntervention(run, { kind: 'Command', server: id, command: { kind: 'Get', key } }),
    },
  ]
}

/** Lists the ways to change whether a server is a voter, a learner or outside the cluster. */
function listMembershipActions(run: Run, frame: Frame, id: ServerId): ServerAction[] {
  const requestAction = (kind: string, label: string, change: MembershipRequest): ServerAction => ({
    kind,
    label,
    disabledReason: null,
    onSelect: () => addMembershipRequest(run, change),
  })
  // Promote is enabled even for a learner that lags. The leader decides, and a refusal is explained on screen.
  if (clusterLearners(frame.servers).includes(id))
    return [
      requestAction('promote', t('Promote to voter'), { kind: 'PromoteLearner', server: id }),
      requestAction('membership', t('Remove from the cluster'), {
        kind: 'ChangeMembers',
        add: [],
        remove: [id],
      }),
    ]
  const members = getLatestVoterIds(frame)
  const isMember = members.includes(id)
  const newMembers = isMember ? members.filter((member) => member !== id) : [...members, id]
  const toggleMembership: ServerAction = {
    kind: 'membership',
    label: isMember ? t('Remove from the cluster') : t('Add to the cluster'),
    disabledReason: whyCannotChangeMembers(newMembers, members, frame),
    onSelect: () => requestMembershipChange(run, newMembers, members),
  }
  return isMember
    ? [toggleMembership]
    : [toggleMembership, requestAction('learner', t('Add as a learner'), { kind: 'AddLearner', server: id })]
}

function cutLinksAction(run: Run, frame: Frame, id: ServerId): ServerAction {
  return {
    kind: 'links',
    label: t('Cut or restore links'),
    disabledReason: frame.servers.length === 1 ? t('There is no other server.') : null,
    onSelect: listServerNetworkLinks(frame, id).map(({ from, to, isCut }) => ({
      label: `${formatNodeName(from)} → ${formatNodeName(to)}`,
      checked: isCut,
      onSelect: () => addIntervention(run, { kind: isCut ? 'Mend' : 'Cut', from, to }),
    })),
  }
}

/** Lists both directions of every link between server `id` and the other servers, and whether each is cut. */
export function listServerNetworkLinks({ servers, cuts }: Frame, id: ServerId) {
  const others = servers.map((server) => server.id).filter((other) => other !== id)
  return others
    .flatMap((other) => [
      { from: id, to: other },
      { from: other, to: id },
    ])
    .map(({ from, to }) => ({
      from,
      to,
      isCut: cuts.some(([sender, receiver]) => sender === from && receiver === to),
    }))
}

/** The disk latencies offered for a server, in µs. `null` selects the cluster-wide latency. */
const DISK_LATENCY_CHOICES: readonly (Micros | null)[] = [
  null,
  ...[0, 2, 5, 10, 20, 50, 100, 200].map(millis),
]

function diskLatencyAction(run: Run, frame: Frame, server: ServerViewModel): ServerAction {
  return {
    kind: 'disk',
    label: t('Disk latency'),
    ...(server.diskLatency !== null && {
      activeFault: t('disk latency {latency}', { latency: formatDurationMs(server.diskLatency) }),
    }),
    disabledReason: null,
    onSelect: withCurrentValue(DISK_LATENCY_CHOICES, server.diskLatency).map((latency) => ({
      label:
        latency === null
          ? t('Cluster default ({latency})', { latency: formatDurationMs(frame.settings.diskLatency) })
          : formatDurationMs(latency),
      checked: latency === server.diskLatency,
      onSelect: () => addIntervention(run, { kind: 'SetDisk', server: server.id, latency }),
    })),
  }
}

/** The durations offered for a disk stall, in seconds. */
const STALL_SECONDS = [1, 2, 5, 10, 30]

/** Offers to stall the disk or, if it is stalled, to end the stall. A new stall of 0 seconds ends the current one. */
function stallAction(run: Run, { id: server, stalledUntil }: ServerViewModel): ServerAction {
  const stall = (seconds: number) => () =>
    addIntervention(run, { kind: 'StallDisk', server, duration: millis(1000 * seconds) })
  if (stalledUntil !== null)
    return {
      kind: 'stall',
      label: t('End the disk stall'),
      activeFault: t('disk stalled'),
      disabledReason: null,
      onSelect: stall(0),
    }
  const choices = STALL_SECONDS.map((seconds) => ({
    label: `${seconds} s`,
    checked: null,
    onSelect: stall(seconds),
  }))
  return { kind: 'stall', label: t('Stall the disk for'), disabledReason: null, onSelect: choices }
}

/** The clock speeds offered for a server, in tenths of a percent: 1000 is normal speed. */
const CLOCK_RATE_CHOICES: readonly number[] = [500, 800, 1000, 1200, 2000]

function clockRateAction(run: Run, server: ServerViewModel): ServerAction {
  return {
    kind: 'clock',
    label: t('Clock speed'),
    ...(server.clockRate !== 1000 && { activeFault: t('clock at {rate}%', { rate: server.clockRate / 10 }) }),
    disabledReason: null,
    onSelect: withCurrentValue(CLOCK_RATE_CHOICES, server.clockRate).map((rate) => ({
      label: `${rate / 10}%`,
      checked: rate === server.clockRate,
      onSelect: () => addIntervention(run, { kind: 'SetClock', server: server.id, rate }),
    })),
  }
}

/** Returns a menu's choices, adding the current value if it is missing. */
const withCurrentValue = <T>(choices: readonly T[], current: T): readonly T[] =>
  choices.includes(current) ? choices : [...choices, current]

/** Lists the actions that restart a server without some or all of its persistent state. */
function listStorageLossActions(run: Run, server: ServerViewModel): ServerAction[] {
  const { id } = server
  return [
    {
      kind: 'forget vote',
      label: t('Restart without its vote'),
      disabledReason: null,
      onSelect: () => addIntervention(run, { kind: 'RestartWithout', server: id, loses: 'vote' }),
    },
    loseTailAction(run, server),
    {
      kind: 'lose disk',
      label: t('Restart with an empty disk'),
      disabledReason: null,
      onSelect: () => addIntervention(run, { kind: 'RestartWithout', server: id, loses: 'disk' }),
    },
  ]
}

/** The numbers of entries offered for a lost log tail. */
const TAIL_LENGTHS = [1, 2, 3, 5, 10]

/** Offers to restart a server without the last few entries on its disk. Entries in a snapshot cannot be lost. */
function loseTailAction(run: Run, server: ServerViewModel): ServerAction {
  const losableCount = getLastIndexOnDisk(server) - (server.snapshot?.lastIncludedIndex ?? 0)
  return {
    kind: 'lose tail',
    label: losableCount > 0 ? t('Restart without') : t('Restart without its last entry'),
    disabledReason: losableCount > 0 ? null : t('Its disk has no entries to lose.'),
    onSelect: TAIL_LENGTHS.filter((count) => count <= losableCount).map((count) => ({
      label: t('{count, plural, one {its last entry} other {its last # entries}}', { count }),
      checked: null,
      onSelect: () => addIntervention(run, { kind: 'RestartWithoutTail', server: server.id, count }),
    })),
  }
}
