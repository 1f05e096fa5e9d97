// When nothing new happens, the caption explains what is still unsettled, and what would settle it.

import { greatest, groups, least, range } from 'd3-array'
import { dequal } from 'dequal'
import { listUnansweredCommands } from '#analysis/queries/clients.ts'
import {
  areConnected,
  canServerReachQuorum,
  clusterConfiguration,
  compareLogRecency,
  findRunningVoterShortage,
  listOneWayLinks,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { formatCommandList } from '#content/narration/command-list.ts'
import { describeOneWayLinks } from '#content/narration/one-way-links.ts'
import { describeRunningVoterShortage } from '#content/narration/quorum.ts'
import { formatCommandInSentence, formatNodeList } from '#content/narration/sentence.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import { MANUAL_CLIENT_ID, WORKLOAD_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { canElectLeader } from '#services/actions/quick-actions.ts'
import { findCommandToRetry, listRivalRecipients } from '#services/actions/suggestions.ts'
import {
  type CommandFate,
  type EntrySet,
  getCommandFate,
  listEntriesToName,
  listExtraEntries,
  listMissingEntries,
  listVotersWithoutLeader,
} from './unsettled.ts'

/** One caption about the state of a cluster. */
export interface ClusterStatus {
  readonly headline: string
  /** May be empty. */
  readonly detail: string
  /** Set if one leader has a quorum, and nothing is unsettled. */
  readonly isIdle?: true
  /** Whether it is about a leader or a candidate that lacks a quorum. */
  readonly isCutOff?: boolean
}

/** Something unsettled, its consequences, and what would settle it. */
interface Problem extends Pick<ClusterStatus, 'headline' | 'isCutOff'> {
  readonly findings?: readonly string[]
  /** The commands that it holds up. */
  readonly commands?: readonly ClientCommand[]
  readonly remedy: string
}

/** The members of a cluster, and the one against whose log the others are compared. */
interface Cluster {
  readonly frame: Frame
  readonly members: readonly ServerViewModel[]
  /** The leader that has a quorum, or else the server with the most up-to-date log. It has all the committed entries. */
  readonly reference: ServerViewModel
  /** False if a bug, an edit, a lost disk or the user's own program may have broken Raft's invariants. */
  readonly isSound: boolean
}

/** With a headline and a remedy, this many findings fill a caption on a phone. */
const FINDINGS_PER_CAPTION = 2

/**
 * Returns the captions that explain what is unsettled, most important first, or else one that says who leads. Returns
 * none while a leader is paused, which is too uncertain a state to sum up.
 * @param options.hasProgram Whether the servers run the user's own program, about which nothing is predicted.
 */
export function describeClusterStatus(frame: Frame, { hasProgram = false } = {}): ClusterStatus[] {
  const { servers, safety } = frame
  if (servers.some(({ role, state }) => role === 'leader' && state === 'paused')) return []
  const leader = findUnchallengedLeader(frame)
  const memberIds = listMembers(clusterConfiguration(servers))
  const cluster: Cluster = {
    frame,
    members: servers.filter(({ id }) => memberIds.includes(id)),
    reference: leader ?? (greatest(servers, compareLogRecency) as ServerViewModel),
    isSound: !hasProgram && !safety.hasHadUnsafeSetting && safety.brokenAssumption === null,
  }
  const problems = addMissingReplies(
    leader ? listProblemsUnderLeader(cluster) : [describeLackOfLeader(cluster)],
    cluster,
  )
  if (problems.length === 0) return [{ headline: describeLeadership(frame), detail: '', isIdle: true }]
  return problems.flatMap(splitIntoCaptions)
}

/** Returns the leader that can reach a quorum, unless it is about to be deposed. */
const findUnchallengedLeader = (frame: Frame): ServerViewModel | undefined =>
  runningLeaders(frame.servers).find(
    (leader) =>
      canServerReachQuorum(frame, leader) &&
      frame.servers.every(
        ({ id, currentTerm, lastTerm }) =>
          (listMembers(leader.members).includes(id) && areConnected(frame, id, leader.id)
            ? currentTerm
            : lastTerm) <= leader.currentTerm,
      ),
  )

function splitIntoCaptions({ headline, findings = [], remedy, isCutOff = false }: Problem): ClusterStatus[] {
  return range(0, Math.max(1, findings.length), FINDINGS_PER_CAPTION).map((first) => ({
    headline,
    detail: joinSentences(...findings.slice(first, first + FINDINGS_PER_CAPTION), remedy),
    isCutOff,
  }))
}

function describeLeadership(frame: Frame): string {
  const leaders = runningLeaders(frame.servers)
  const [leader] = leaders
  if (leader === undefined)
    return findRunningVoterShortage(frame) === null && !canElectLeader(frame)
      ? t('There is no leader, and no server can reach a majority.')
      : t(/* id: statusNoLeader */ 'There is no leader.')
  if (leaders.length > 1 && !leaders.some((other) => canServerReachQuorum(frame, other)))
    return t('{servers} each act as leader, but cannot reach a majority.', nameServers(leaders))
  if (leaders.length > 1)
    return t(/* id: statusRivals */ '{servers} each think they are the leader.', nameServers(leaders))
  const server = formatNodeName(leader.id)
  if (canServerReachQuorum(frame, leader))
    return t(/* id: statusLeads */ '{server} leads the cluster.', { server })
  return listOneWayLinks(frame).length === 0
    ? t(/* id: statusCutOff */ '{server} leads, but it cannot reach a majority.', { server })
    : t(/* id: statusOneWay */ '{server} leads, but it cannot exchange messages with a majority.', { server })
}

function describeLackOfLeader(cluster: Cluster): Problem {
  const { frame, members, reference } = cluster
  const shortage = findRunningVoterShortage(frame)
  const oneWay = listOneWayLinks(frame).map(describeOneWayLinks)
  const logs = describeLogs(members, cluster, Math.min(frame.committed, reference.lastIndex))
  return {
    headline: describeLeadership(frame),
    findings: [
      ...(shortage === null ? oneWay : [describeRunningVoterShortage(shortage, frame.servers.length)]),
      ...describeFutileElections(cluster),
      ...logs.findings,
    ],
    commands: listCommands(listUnansweredCommands(frame.clients)),
    remedy: suggestWayToMajority(frame),
    isCutOff:
      oneWay.length > 0 ||
      runningLeaders(frame.servers).some((leader) => !canServerReachQuorum(frame, leader)),
  }
}

function suggestWayToMajority(frame: Frame): string {
  const shortage = findRunningVoterShortage(frame)
  if (shortage !== null) return suggestRestarting(shortage.needed - shortage.count, frame)
  const hasLeader = runningLeaders(frame.servers).length > 0
  if (frame.cuts.length > 0 && (hasLeader || !canElectLeader(frame))) return suggestHealing(frame)
  // A bug may do without a majority.
  if (frame.safety.hasHadUnsafeSetting) return ''
  return hasLeader
    ? t('A leader needs a majority to commit a command.')
    : t('Elections repeat until a candidate gets the votes of a majority.')
}

function suggestRestarting(count: number, { servers, cuts }: Frame): string {
  if (servers.some(({ state }) => state === 'paused'))
    return t('Resume or restart servers to restore the majority.')
  return cuts.length === 0
    ? t(
        /* id: restartForMajority */ 'Restart {count, plural, one {a server} other {# servers}} to restore the majority.',
        { count },
      )
    : t('Restart {count, plural, one {a server} other {# servers}} and heal the network.', { count })
}

function suggestHealing({ servers }: Frame): string {
  const down = servers.filter(({ state }) => state === 'down')
  return down.length === 0
    ? t(/* id: healForMajority */ 'Heal the network so that a majority can communicate.')
    : t(/* id: healAndRestart */ 'Heal the network, and restart {servers}.', nameServers(down))
}

/** Names the voters that hear from no leader and cannot elect one, once one of them has tried. */
function describeFutileElections({ frame }: Cluster): string[] {
  const stranded = listVotersWithoutLeader(frame).filter((server) => !canServerReachQuorum(frame, server))
  if (stranded.every(({ role }) => role === 'follower')) return []
  return [
    t(
      /* id: keepTimingOut */ '{servers} {count, plural, one {keeps} other {keep}} timing out.',
      nameServers(stranded),
    ),
  ]
}

function listProblemsUnderLeader(cluster: Cluster): Problem[] {
  const { frame, members, reference: leader } = cluster
  const connected = members.filter(({ id }) => areConnected(frame, leader.id, id))
  const cutOff = members.filter((server) => server.state === 'up' && !connected.includes(server))
  return [
    // Under load, some entry is always on its way.
    ...(frame.settings.clientRate > 0
      ? [describeWorkload(cluster)]
      : listReplicationProblems(connected, cluster)),
    ...describeCutOffServers(cutOff, cluster),
    ...describeStoppedServers('down', cluster),
    ...describeStoppedServers('paused', cluster),
  ]
}

const describeWorkload = ({ reference, isSound }: Cluster): Problem => ({
  headline: t(/* id: statusWorkload */ '{leader} leads, and {client} keeps sending commands.', {
    leader: formatNodeName(reference.id),
    client: formatNodeName(WORKLOAD_CLIENT_ID),
  }),
  remedy: isSound ? t('Each write is appended, copied to a majority, and only then committed.') : '',
})

/** Lists what is unsettled among the leader and the followers that it reaches. */
function listReplicationProblems(connected: readonly ServerViewModel[], cluster: Cluster): Problem[] {
  const { frame, reference: leader, isSound } = cluster
  const isReplicating =
    listMissingEntries(connected, leader).length > 0 ||
    (leader.lastTerm === leader.currentTerm && leader.commitIndex < leader.lastIndex)
  if (isSound && !isReplicating)
    return [
      ...listExtraEntries(connected, leader).map((strays) => describeStrayEntries(strays, cluster)),
      ...describeEntriesOfEarlierTerm(cluster),
    ]
  const headline = describeLeadership(frame)
  const { findings, commands } = describeLogs(connected, cluster, frame.committed)
  // Who has which entry changes too fast to be read.
  if (isSound) return [{ headline, commands, remedy: t('It is still copying entries to its followers.') }]
  return findings.length === 0 ? [] : [{ headline, findings, remedy: '' }]
}

/** A follower deletes an entry only when it conflicts with one of the leader's (§5.3), and this leader has none there. */
function describeStrayEntries(strays: EntrySet, { frame, reference: { id } }: Cluster): Problem {
  const values = { ...nameEntrySet(strays, frame), leader: formatNodeName(id) }
  return {
    headline:
      values.count === 0
        ? t('{leader} leads, but old entries are still on {servers}.', values)
        : t(
            /* id: statusStray */ '{leader} leads, but {commands} {count, plural, one {is} other {are}} still on {servers}.',
            values,
          ),
    findings: [t('A follower deletes only entries that conflict.')],
    commands: listCommands(strays.entries),
    remedy: t(
      /* id: nextCommandReplaces */ 'The next command will replace {count, plural, one {it} other {them}}.',
      values,
    ),
  }
}

/** A leader commits an entry from an earlier term only along with one of its own (§5.4.2). */
function describeEntriesOfEarlierTerm({ frame, reference: leader }: Cluster): Problem[] {
  const uncommitted = listEntriesToName(leader, frame.committed, leader.lastIndex)
  const entries = uncommitted ?? listEntriesToName(leader, leader.commitIndex, leader.lastIndex)
  if (entries === null) return []
  const values = { ...nameEntrySet({ servers: [], entries }, frame), leader: formatNodeName(leader.id) }
  const findings = [t('It needs an entry from its own term first.')]
  if (uncommitted === null) {
    const headline = t(
      '{leader} leads, but does not know that {count, plural, =0 {its last entry is} one {{commands} is} other {{commands} are}} committed.',
      values,
    )
    return [{ headline, findings, remedy: t('It will find out with the next command.') }]
  }
  const headline = t(
    /* id: statusOldEntries */ '{leader} leads, but cannot commit {count, plural, =0 {its older entries} other {{commands}}} yet.',
    values,
  )
  const remedy = t(
    /* id: nextCommandCommits */ 'The next command will commit {count, plural, one {{commands}} other {them}} too.',
    values,
  )
  return [{ headline, findings, commands: listCommands(entries), remedy }]
}

function describeCutOffServers(servers: readonly ServerViewModel[], cluster: Cluster): Problem[] {
  const { frame, reference: leader } = cluster
  if (servers.length === 0) return []
  const values = { ...nameServers(servers), leader: formatNodeName(leader.id) }
  const hasRival = servers.some((server) => server.role === 'leader' && !canServerReachQuorum(frame, server))
  const logs = describeLogs(servers, cluster, leader.lastIndex)
  return [
    {
      headline: hasRival
        ? t(/* id: statusRivalIsCutOff */ '{servers} each act as leader, but only {leader} has a majority.', {
            ...values,
            ...nameServers(runningLeaders(frame.servers)),
          })
        : t(
            /* id: statusServersCutOff */ '{leader} leads, but {servers} {count, plural, one {is} other {are}} cut off from it.',
            values,
          ),
      findings: [...describeFutileElections(cluster), ...logs.findings],
      commands: logs.commands,
      remedy: frame.cuts.length === 0 ? '' : t('Heal the network so that {servers} can rejoin.', values),
      isCutOff: servers.some((server) => server.role !== 'follower' && !canServerReachQuorum(frame, server)),
    },
  ]
}

/** A server that is not running is a problem only if its log differs from the leader's. */
function describeStoppedServers(state: 'down' | 'paused', cluster: Cluster): Problem[] {
  const { members, reference: leader, isSound } = cluster
  const servers = members.filter(
    (server) => server.state === state && compareLogRecency(server, leader) !== 0,
  )
  if (servers.length === 0) return []
  const values = { ...nameServers(servers), leader: formatNodeName(leader.id), state }
  return [
    {
      headline: t(
        /* id: statusServersStopped */ '{leader} leads, and {servers} {count, plural, one {is} other {are}} {state, select, down {down} other {paused}}.',
        values,
      ),
      ...describeLogs(servers, cluster, leader.lastIndex),
      remedy: isSound ? suggestBringingBack(servers, state, cluster) : '',
    },
  ]
}

function suggestBringingBack(
  servers: readonly ServerViewModel[],
  state: 'down' | 'paused',
  { frame, reference: leader }: Cluster,
): string {
  const isCutOff = frame.cuts.some(([from, to]) => from === leader.id && servers.some(({ id }) => id === to))
  if (isCutOff && state === 'down') return suggestHealing(frame)
  const values = { ...nameServers(servers), state }
  return listMissingEntries(servers, leader).length > 0
    ? t(
        '{state, select, down {Restart} other {Resume}} {servers} to let {count, plural, one {it} other {them}} catch up.',
        values,
      )
    : t(
        'Send a command and {state, select, down {restart} other {resume}} {servers} to make the logs match.',
        values,
      )
}

/** Says how logs differ from the first `length` entries of the reference, which include all the committed ones. */
function describeLogs(
  servers: readonly ServerViewModel[],
  { frame, reference, isSound }: Cluster,
  length: number,
) {
  if (!isSound) {
    const differing = servers.filter((server) => compareLogRecency(server, reference) !== 0)
    const values = { ...nameServers(differing), server: formatNodeName(reference.id) }
    const finding = t('The log on {servers} differs from {server}’s.', values)
    return { findings: differing.length === 0 ? [] : [finding], commands: [] }
  }
  const uncommitted = listExtraEntries(servers, reference, length)
  return {
    findings: [
      ...uncommitted.map((set) => describeUncommitted(set, frame)),
      ...listMissingEntries(servers, reference, length).map((set) => describeMissing(set, frame)),
    ],
    commands: uncommitted.flatMap(({ entries }) => listCommands(entries)),
  }
}

const describeUncommitted = (set: EntrySet, frame: Frame): string =>
  set.entries.length === 0
    ? t('There are uncommitted entries on {servers}.', nameEntrySet(set, frame))
    : t(
        /* id: statusUncommitted */ '{commands} {count, plural, one {is} other {are}} on {servers}, but not committed.',
        nameEntrySet(set, frame),
      )

function describeMissing(set: EntrySet, frame: Frame): string {
  const values = { ...nameEntrySet(set, frame), count: set.servers.length }
  return set.entries.length === 0
    ? t('{servers} {count, plural, one {is} other {are}} missing entries.', values)
    : t(/* id: statusMissing */ '{servers} {count, plural, one {lacks} other {lack}} {commands}.', values)
}

/** A missing reply is told with the shortest problem that holds up its command, or else by itself. */
function addMissingReplies(problems: readonly Problem[], { frame, reference, isSound }: Cluster): Problem[] {
  const unanswered = listUnansweredCommands(frame.clients)
  const findProblem = (command: ClientCommand) =>
    least(
      problems.filter(({ commands = [] }) => commands.some((other) => dequal(other, command))),
      ({ findings = [] }) => findings.length,
    )
  const extended = problems.map((problem) =>
    addWaitingClient(
      problem,
      listCommands(unanswered).filter((command) => findProblem(command) === problem),
      frame,
    ),
  )
  const byFate = groups(
    unanswered.filter(({ command }) => findProblem(command) === undefined),
    (operation) => (isSound || !operation.once ? getCommandFate(operation, reference, frame) : 'unknown'),
  )
  return [...extended, ...byFate.map(([fate, operations]) => describeFate(fate, listCommands(operations)))]
}

function addWaitingClient(problem: Problem, commands: readonly ClientCommand[], frame: Frame): Problem {
  if (commands.length === 0) return problem
  const { findings = [], remedy } = problem
  const isRetryOffered = findCommandToRetry(frame) !== null && listRivalRecipients(frame).length === 0
  const sentence = !isRetryOffered
    ? describeNoReply(commands)
    : t(/* id: statusNoReply */ '{client} has no reply for {commands} and may retry.', nameCommands(commands))
  // In a single caption it comes last, so that it does not part the remedy from what that refers to.
  return findings.length < FINDINGS_PER_CAPTION
    ? { ...problem, remedy: joinSentences(remedy, sentence) }
    : { ...problem, findings: [...findings, sentence] }
}

const describeNoReply = (commands: readonly ClientCommand[]): string =>
  t('{client} has no reply for {commands}.', nameCommands(commands))

function describeFate(fate: CommandFate, commands: readonly ClientCommand[]): Problem {
  const values = nameCommands(commands)
  switch (fate) {
    case 'committed':
      return {
        headline: t(
          /* id: statusCommittedWithoutReply */ '{commands} {count, plural, one {is} other {are}} committed, but {client} has no reply.',
          values,
        ),
        remedy: t('A retry would get one, but would also commit a duplicate.'),
      }
    case 'lost':
      return {
        headline: t(
          /* id: statusLost */ '{commands} {count, plural, one {is} other {are}} lost, and {client} has no reply.',
          values,
        ),
        remedy: t('Raft protects only committed entries, so it is up to the client to retry.'),
      }
    case 'undelivered':
      return {
        headline: t(
          /* id: statusUndelivered */ '{commands} {count, plural, one {has} other {have}} not reached a leader, so {client} has no reply.',
          values,
        ),
        remedy: t('It is up to the client to retry.'),
      }
    case 'retrying':
      return {
        headline: describeNoReply(commands),
        remedy: t('It keeps retrying until a leader replies or it gives up.'),
      }
    case 'unknown':
      return {
        headline: describeNoReply(commands),
        remedy: t('It cannot tell what happened, so it can only wait or retry.'),
      }
  }
}

const nameServers = (servers: readonly ServerViewModel[]) => ({
  servers: formatNodeList(servers.map(({ id }) => id).sort((a, b) => a - b)),
  count: servers.length,
})

const nameCommands = (commands: readonly (ClientCommand | string)[]) => ({
  client: formatNodeName(MANUAL_CLIENT_ID),
  commands: formatCommandList(commands),
  count: commands.length,
})

/** After a retry, several entries hold the same command, so it does not identify one of them by itself. */
function nameEntrySet({ servers, entries }: EntrySet, frame: Frame) {
  const others = frame.servers
    .flatMap((server) => server.entries)
    .filter((other) => !entries.some(({ index, term }) => index === other.index && term === other.term))
  const names = entries.map(({ command, index, term }) =>
    others.some((other) => dequal(other.command, command))
      ? t(/* id: copyOfCommand */ '{command} (entry {index}, term {term})', {
          command: formatCommandInSentence(command),
          index,
          term,
        })
      : command,
  )
  return { servers: formatNodeList(servers), ...nameCommands(names) }
}

const listCommands = (holders: readonly { readonly command: ClientCommand }[]): ClientCommand[] =>
  holders.map(({ command }) => command)
