import type {
  ReportedTraceProblem,
  TraceProblemSummary,
  TraceReport,
} from '../../../content/narration/trace/report.ts'
import type { Micros, ServerId } from '../../../core/base/ids.ts'

/** What the page asks the worker that judges traces. With it comes a port for questions about the run that it shows. */
export type TraceWorkerRequest =
  { readonly kind: 'file'; readonly file: Blob | ArrayBuffer } | { readonly kind: 'example' }

/** What the worker says on the way, and at the end. */
export type TraceWorkerResponse =
  /** `share` of the file is read, from 0 to 1. */
  | { readonly kind: 'progress'; readonly share: number }
  /** The trace can be looked at. It is judged meanwhile. */
  | { readonly kind: 'read'; readonly read: TraceMetadata }
  | { readonly kind: 'judged'; readonly judged: TraceCheckResult }
  /** The file cannot be read, or is too large for the browser's memory. */
  | { readonly kind: 'failed' }

export interface TraceMetadata {
  /** What the page calls the servers. */
  readonly names: readonly string[]
  readonly events: number
  /** What a message mostly takes, in µs; 0 if no message is known. */
  readonly latencyMicros: number
  /** If the trace has no times, each event takes a millisecond here. */
  readonly hasClock: boolean
}

export interface TraceCheckResult extends Omit<TraceReport, 'problems'> {
  readonly problems: readonly LocatedTraceProblem[]
  /** `unreadable` holds only the first of them. */
  readonly unreadableLines: number
  /** The texts of the lines that show a problem or what it led to first, and of those around them. */
  readonly texts: ReadonlyMap<number, string>
}

export interface LocatedTraceProblem extends ReportedTraceProblem {
  /** So many events are over behind the one that shows it, and when that was. */
  readonly events: number
  readonly at: Micros
  readonly server: ServerId
  /** As `then`, with their places. */
  readonly consequences: readonly LocatedTraceLine[]
}

export interface LocatedTraceLine extends TraceProblemSummary {
  readonly events: number
}
