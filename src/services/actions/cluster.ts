// What the user can do to the simulated cluster: crash and restart servers, force a timeout, cut links and change the
// membership. Each action adds interventions to the scenario's script at the displayed position. The `whyCannot…`
// functions explain to the user why an action is unavailable.
//
// Actions read the frame through `run.withSettledFrame`, which waits for any seek to finish. Server IDs start at 1, so
// server `id` is `servers[id - 1]`.

import { greatest } from 'd3-array'
import { isWriteStranded } from '#analysis/queries/clients.ts'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { getSides } from '#analysis/queries/partition.ts'
import { formatNodeName, MAX_SERVERS, type ServerId, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { type Intervention, listServersAddedBy } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerPair } from '#engine/client/run/state.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { addIntervention, addInterventions } from './edit.ts'
import { getPlaybackStatus } from './playback.ts'
import { suggestCommand } from './suggestions.ts'

/** Adds an intervention that restarts server `id` if it is down, and crashes it otherwise. */
export function crashOrRestartServer(run: Run, id: number): void {
  run.withSettledFrame(({ servers }) => {
    const server = servers[id - 1]
    if (server === undefined) return
    if (server.state === 'down') addIntervention(run, { kind: 'Restart', server: server.id })
    else crashServers(run, [server.id])
  })
}

/**
 * Crashes servers, as one undoable edit. If playback shows that one of them has appended a command and not
 * yet sent it, the crash comes before those messages leave, so they are dropped. A message that is drawn in
 * flight still arrives.
 */
export function crashServers(run: Run, ids: readonly ServerId[]): void {
  run.withSettledFrame((frame) => {
    const unsent = listUnsentMessages(run, frame).filter(({ message }) =>
      ids.some((id) => id === message.from),
    )
    addInterventions(run, [
      ...unsent.map(({ id }) => ({ kind: 'Drop', message: id }) as const),
      ...ids.map((server) => ({ kind: 'Crash', server }) as const),
    ])
  })
}

/**
 * Lists the messages that are in flight in the simulation, but have not left their sender on screen.
 *
 * A leader appends a command and sends it to the followers in a single event. Playback shows the append first
 * and the sending afterward. In between, the messages of that event count as unsent.
 */
function listUnsentMessages(run: Run, { inFlightMessages, eventCount }: Frame): Frame['inFlightMessages'] {
  const isShowingAppend = run.player.getMoment()?.position.stage === 'append'
  if (!isShowingAppend) return []
  // A goal may forbid dropping messages, so a crash must drop none.
  if (getPlaybackStatus(run) === 'pausedByGoal') return []
  const lastEvent = eventCount - 1
  return inFlightMessages.filter(({ sentIn }) => sentIn === lastEvent)
}

/**
 * Drops the messages in flight that a server has sent, as if they had never left it, and crashes it unless it
 * is already down. This is one undoable edit.
 */
export function crashServerAndDropMessages(run: Run, id: ServerId | 'leader'): void {
  run.withSettledFrame(({ servers, inFlightMessages }) => {
    const server = id === 'leader' ? currentLeader(servers) : servers[id - 1]
    if (server == null) return showToast(t('There is no leader.'))
    const interventions: Intervention[] = inFlightMessages
      .filter(({ message }) => message.from === server.id)
      .map(({ id: name }) => ({ kind: 'Drop', message: name }))
    // The crash comes last, so that the caption describes the crash rather than a dropped message.
    if (server.state !== 'down') interventions.push({ kind: 'Crash', server: server.id })
    if (interventions.length > 0) addInterventions(run, interventions)
  })
}

/** Crashes all running and paused servers at once, as one undoable edit. */
export function crashAllServers(run: Run): void {
  run.withSettledFrame(({ servers }) => {
    const runningIds = servers.filter(({ state }) => state !== 'down').map(({ id }) => id)
    if (runningIds.length === 0) showToast(t('Every server is already down.'))
    else crashServers(run, runningIds)
  })
}

