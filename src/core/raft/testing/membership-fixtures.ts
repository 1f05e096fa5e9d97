import { logIndex, serverId, term } from '../../base/ids.ts'
import type { Configuration } from '../model/configuration.ts'
import type { LogEntry } from '../model/log.ts'
import type { AppendEntries } from '../model/messages.ts'
import { currentConfiguration } from '../model/server.ts'
import {
  buildAppendEntries,
  buildAppendEntriesReply,
  buildClientRequest,
  createLeaderBench,
  entriesFromTerms,
  type ServerTestBench,
  type TestServerOptions,
} from './server-test-bench.ts'

/** Builds a client request that adds and removes the given servers. */
export const buildChangeMembersRequest = (
  add: readonly number[],
  remove: readonly number[] = [],
  serial = 9,
) =>
  buildClientRequest(serial, { kind: 'ChangeMembers', add: add.map(serverId), remove: remove.map(serverId) })

/** Builds a configuration from plain server numbers. Pass `next` for joint consensus. */
export const buildClusterConfiguration = (
  voters: readonly number[],
  next: readonly number[] | null = null,
): Configuration => ({
  voters: voters.map(serverId),
  next: next?.map(serverId) ?? null,
})

/** Builds a configuration entry at `index` in term `entryTerm`. */
export const buildConfigurationEntry = (
  index: number,
  entryTerm: number,
  configured: Configuration,
): LogEntry => ({
  index: logIndex(index),
  term: term(entryTerm),
  command: { kind: 'Configuration', configuration: configured },
  request: null,
})

type Append = Parameters<typeof buildAppendEntries>[0]

/** Builds an AppendEntries request that ends with a configuration entry. */
export function buildConfigurationAppendEntries(
  configured: Configuration,
  options: Append & { log: string },
): AppendEntries {
  const { log, prev = 0, term: entryTerm = 2 } = options
  const request = buildAppendEntries({ ...options, term: entryTerm })
  const before = entriesFromTerms(log.slice(prev), prev + 1)
  return { ...request, entries: [...before, buildConfigurationEntry(log.length + 1, entryTerm, configured)] }
}

/** Makes a follower acknowledge the leader's entries up to an index, by default the whole log. */
export function acknowledgeEntries(
  bench: ServerTestBench,
  from: number,
  index = bench.server.log.length,
): ServerTestBench {
  const { id, currentTerm, lastRpcId: rpcId } = bench.server
  const request = buildAppendEntries({ from: id, to: from, term: currentTerm, rpcId })
  return bench.receive(buildAppendEntriesReply({ ...request, prevLogIndex: logIndex(index) }))
}

/** Returns the current configuration of the server under test. */
export const getBenchClusterConfiguration = ({ server }: ServerTestBench): Configuration =>
  currentConfiguration(server)

/** Creates a leader of term 4 whose no-op is committed, so that it accepts membership changes. */
export function createEstablishedLeaderBench(start: TestServerOptions = {}): ServerTestBench {
  const bench = createLeaderBench({
    term: 4,
    ...start,
    settings: { noOp: true, catchUp: false, ...start.settings },
  })
  for (const { id } of bench.server.peers) acknowledgeEntries(bench, id)
  return bench.clearEffects()
}
