// Extension: configuration entries in the log (§6). A server uses the latest configuration in its log, committed or
// not. So it switches when it appends such an entry, and switches back if the entry is deleted.

import { type LogIndex, logIndex, NEVER, type ServerId, type Term } from '../../base/ids.ts'
import { resetElectionTimer } from '../election/election-timer.ts'
import { appendLeaderEntry } from '../election/leadership.ts'
import { convertToFollower } from '../election/terms.ts'
import type { RequestId } from '../model/commands.ts'
import { type Configuration, createConfiguration, isVoter } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import type { LogEntry } from '../model/log.ts'
import {
  currentConfiguration,
  queueAppendEntries,
  type Server,
  syncPeersWithConfiguration,
} from '../model/server.ts'

/** Appends a configuration entry on the leader. It takes effect immediately, before it is committed (§6). */
export function appendConfiguration(
  server: Server,
  members: Configuration,
  request: RequestId | null,
  context: RaftContext,
): void {
  const oldConfiguration = currentConfiguration(server)
  const { index } = appendLeaderEntry(
    server,
    { kind: 'Configuration', configuration: members },
    request,
    context,
  )
  activateConfiguration(server, index, members, context)
  const details = { server: server.id, rule: '§6', index, oldConfiguration, configuration: members } as const
  context.out.fact({ kind: 'ConfigurationAppended', ...details })
  queueAppendEntries(server.peers, 'NewCommand')
}

/**
 * Makes `voters` the whole configuration without the old quorum's consent. This is an operator's last resort
 * and not part of Raft: committed entries that this server lacks are lost.
 *
 * The new entry gets `term`, which must be higher than that of every surviving server. This makes the server's log
 * the most up-to-date among them, so they elect it and copy its log as usual.
 */
export function forceConfiguration(
  server: Server,
  voters: readonly ServerId[],
  term: Term,
  context: RaftContext,
): void {
  context.rules?.report('membership.force', true, { voters, currentTerm: server.currentTerm, to: term })
  server.currentTerm = term
  server.votedFor = null
  server.leaderId = null
  convertToFollower(server, context)
  const configuration = createConfiguration(voters)
  const { index } = appendLeaderEntry(server, { kind: 'Configuration', configuration }, null, context)
  activateConfiguration(server, index, configuration, context)
  resetElectionTimer(server, context)
}

/** Switches a follower to each configuration among the entries that it has just stored, committed or not (§6). */
export function adoptConfigurationsIn(
  server: Server,
  entries: readonly LogEntry[],
  context: RaftContext,
): void {
  for (const { index, command } of entries)
    if (command.kind === 'Configuration') adoptConfiguration(server, index, command.configuration, context)
}

function adoptConfiguration(
  server: Server,
  index: LogIndex,
  members: Configuration,
  context: RaftContext,
): void {
  const oldConfiguration = currentConfiguration(server)
  activateConfiguration(server, index, members, context)
  const details = { server: server.id, rule: '§6', index, oldConfiguration, configuration: members } as const
  context.out.fact({ kind: 'ConfigurationAdopted', ...details })
  // The timer is off while a server may not start elections. The new configuration may allow it to.
  if (server.electionDue === NEVER) resetElectionTimer(server, context)
}

function activateConfiguration(
  server: Server,
  index: LogIndex,
  members: Configuration,
  { now, rules }: RaftContext,
): void {
  server.configurations = [...server.configurations, { index, configuration: members }]
  // Replication to a new peer starts with the configuration entry itself.
  syncPeersWithConfiguration(server, now, logIndex(index - 1))
  rules?.report('membership.adopt', true, { index, configuration: members })
}

/** Restores the previous configuration after the log was truncated at index `from` (§6). */
export function rollBackConfigurations(server: Server, from: LogIndex, context: RaftContext): void {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || latest.index < from) return
  server.configurations = server.configurations.filter(({ index }) => index < from)
  syncPeersWithConfiguration(server, context.now)
  const restored = server.configurations.at(-1)
  if (restored !== undefined) context.rules?.report('membership.adopt', true, restored)
  const { index, configuration: oldConfiguration } = latest
  const details = {
    server: server.id,
    rule: '§6',
    index,
    oldConfiguration,
    configuration: currentConfiguration(server),
  } as const
  context.out.fact({ kind: 'ConfigurationRolledBack', ...details })
}

/**
 * Continues a change once its configuration is committed (§6). After a joint configuration, the leader appends
 * the final one. After the final one, it steps down if it is no longer a voter.
 */
export function finishConfigurationChange(server: Server, context: RaftContext): void {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || latest.index > server.commitIndex) return
  const { next, learners } = latest.configuration
  const { commitIndex } = server
  if (next !== null) {
    context.rules?.report('membership.leaveJoint', true, { index: latest.index, commitIndex })
    appendConfiguration(server, createConfiguration(next, learners), requestOf(server, latest.index), context)
  } else if (!isVoter(latest.configuration, server.id)) {
    context.rules?.report('membership.stepDown', true, { index: latest.index, commitIndex })
    convertToFollower(server, context)
    const { id, currentTerm: term } = server
    context.out.fact({ kind: 'SteppedDown', server: id, rule: '§6', term, why: { kind: 'Removed' } })
  }
}

/** Returns the client request that created an entry, or `null` if there was none or the entry is compacted. */
function requestOf({ log }: Server, index: LogIndex): RequestId | null {
  return index > log.lastCompactedIndex
    ? (log.buffer[index - 1 - log.lastCompactedIndex]?.request ?? null)
    : null
}
