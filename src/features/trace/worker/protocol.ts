import type {
  ReportedTraceProblem,
  TraceProblemSummary,
  TraceReport,
} from '../../../content/narration/trace/report.ts'
import type { Micros, ServerId } from '../../../core/base/ids.ts'

/**
 * Tells the trace worker to check a file or the built-in example. Sent with a MessagePort for playback
 * requests.
 */
export type TraceWorkerRequest =
  { readonly kind: 'file'; readonly file: Blob | ArrayBuffer } | { readonly kind: 'example' }

/** A progress update or result from the trace worker. */
export type TraceWorkerResponse =
  /** Parsing is in progress. `fractionRead` is the fraction of the file parsed so far, from 0 to 1. */
  | { readonly kind: 'progress'; readonly fractionRead: number }
  /** Parsing is done and playback can start while the check runs. */
  | { readonly kind: 'parsed'; readonly metadata: TraceMetadata }
  | { readonly kind: 'checked'; readonly result: TraceCheckResult }
  /** The file cannot be read, or is too large for the browser's memory. */
  | { readonly kind: 'failed' }

/** The properties of a parsed trace that are needed to set up playback. */
export interface TraceMetadata {
  /** The servers' display names. */
  readonly names: readonly string[]
  readonly events: number
  /** The median message latency, or 0 if unknown. */
  readonly latencyMicros: number
  /** Whether the trace has timestamps. Without them, events are spaced 1 ms apart. */
  readonly hasClock: boolean
}

/** The checker's report, extended with the playback positions and line texts that the UI needs. */
export interface TraceCheckResult extends Omit<TraceReport, 'problems'> {
  readonly problems: readonly SeekableTraceProblem[]
  /** The total number of trace lines that could not be parsed, which may exceed `unreadable.length`. */
  readonly unreadableLines: number
  /** The text of the trace lines around each problem and its first few consequences, keyed by line number. */
  readonly texts: ReadonlyMap<number, string>
}

/** A Raft rule violation found in a trace, with its playback position and the offending server. */
export interface SeekableTraceProblem extends ReportedTraceProblem {
  /** The problem's playback position: the number of trace events up to and including the offending one. */
  readonly events: number
  readonly at: Micros
  readonly server: ServerId
  /** The later violations that this problem led to, with their playback positions. */
  readonly consequences: readonly SeekableTraceProblemSummary[]
}

/** A short description of a problem in a trace, with the playback position at which it appears. */
export interface SeekableTraceProblemSummary extends TraceProblemSummary {
  readonly events: number
}
