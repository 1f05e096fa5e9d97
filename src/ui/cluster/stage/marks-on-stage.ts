import { unreachable } from '../../../core/base/assert.ts'
import type { Message } from '../../../core/raft/messages.ts'
import { createSafeStore } from '../../../engine/client/run/create-state.ts'
import { getThrottledRunStores } from '../../../engine/client/run/paced.ts'
import { memoizePerRun } from '../../../engine/client/run/run.ts'

/** How long an item stays in the legend after its last message is gone, to prevent flicker. */
const LINGER_MS = 2500

/** Tracks the comma-separated legend names of the messages that are, or recently were, on the stage. */
export const getVisibleItemsStore = memoizePerRun((run) => {
  const { throttled } = getThrottledRunStores(run)
  const store = createSafeStore({ names: '' })
  const seen = new Map<string, number>()
  const update = (): void => {
    const { frame, playing } = throttled.getState()
    const now = performance.now()
    if (!playing) seen.clear()
    for (const { message } of frame?.flights ?? []) seen.set(legendNameOf(message), now)
    for (const [name, at] of seen) if (now - at > LINGER_MS) seen.delete(name)
    const names = [...seen.keys()].sort().join()
    if (names !== store.getState().names) store.setState({ names })
  }
  update()
  throttled.subscribe(update)
  return store
})

function legendNameOf(message: Message): string {
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
    case 'InstallSnapshot':
    case 'TimeoutNow':
      return message.kind
    case 'RequestVoteReply':
      return message.voteGranted ? 'Votes' : 'Refused'
    case 'PreVoteReply':
      return message.voteGranted ? 'Would grant' : 'Refused'
    case 'AppendEntries':
      return message.entries.length === 0 ? 'Heartbeat' : 'AppendEntries'
    case 'AppendEntriesReply':
      return message.success ? 'Accepted' : 'Refused'
    case 'InstallSnapshotReply':
      return 'Accepted'
    case 'ClientRequest':
      return 'Client'
    case 'ClientReply':
      return message.result === null ? 'Refused' : 'Accepted'
    default:
      return unreachable(message)
  }
}
