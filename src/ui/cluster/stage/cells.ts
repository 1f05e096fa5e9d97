import type { Message } from '../../../core/raft/messages.ts'
import { TERM_COLOR_TOKENS } from '../../components/term-colors.ts'

/** Maximum number of entries drawn in an AppendEntries glyph. A plus sign indicates more. */
export const MAX_GLYPH_ENTRIES = 6
/** Number of progress bars in an InstallSnapshot glyph. */
export const SNAPSHOT_GLYPH_LAYERS = 4
/**
 * The base in which `encodeGlyphData` packs terms. Terms wrap at a multiple of the palette size; digit 0
 * means none.
 */
export const GLYPH_DATA_RADIX = 15 * TERM_COLOR_TOKENS.length + 1

/**
 * Packs the variable part of a message's glyph into one number, in base `GLYPH_DATA_RADIX`:
 * - AppendEntries: one digit per entry's term, first entry lowest, up to `MAX_GLYPH_ENTRIES` + 1 digits.
 * - InstallSnapshot: the number of filled layers (high digit) and the last included term (low digit).
 * - Vote requests and granted votes: the candidate's ID.
 * - Anything else: 0.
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

const encodeSnapshotProgress = ({
  offset,
  bytes,
  snapshot,
  lastIncludedTerm,
}: Message & { kind: 'InstallSnapshot' }): number =>
  GLYPH_DATA_RADIX * Math.floor((SNAPSHOT_GLYPH_LAYERS * (offset + bytes)) / Math.max(1, snapshot.bytes)) +
  termDigit(lastIncludedTerm)

/**
 * Returns the candidate's ID for a vote or pre-vote that is requested or granted, and `null` for any other
 * message.
 */
export function candidateOfVoteMessage(message: Message): number | null {
  if (message.kind === 'RequestVote' || message.kind === 'PreVote') return message.candidateId
  const isReply = message.kind === 'RequestVoteReply' || message.kind === 'PreVoteReply'
  return isReply && message.voteGranted ? message.to : null
}
