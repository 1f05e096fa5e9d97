import type { Frame, WorkerRequestParams } from '../../protocol/protocol.ts'
import { trackWork } from '../pending-work.ts'
import type { RunRecordsCache } from '../playback/record-cache.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'

/** A frame to fetch, and what to do with it. */
export interface FrameOrder extends Omit<WorkerRequestParams['frame'], 'lastDelta'> {
  /** Whether it is part of playback, which never finishes. Browser tests wait for all other frames. */
  readonly isPlayback: boolean
  /** Called with the frame, once its records are in the cache. */
  onFrame(frame: Frame): void
}

interface FrameFetcherOptions {
  readonly records: RunRecordsCache
  /** Returns the frame that is wanted now, if any. */
  getOrder(): FrameOrder | null
  /** Called if the worker fails or is stopped. `Run` reports that to the user. */
  onFailure(): void
}

/** Fetches a player's frames from the worker, one at a time, for as long as any is wanted. */
export class FrameFetcher {
  client: SimulationWorkerClient | null = null
  /** The client that a fetch is in flight to, or is waiting its turn at. */
  private busyClient: SimulationWorkerClient | null = null
  private readonly options: FrameFetcherOptions

  constructor(options: FrameFetcherOptions) {
    this.options = options
  }

  /** Starts to fetch the wanted frame, unless a fetch is under way. */
  fetchIfNeeded(): void {
    const { client } = this
    const order = client === null || client === this.busyClient ? null : this.options.getOrder()
    if (client === null || order === null) return
    this.busyClient = client
    const fetched = client.withFrameLock(() => this.fetch(client))
    if (!order.isPlayback) void trackWork(fetched)
  }

  private async fetch(client: SimulationWorkerClient): Promise<void> {
    if (this.client !== client) return
    const { records, getOrder, onFailure } = this.options
    // Another frame may be wanted by now, after the wait for the lock.
    const order = getOrder()
    if (order === null) {
      this.busyClient = null
      return
    }
    const { isPlayback: _, onFrame, ...params } = order
    const onResponse = (frame: Frame) => {
      if (this.client !== client) return
      // This form of the check also rejects `NaN` and a missing time.
      if (!(frame.time >= 0)) throw new Error('it has no time')
      // Records are sent only once, so apply them even if the frame is obsolete.
      records.applyDelta(frame.recordDelta)
      onFrame(frame)
      this.busyClient = null
      this.fetchIfNeeded()
    }
    await client
      .request({ kind: 'frame', ...params, lastDelta: records.lastDeltaNumber() })
      .then(onResponse, onFailure)
      // A malformed frame would silently stall playback, so treat it as a worker failure.
      .catch((error) => client.fail(`a moment cannot be shown (${error})`))
  }
}
