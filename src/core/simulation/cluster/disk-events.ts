// What can happen to a simulated server's disk apart from ordinary writes: a stall, during which no write finishes, and
// a flush of the page cache.

import { type Micros, NEVER } from '../../base/ids.ts'
import { copyLog, lastIndex } from '../../raft/model/log.ts'
import type { SimulationEventContext } from './event-context.ts'
import { type Host, scheduleNextHostEvent } from './host.ts'

/** Keeps a host's disk from finishing any write for `duration` µs. A duration of 0 ends a stall at once. */
export function stallHostDisk(world: SimulationEventContext, host: Host, duration: Micros): void {
  const { writing, id: server } = host
  if (duration > 0) {
    writing.stall = { until: (world.now + duration) as Micros, cause: world.event }
    writing.doneAt = NEVER
    scheduleNextHostEvent(host, world.now)
    world.fact({ kind: 'DiskStalled', server, duration })
  } else if (writing.stall !== null) endDiskStall(world, host)
  else world.fact({ kind: 'NothingToDo', why: { kind: 'DiskNotStalled', server } })
}

/** Ends a stall. A write that was in progress starts over. */
export function endDiskStall(world: SimulationEventContext, host: Host): void {
  const { writing } = host
  writing.stall = null
  if (writing.currentWrite !== null)
    writing.doneAt = (world.now + (writing.latency ?? world.settings.diskLatency)) as Micros
  scheduleNextHostEvent(host, world.now)
  world.fact({ kind: 'DiskRecovered', server: host.id })
}

/**
 * Writes the log in the page cache to disk. The cache is used only with the unsafe `replyBeforeFsync` setting. The
 * server is not notified, because it already treats those entries as durable.
 */
export function flushPageCache(world: SimulationEventContext, host: Host): void {
  const { writing, disk } = host
  host.disk = { ...disk, log: copyLog(writing.cache?.log ?? disk.log) }
  writing.cache = null
  scheduleNextHostEvent(host, world.now)
  world.fact({ kind: 'CacheFlushed', server: host.id, upTo: lastIndex(host.disk.log) })
}
