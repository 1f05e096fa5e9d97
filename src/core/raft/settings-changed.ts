import { NEVER } from '../base/ids.ts'
import type { RaftContext } from './effects.ts'
import { stopPipelining } from './pipeline.ts'
import { invalidateLease } from './reads.ts'
import type { Server } from './server.ts'
import type { RaftSettings } from './settings.ts'

/**
 * Adjusts the lease, the open batch and the pipelines after a settings change. `was` holds the previous
 * settings.
 */
export function onSettingsChanged(server: Server, was: RaftSettings, context: RaftContext): void {
  const { reads, electionTimeoutMin, pipeline, batchDelay } = context.settings
  if (reads === 'lease' && (was.reads !== reads || was.electionTimeoutMin !== electionTimeoutMin))
    invalidateLease(server, context)
  // Without batching, the commands collected so far go out now.
  if (batchDelay === 0 && server.batchDue !== NEVER) server.batchDue = context.now
  if (pipeline === 0 && was.pipeline !== 0)
    for (const peer of server.peers) stopPipelining(server, peer, context)
}
