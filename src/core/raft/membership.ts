import { type LogIndex, logIndex, NEVER } from '../base/ids.ts'
import type { RequestId } from './commands.ts'
import { type Configuration, configurationOf, isVoter } from './configuration.ts'
import type { Context } from './effects.ts'
import { setElectionTimer } from './election-timer.ts'
import { appendOwnEntry } from './leadership.ts'
import { configuration, matchPeers, queueSend, type Server } from './server.ts'
import { becomeFollower } from './terms.ts'

/** §6: a leader uses a configuration as soon as it is in its log, even to commit that entry. */
export function appendConfiguration(
  server: Server,
  members: Configuration,
  request: RequestId | null,
  context: Context,
): void {
  const was = configuration(server)
  const { index } = appendOwnEntry(
    server,
    { kind: 'Configuration', configuration: members },
    request,
    context,
  )
  use(server, index, members, context)
  const about = { server: server.id, rule: '§6', index, was, configuration: members } as const
  context.out.fact({ kind: 'ConfigurationAppended', ...about })
  queueSend(server.peers, 'NewCommand')
}

/** §6: so does a follower. */
export function adoptConfiguration(
  server: Server,
  index: LogIndex,
  members: Configuration,
  context: Context,
): void {
  const was = configuration(server)
  use(server, index, members, context)
  const about = { server: server.id, rule: '§6', index, was, configuration: members } as const
  context.out.fact({ kind: 'ConfigurationAdopted', ...about })
  if (server.electionDue === NEVER) setElectionTimer(server, context)
}

function use(server: Server, index: LogIndex, members: Configuration, { now }: Context): void {
  server.configurations = [...server.configurations, { index, configuration: members }]
  matchPeers(server, now, logIndex(index - 1))
}

/** §6: when the entries from `from` on are erased, the configuration before them applies again. */
export function rollBackConfigurations(server: Server, from: LogIndex, context: Context): void {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || latest.index < from) return
  server.configurations = server.configurations.filter(({ index }) => index < from)
  matchPeers(server, context.now)
  const { index, configuration: was } = latest
  const about = { server: server.id, rule: '§6', index, was, configuration: configuration(server) } as const
  context.out.fact({ kind: 'ConfigurationRolledBack', ...about })
}

/**
 * §6: once C-old,new is committed, the leader appends C-new. Once C-new is, a leader that is not in it steps down.
 */
export function finishConfiguration(server: Server, context: Context): void {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || latest.index > server.commitIndex) return
  const { next } = latest.configuration
  if (next !== null) {
    appendConfiguration(server, configurationOf(next), requestOf(server, latest.index), context)
  } else if (!isVoter(latest.configuration, server.id)) {
    becomeFollower(server, context)
    server.leaderId = null
    const { id, currentTerm: term } = server
    context.out.fact({ kind: 'SteppedDown', server: id, rule: '§6', term, why: { kind: 'Removed' } })
  }
}

/** The client request that brought an entry, if the log still has it. */
function requestOf({ log }: Server, index: LogIndex): RequestId | null {
  return index > log.base ? (log.buffer[index - 1 - log.base]?.request ?? null) : null
}