/** Restarts all crashed servers at once, as one undoable edit. */
export function restartAllServers(run: Run): void {
  run.withSettledFrame(({ servers }) => {
    const crashed = servers.filter(({ state }) => state === 'down')
    if (crashed.length === 0) showToast(t('No server is down.'))
    else
      addInterventions(
        run,
        crashed.map(({ id }) => ({ kind: 'Restart', server: id })),
      )
  })
}

/** Returns a message explaining why a server's election timeout cannot be forced, or `null` if it can. */
export function whyCannotTriggerElectionTimeout({ id, state, role }: ServerViewModel): string | null {
  const server = formatNodeName(id)
  if (state !== 'up') return describeUnavailableServer(server, state)
  return role === 'leader' ? t('{server} is the leader, so it has no election timer.', { server }) : null
}

/** Says that the named server is down or paused. */
export function describeUnavailableServer(server: string, state: 'down' | 'paused'): string {
  return state === 'down' ? t('{server} is down.', { server }) : t('{server} is paused.', { server })
}

/** Adds an intervention that expires the election timer of server `id`, or shows a toast explaining why it cannot. */
export function triggerElectionTimeout(run: Run, id: number): void {
  run.withSettledFrame(({ servers }) => {
    const server = servers[id - 1]
    if (server === undefined) return
    const reason = whyCannotTriggerElectionTimeout(server)
    if (reason === null) addIntervention(run, { kind: 'TimeOut', server: server.id })
    else showToast(reason)
  })
}

/** Whether all links to and from server `id` are cut. */
export function isServerIsolated(frame: Frame, id: number): boolean {
  const peerCount = frame.servers.length - 1
  // A cut has a direction, so it takes two to separate the server from one peer.
  const cutCount = frame.cuts.filter(([from, to]) => from === id || to === id).length
  return peerCount > 0 && cutCount === 2 * peerCount
}

/** Cuts all links of server `id`. If it is already isolated, heals the whole network instead. */
export function toggleServerIsolation(run: Run, id: number): void {
  run.withSettledFrame((frame) => {
    if (isServerIsolated(frame, id)) healAllLinks(run)
    else addIntervention(run, { kind: 'Isolate', server: serverId(id) })
  })
}

/** Which directions of a link are cut. `forward` is from the first server of the pair to the second. */
export type LinkCut = 'none' | 'forward' | 'backward' | 'both'

/** Returns which directions of `link` are among the directed `cuts`. */
export function getLinkCut(cuts: Frame['cuts'], [a, b]: ServerPair): LinkCut {
  const backward = cuts.some(([from, to]) => from === b && to === a)
  if (cuts.some(([from, to]) => from === a && to === b)) return backward ? 'both' : 'forward'
  return backward ? 'backward' : 'none'
}

/** Cuts and restores the two directions of a link so that exactly `wanted` is cut, as one undoable edit. */
export function setLinkCut(run: Run, link: ServerPair, wanted: LinkCut): void {
  run.withSettledFrame((frame) => {
    const current = getLinkCut(frame.cuts, link)
    const [first, second] = link
    const directions = [
      { direction: 'forward', from: first, to: second },
      { direction: 'backward', from: second, to: first },
    ] as const
    const changes = directions.flatMap(({ direction, from, to }): Intervention[] => {
      const isCut = current === 'both' || current === direction
      const shouldBeCut = wanted === 'both' || wanted === direction
      if (isCut === shouldBeCut) return []
      return [{ kind: shouldBeCut ? 'Cut' : 'Mend', from, to }]
    })
    if (changes.length > 0) addInterventions(run, changes)
  })
}

/** Adds an intervention that restores all cut links, or shows a toast if there are none. */
export function healAllLinks(run: Run): void {
  run.withSettledFrame(({ cuts }) => {
    if (cuts.length === 0) showToast(t('No link is cut.'))
    else addIntervention(run, { kind: 'Heal' })
  })
}

/** Returns the id that a newly added server would get, or `null` if the cluster is at its maximum size. */
export const getNextServerId = ({ servers }: Frame): ServerId | null =>
  servers.length < MAX_SERVERS ? serverId(servers.length + 1) : null

/** An intervention that asks the leader to add, remove or promote servers. */
export type MembershipRequest = Extract<
  Intervention,
  { kind: 'ChangeMembers' | 'AddLearner' | 'PromoteLearner' }
