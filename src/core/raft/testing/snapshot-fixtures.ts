import { serverId, term } from '../../base/ids.ts'
import type { ConfigurationWithLogIndex } from '../model/configuration.ts'
import type { AppendEntries, InstallSnapshot, InstallSnapshotReply, Message } from '../model/messages.ts'
import {
  buildAppendEntriesReply,
  createLeaderBench,
  type ServerTestBench,
  snapshotFromTerms,
  type TestServerOptions,
} from './server-test-bench.ts'

interface InstallSnapshotOptions {
  readonly from?: number
  readonly to?: number
  readonly term?: number
  readonly log: string
  readonly offset?: number
  readonly bytes?: number
  readonly configuration?: ConfigurationWithLogIndex
  readonly rpcId?: number
}

/** Builds an InstallSnapshot for a 100-byte snapshot of `log`, by default in a single chunk. */
export function buildInstallSnapshot(options: InstallSnapshotOptions): InstallSnapshot {
  const {
    from = 2,
    to = 1,
    term: messageTerm = 7,
    log,
    offset = 0,
    bytes = 100 - offset,
    rpcId = 1,
  } = options
  const snapshot = snapshotFromTerms(log, options.configuration)
  const { lastIncludedIndex, lastIncludedTerm } = snapshot
  return {
    kind: 'InstallSnapshot',
    from: serverId(from),
    to: serverId(to),
    leader: serverId(from),
    term: term(messageTerm),
    leaderId: serverId(from),
    lastIncludedIndex,
    lastIncludedTerm,
    offset,
    bytes,
    done: offset + bytes === snapshot.bytes,
    snapshot,
    rpcId,
  }
}

/** Builds the reply to an InstallSnapshot request. By default it acknowledges the whole chunk. */
export function buildInstallSnapshotReply(
  request: InstallSnapshot,
  received = request.offset + request.bytes,
): InstallSnapshotReply {
  const {
    from: to,
    to: from,
    leaderId: leader,
    term: messageTerm,
    lastIncludedIndex,
    rpcId,
    snapshot,
  } = request
  const done = received === snapshot.bytes
  const kind = 'InstallSnapshotReply'
  return {
    kind,
    from,
    to,
    leader,
    term: messageTerm,
    lastIncludedIndex,
    received,
    done,
    rpcId,
    requestTerm: messageTerm,
  }
}

/** Returns the last message of the given kind sent to S2. Throws if there is none. */
export function lastMessageSentToServer2<Kind extends Message['kind']>(
  bench: ServerTestBench,
  kind: Kind,
): Message & { kind: Kind } {
  const found = bench.sent(kind).findLast(({ to }) => to === serverId(2))
  if (found === undefined) throw new Error(`no ${kind} was sent to S2`)
  return found
}

/** Makes server S2 refuse an AppendEntries because its log is empty. A leader that has a snapshot then sends it. */
export function deliverEmptyLogRefusal(
  bench: ServerTestBench,
  request: AppendEntries = lastMessageSentToServer2(bench, 'AppendEntries'),
): ServerTestBench {
  return bench.receive(
    buildAppendEntriesReply(request, { conflict: { conflictTerm: null, conflictIndex: 1 } }),
  )
}

/** Creates a leader of term 7 that has just sent its first snapshot chunk to S2. */
export function createSnapshotSenderBench(start: TestServerOptions = {}): ServerTestBench {
  const bench = createLeaderBench({ term: 7, log: '11223', base: 3, ...start }).handle({ kind: 'Heartbeat' })
  return deliverEmptyLogRefusal(bench)
}
