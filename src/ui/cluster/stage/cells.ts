import type { Message } from '../../../core/raft/messages.ts'
import { TERM_COLORS } from '../../components/term-colors.ts'

/** The most entries that a capsule shows as cells; then a plus says that there are more. */
export const MOST_CELLS = 6
/** The layers of a snapshot's block. */
export const LAYERS = 4
/** As many terms as are told apart, some to each colour, and 0 for none. */
export const DIGITS = 15 * TERM_COLORS.length + 1

/**
 * What the mark of a message tells beside its kind, as one number. For entries: a digit each, the first one last, for
 * its term; a digit more than there is room for says that there are more.
 */
export function cellsOf(message: Message): number {
  if (message.kind === 'InstallSnapshot') return fillOf(message)
  if (message.kind !== 'AppendEntries') return candidateOf(message) ?? 0
  let cells = 0
  for (let i = Math.min(MOST_CELLS, message.entries.length - 1); i >= 0; i--)
    cells = cells * DIGITS + digitOf(message.entries[i]?.term ?? 1)
  return cells
}

const digitOf = (term: number): number => 1 + ((term - 1) % (DIGITS - 1))

/** How many layers of the block are there when this chunk is, and the snapshot's last term. */
const fillOf = ({
  offset,
  bytes,
  snapshot,
  lastIncludedTerm,
}: Message & { kind: 'InstallSnapshot' }): number =>
  DIGITS * Math.floor((LAYERS * (offset + bytes)) / Math.max(1, snapshot.bytes)) + digitOf(lastIncludedTerm)

/** The candidate that asks for the vote, or gets it. A refusal has none. */
export function candidateOf(message: Message): number | null {
  if (message.kind === 'RequestVote' || message.kind === 'PreVote') return message.candidateId
  const isReply = message.kind === 'RequestVoteReply' || message.kind === 'PreVoteReply'
  return isReply && message.voteGranted ? message.to : null
}
