import type { Micros, ServerId, Term } from '#core/base/ids.ts'
import type { ClientCommand } from '#core/raft/model/commands.ts'

/** An event of a run: its index, and its simulated time in µs. */
export interface EpisodeBoundary {
  readonly event: number
  readonly at: Micros
}

/**
 * A span of a run's beats with one theme, such as an election, a command or a log repair, from its first event through
 * its last. The seek bar marks episodes and replays them. They can overlap.
 */
export type Episode = {
  readonly start: EpisodeBoundary
  readonly end: EpisodeBoundary
  /** Whether it reached its outcome. If not, it was cut short or is still going on, and `end` is its latest event. */
  readonly isComplete: boolean
} & (
  | {
      /** From the winner's timeout to its victory (§5.2), or a series of terms that nobody has won. */
      readonly kind: 'election'
      readonly winner: ServerId | null
      /** The term that was won, or else the latest that was contested. */
      readonly term: Term
      /** In a series that nobody has won, the first term whose vote was split, if any. */
      readonly splitTerm?: Term
    }
  | {
      /** From a client's request to its outcome. A trace has no clients, so there it is from append to commit. */
      readonly kind: 'command' | 'membership'
      /** A trace has only the text of a command, which may be empty. */
      readonly command: ClientCommand | string
      /** How many more of the user's commands were under way with it, and were answered too. */
      readonly otherCommandCount?: number
      /** The outcome. Absent while the client waits and the command is neither committed nor lost, and in a trace. */
      readonly outcome?: CommandEpisodeOutcome
    }
  | {
      /**
       * A leader brings followers up to date: by simply sending what they missed, by backtracking or
       * overwriting (§5.3), or with a snapshot (§7). A `snapshot` includes the rejection before and the entries after.
       */
      readonly kind: 'catchUp' | 'repair' | 'snapshot'
      readonly leader: ServerId
      /** In ascending order. */
      readonly followers: readonly ServerId[]
    }
)

/**
 * What became of a command.
 * - `answered`: the client has its reply.
 * - `committed`: the entry is committed, but the client does not know.
 * - `lost`: the entry was lost before it was committed.
 * - `abandoned`: the client has given up waiting.
 */
export type CommandEpisodeOutcome = 'answered' | 'committed' | 'lost' | 'abandoned'

/** Returns the index and time of a record's event. */
export const toEpisodeBoundary = ({ event, at }: EpisodeBoundary): EpisodeBoundary => ({ event, at })
