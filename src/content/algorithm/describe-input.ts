import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { ServerMessage } from '#core/raft/model/messages.ts'
import type { HandledInput } from '#core/simulation/history/notable-events.ts'
import { formatEntryRange } from '../narration/sentence.ts'

/**
 * Returns the Algorithm panel's heading for the input that a server handled, such as `S7 handles AppendEntries from
 * S1`.
 */
export function formatInputTitle({ server: id, input, evaluations }: HandledInput): string {
  const server = formatNodeName(id)
  switch (input.kind) {
    case 'Message':
      return formatMessageInputTitle(server, input.message)
    case 'Started':
      return t('{server} starts', { server })
    case 'Restarted':
      return t('{server} restarts', { server })
    case 'Tick':
    case 'ElectionTimeout': {
      // A tick can stand for any of the server's timers, so look at the rules that it triggered.
      const isElectionTimer = evaluations.some(
        ({ rule }) => rule === 'follower.timeout' || rule === 'candidate.timeout',
      )
      return isElectionTimer
        ? t('{server}’s election timer expires', { server })
        : t('{server} handles a timer', { server })
    }
    case 'Written':
      return t('{server} finishes a disk write', { server })
    case 'Heartbeat':
      return t('{server} is told to send heartbeats', { server })
    case 'Retry':
      return t('{server} is told to retry its request to {peer}', {
        server,
        peer: formatNodeName(input.peer),
      })
    case 'Transfer':
      return t('{server} is told to transfer leadership to {target}', {
        server,
        target: formatNodeName(input.to),
      })
    case 'ForceConfiguration':
      return t('{server} is forced into a new configuration', { server })
    case 'SettingsChanged':
      return t('{server} adopts new settings', { server })
    default:
      return unreachable(input)
  }
}

function formatMessageInputTitle(server: string, { kind, from }: ServerMessage): string {
  const values = { server, sender: formatNodeName(from), rpc: kind.replace(/Reply$/, '') }
  if (kind === 'ClientRequest') return t('{server} handles a request from {sender}', values)
  return kind.endsWith('Reply')
    ? t('{server} handles {sender}’s {rpc} reply', values)
    : t('{server} handles {rpc} from {sender}', values)
}

/** Lists the arguments or results of the message that a server handled, such as `term 8`. Empty for other inputs. */
export function listInputArguments({ input }: HandledInput): readonly string[] {
  if (input.kind !== 'Message') return []
  const { message } = input
  switch (message.kind) {
    case 'AppendEntries': {
      const first = message.entries[0]
      const last = message.entries.at(-1)
      return [
        ...formatFields(message, 'term', 'prevLogIndex', 'prevLogTerm'),
        first && last ? formatEntryRange(first.index, last.index) : t('no entries'),
        ...formatFields(message, 'leaderCommit'),
      ]
    }
    case 'AppendEntriesReply':
      return formatFields(message, 'term', 'success')
    case 'RequestVote':
    case 'PreVote':
      return formatFields(message, 'term', 'lastLogIndex', 'lastLogTerm')
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return formatFields(message, 'term', 'voteGranted')
    case 'InstallSnapshot':
      return formatFields(message, 'term', 'lastIncludedIndex', 'lastIncludedTerm', 'offset', 'done')
    case 'InstallSnapshotReply':
      return formatFields(message, 'term', 'received', 'done')
    case 'ReadIndexReply':
      return formatFields(message, 'term', 'readIndex')
    case 'ReadIndex':
    case 'TimeoutNow':
      return formatFields(message, 'term')
    case 'ClientRequest':
      return [formatCommandAsInLog(message.command)]
    default:
      return unreachable(message)
  }
}

/** Formats each of the given fields as its name and value, such as `term 8`. */
const formatFields = <Message>(message: Message, ...keys: (keyof Message & string)[]): string[] =>
  keys.map((key) => `${key} ${message[key]}`)
