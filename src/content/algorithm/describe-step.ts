import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { ServerMessage } from '#core/raft/model/messages.ts'
import type { RuleEvaluation, RuleId } from '#core/raft/model/rules.ts'
import type { ServerStep } from '#core/simulation/notable-events.ts'
import { formatEntryRange } from '../narration/sentence.ts'

/** Returns a heading for the input that a server handled, such as `S7 handles AppendEntries from S1`. */
export function formatStepTitle({ server: id, input, evaluations }: ServerStep): string {
  const server = formatNodeName(id)
  switch (input.kind) {
    case 'Message':
      return formatMessageStepTitle(server, input.message)
    case 'Started':
      return t('{server} starts', { server })
    case 'Restarted':
      return t('{server} restarts', { server })
    case 'Tick':
    case 'ElectionTimeout':
      return evaluations.some(({ rule }) => rule === 'follower.timeout' || rule === 'candidate.timeout')
        ? t('{server}’s election timer expires', { server })
        : t('{server} handles a timer', { server })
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

function formatMessageStepTitle(server: string, { kind, from }: ServerMessage): string {
  const values = { server, sender: formatNodeName(from), rpc: kind.replace(/Reply$/, '') }
  if (kind === 'ClientRequest') return t('{server} handles a request from {sender}', values)
  return kind.endsWith('Reply')
    ? t('{server} handles {sender}’s {rpc} reply', values)
    : t('{server} handles {rpc} from {sender}', values)
}

/** Lists the arguments or results of the message that a server handled, such as `term 8`. Empty for other inputs. */
export function listStepArguments({ input }: ServerStep): readonly string[] {
  if (input.kind !== 'Message') return []
  const { message } = input
  const fields = <Message>(from: Message, ...keys: (keyof Message & string)[]) =>
    keys.map((key) => `${key} ${from[key]}`)
  switch (message.kind) {
    case 'AppendEntries': {
      const [first, last] = [message.entries[0], message.entries.at(-1)]
      return [
        ...fields(message, 'term', 'prevLogIndex', 'prevLogTerm'),
        first && last ? formatEntryRange(first.index, last.index) : t('no entries'),
        ...fields(message, 'leaderCommit'),
      ]
    }
    case 'AppendEntriesReply':
      return fields(message, 'term', 'success')
    case 'RequestVote':
    case 'PreVote':
      return fields(message, 'term', 'lastLogIndex', 'lastLogTerm')
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return fields(message, 'term', 'voteGranted')
    case 'InstallSnapshot':
      return fields(message, 'term', 'lastIncludedIndex', 'lastIncludedTerm', 'offset', 'done')
    case 'InstallSnapshotReply':
      return fields(message, 'term', 'received', 'done')
    case 'ReadIndexReply':
      return fields(message, 'term', 'readIndex')
    case 'ReadIndex':
    case 'TimeoutNow':
      return fields(message, 'term')
    case 'ClientRequest':
      return [formatCommandAsInLog(message.command)]
    default:
      return unreachable(message)
  }
}

/** An evaluation of a rule, and the step in which it happened. */
export interface DecidingRule {
  readonly step: ServerStep
  readonly evaluation: RuleEvaluation
}

/**
 * Picks the rule that best explains what the servers did: a broken one, or else the most significant that took
 * effect, or else the last one evaluated. Returns `null` if no rule was evaluated.
 * @param preferred A rule that wins if it took effect, such as the one whose breakpoint paused playback.
 */
export function findDecidingRule(
  steps: readonly ServerStep[],
  preferred: RuleId | null = null,
): DecidingRule | null {
  let best: DecidingRule | null = null
  let bestRank = -1
  for (const step of steps)
    for (const evaluation of step.evaluations) {
      const rank = rankOf(evaluation, preferred)
      if (rank <= bestRank && bestRank !== -1) continue
      best = { step, evaluation }
      bestRank = rank
    }
  return best
}

const DEFAULT_RANK = 2
/** How significant it is when a rule takes effect. The order follows that of captions, so that the two agree. */
const RANKS: Partial<Record<RuleId, number>> = {
  'follower.resetTimer': 0,
  'leader.send': 0,
  'pipeline.mode': 0,
  'leader.heartbeat': 1,
  'server.apply': 1,
  'server.persist': 1,
  'candidate.start': 3,
  'preVote.start': 3,
  'leader.commit': 3,
  'leader.ownTerm': 3,
  'installSnapshot.load': 3,
  'membership.adopt': 3,
  'preVote.majority': 4,
  'membership.stepDown': 4,
  'membership.force': 4,
  'appendEntries.truncate': 5,
  'candidate.majority': 5,
}

function rankOf(evaluation: RuleEvaluation, preferred: RuleId | null): number {
  if (evaluation.outcome === 'none') return -1
  if (evaluation.rule === preferred) return 7
  if (evaluation.outcome === 'broken') return 6
  // A new term is routine for a follower, but it deposes a leader or candidate.
  if (evaluation.rule === 'server.higherTerm')
    return evaluation.values.role === 'leader' || evaluation.values.role === 'candidate' ? 4 : 1
  return RANKS[evaluation.rule] ?? DEFAULT_RANK
}
