import type { Message } from '../../../core/raft/messages.ts'
import { TERM_COLORS } from '../../components/term-colors.ts'

/** The most entries that a capsule shows as cells; then a plus says that there are more. */
export const MAX_GLYPH_ENTRIES = 6
/** The layers of a snapshot's block. */
export const SNAPSHOT_GLYPH_LAYERS = 4
/** As many terms as are told apart, some to each colour, and 0 for none. */
export const GLYPH_DATA_RADIX = 15 * TERM_COLORS.length + 1

/**
 * What the mark of a message tells beside its kind, as one number. For entries: a digit each, the first one last, for
 * its term; a digit more than there is room for says that there are more.
 */
export function encodeGlyphData(message: Message): number {
  if (message.kind === 'InstallSnapshot') return encodeSnapshotProgress(message)
  if (message.kind !== 'AppendEntries') return candidateOfVoteMessage(message) ?? 0
  let data = 0
  for (let i = Math.min(MAX_GLYPH_ENTRIES, message.entries.length - 1); i >= 0; i--)
    data = data * GLYPH_DATA_RADIX + termDigit(message.entries[i]?.term ?? 1)
  return data
}

const termDigit = (term: number): number => 1 + ((term - 1) % (GLYPH_DATA_RADIX - 1))

/** How many layers of the block are there when this chunk is, and the snapshot's last term. */
const encodeSnapshotProgress = ({
  offset,
  bytes,
  snapshot,
  lastIncludedTerm,
}: Message & { kind: 'InstallSnapshot' }): number =>
  GLYPH_DATA_RADIX * Math.floor((SNAPSHOT_GLYPH_LAYERS * (offset + bytes)) / Math.max(1, snapshot.bytes)) +
  termDigit(lastIncludedTerm)

/** The candidate that asks for the vote, or gets it. A refusal has none. */
export function candidateOfVoteMessage(message: Message): number | null {
  if (message.kind === 'RequestVote' || message.kind === 'PreVote') return message.candidateId
  const isReply = message.kind === 'RequestVoteReply' || message.kind === 'PreVoteReply'
  return isReply && message.voteGranted ? message.to : null
}