>

/**
 * Makes the client send a membership request. A leader delays such a request until it has committed an entry
 * from its own term (the 2015 erratum to the thesis). If no such entry is coming, this sends a command first,
 * and explains why in a toast. A server that the request creates during a partition joins one side of the
 * partition.
 */
export function addMembershipRequest(run: Run, request: MembershipRequest): void {
  run.withSettledFrame((frame) => {
    const interventions = [request, ...extendPartition(frame, listServersAddedBy(request))]
    if (!wouldDelayMembershipChanges(frame)) return addInterventions(run, interventions)
    const command = suggestCommand(run.state.getState().scenario)
    showToast(
      t('A new leader must commit an entry before it changes the members, so {command} is sent first.', {
        command: formatCommandAsInLog(command),
      }),
    )
    const server = currentLeader(frame.servers)?.id ?? null
    addInterventions(run, [{ kind: 'Command', server, command }, ...interventions])
  })
}

/**
 * Returns the interventions that put the new servers among `added` on the side of the partition with the most
 * running servers. A server starts with all its links working, so it would otherwise connect the sides.
 */
function extendPartition(frame: Frame, added: readonly ServerId[]): Intervention[] {
  const { servers, cuts, topology } = frame
  const created = added.filter((id) => id > servers.length)
  const sides = getSides(frame)
  const largestSide = greatest(sides, (side) => side.filter((id) => servers[id - 1]?.state === 'up').length)
  if (created.length === 0 || largestSide === undefined) return []
  // If a site is disconnected, a new server's site already decides which side it is on. A `Partition` would also end
  // that disconnection, because it sets every link again.
  if (topology.disconnected.length > 0) return []
  const groups = sides.map((side) => (side === largestSide ? [...side, ...created] : side))
  // A partition replaces all existing cuts, so the cuts between servers on the same side must be repeated.
  const innerCuts = cuts.filter((cut) => sides.some((side) => cut.every((id) => side.includes(id))))
  return [
    { kind: 'Partition', groups },
    ...innerCuts.map(([from, to]) => ({ kind: 'Cut', from, to }) as const),
  ]
}

const wouldDelayMembershipChanges = (frame: Frame): boolean =>
  frame.settings.changeAfterOwnEntry && lacksEntryOfOwnTerm(frame)

/**
 * Whether the leader (or the next leader, if there is none) has no entry from its own term, and is not about
 * to get one from a no-op, from the automatic workload or from a pending write.
 */
export function lacksEntryOfOwnTerm(frame: Frame): boolean {
  const { servers, clients, settings, end } = frame
  if (end !== null || settings.noOp || settings.clientRate > 0) return false
  const leader = currentLeader(servers)
  if (leader !== null && leader.lastTerm === leader.currentTerm) return false
  const pendingOperations = clients.flatMap((client) => client.pending)
  const isWriteComing = pendingOperations.some(
    (operation) => operation.command.kind === 'Put' && willReachLeader(operation, frame),
  )
  return !isWriteComing
}

/** Whether the current or next leader can be expected to append a client's unanswered write. */
function willReachLeader(write: ClientOperation, frame: Frame): boolean {
  const isRetriedUntilAnswered = !write.once
  if (isRetriedUntilAnswered) return true
  const isAddressedToLeader = write.server === currentLeader(frame.servers)?.id
  const isAppended = write.entry !== undefined
  return isAddressedToLeader && !isAppended && !isWriteStranded(write, frame)
}

/**
 * Starts an empty server, asks the leader to add it as a voter or a permanent learner, and selects it. Shows
 * a toast if the cluster is full.
 */
export function addServerToCluster(run: Run, as: 'voter' | 'learner' = 'voter'): void {
  run.withSettledFrame((frame) => {
    const id = getNextServerId(frame)
    if (id === null)
      return showToast(t('A cluster can have at most {limit} servers.', { limit: MAX_SERVERS }))
    addMembershipRequest(
      run,
      as === 'learner'
        ? { kind: 'AddLearner', server: id }
        : { kind: 'ChangeMembers', add: [id], remove: [] },
    )
    run.state.setState({ selection: { kind: 'server', server: id } })
  })
}
