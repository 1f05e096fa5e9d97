// Extension: batching, by which a leader collects commands to replicate them together (Thesis §10.2.2).

import { type Micros, NEVER } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import { lastIndex } from '../model/log.ts'
import { queueAppendEntries, type Server } from '../model/server.ts'

/**
 * Adds the entry that the leader has just appended to a batch. A batch covers all entries from `firstBatchIndex` on, so
 * an open one needs no update. If none is open, this starts one, to be sent after `batchDelay`.
 */
export function joinBatch(server: Server, { now, settings, out, rules }: RaftContext): void {
  if (server.batchDue !== NEVER) return
  server.batchDue = (now + settings.batchDelay) as Micros
  server.firstBatchIndex = lastIndex(server.log)
  rules?.report('batch.collect', true, { first: server.firstBatchIndex, delay: settings.batchDelay })
  out.fact({ kind: 'BatchStarted', server: server.id, rule: 'Thesis §10.2.2', due: server.batchDue })
}

/** Closes the leader's current batch of commands and queues it for all followers (Thesis §10.2.2). */
export function flushCommandBatch(server: Server, { out, rules }: RaftContext): void {
  server.batchDue = NEVER
  const { id, log, firstBatchIndex: first } = server
  rules?.report('batch.send', true, { first, last: lastIndex(log) })
  out.fact({ kind: 'BatchSent', server: id, rule: 'Thesis §10.2.2', first, last: lastIndex(log) })
  queueAppendEntries(server.peers, 'NewCommand')
}
