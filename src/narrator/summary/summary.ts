// A run on one page, as Figure 8 of the Raft paper tells one: a few panels of logs, and what became of the writes.

import type { LogIndex, ServerId, Term } from '#core/base/ids.ts'
import type { Sides } from '#core/simulation/cluster/partition.ts'
import type { ExactPosition } from '#core/simulation/history/position.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { SummaryClaim } from './sentences.ts'

/** The summary of a run up to a position. It holds no text, so it reads in any language. */
export interface RunSummary {
  /** How the cluster differs from basic Raft at the start. Often empty. */
  readonly setup: readonly SummaryClaim[]
  /** At least one. Their parts follow each other without a gap, from the start of the run to the position. */
  readonly panels: readonly SummaryPanel[]
  /** The violations, and what became of the clients' commands. */
  readonly outcome: readonly SummaryClaim[]
}

/** A position of a run, both as a number of events and as playback seeks to it. */
export interface SummaryPosition extends ExactPosition {
  readonly eventCount: number
}

/** What happened in one *part* of a run, and the state at that part's end. */
export interface SummaryPanel {
  readonly from: SummaryPosition
  readonly to: SummaryPosition
  readonly heading: SummaryClaim
  /** The term whose color the heading takes, if it names one leader. */
  readonly term: Term | null
  /** In the order in which things happened. Those about the part as a whole, or about its end, come last. */
  readonly sentences: readonly SummaryClaim[]
  /**
   * Their `entries` are those in `columns`. Their `commitIndex` is the end of the committed entries in their logs,
   * whether or not they know of the commit.
   */
  readonly servers: readonly ServerViewModel[]
  /** The log indexes to draw, at most `MAX_PANEL_COLUMNS`. `last` is 0 if all logs are empty. */
  readonly columns: { readonly first: number; readonly last: number }
  readonly sides: Sides
  /** The entries in `columns` that their logs did not have at the start of the part. */
  readonly newEntries: readonly { readonly server: ServerId; readonly index: LogIndex }[]
  /** The votes of one term up to the part's end, if the panel is about an election and not about the logs. */
  readonly election: { readonly term: Term; readonly votes: readonly Vote[] } | null
  /** Whether a safety property was violated in the part's last event. */
  readonly hasViolation: boolean
}

/** A candidate votes for itself. Only a bug or a lost vote lets a voter have two in one term. */
export interface Vote {
  readonly voter: ServerId
  readonly candidate: ServerId
}

/** Earlier parts are merged to keep to this many panels. Only the first violations of many properties exceed it. */
export const MAX_PANELS = 6

/** Enough for the logs of the paper's Figure 7. */
export const MAX_PANEL_COLUMNS = 12
