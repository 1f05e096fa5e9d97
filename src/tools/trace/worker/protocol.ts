// The messages between the "Check your Raft" page and its worker. Line numbers start at 1, and continue from one file
// of a trace to the next.

import type { Numbering } from '#core/base/display-format.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import type { SafetyPropertyId } from '#core/check/properties.ts'
import type { TraceMapping } from '../model/normalize/conventions.ts'
import type { ParsedTrace } from '../model/parsing/parser.ts'
import type { ReportedTraceProblem, TraceReport } from '../model/text/report.ts'
import type { LineNote, ReportedProgress } from '../model/text/run-progress.ts'

/** Tells the trace worker what to check. Sent with a MessagePort for playback requests. */
export interface TraceWorkerRequest {
  /** The files to merge into one trace, or the built-in example. */
  readonly files: readonly TraceFileData[] | 'example'
  /** The user's corrections to the conventions that are inferred from the trace, such as its first log index. */
  readonly mapping: TraceMapping
}

/** The name and contents of a trace file, which may be gzipped. */
export interface TraceFileData {
  readonly name: string
  readonly data: Blob | ArrayBuffer
}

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
export interface TraceMetadata extends Pick<ParsedTrace, 'files'> {
  /** The servers' display names. */
  readonly names: readonly string[]
  /** How the traced program numbers its log entries and terms. */
  readonly numbering: Numbering
  readonly eventCount: number
  /** The median message latency, or 0 if unknown. */
  readonly latencyMicros: number
  /** Whether the trace has timestamps. Without them, events are spaced 1 ms apart. */
  readonly hasClock: boolean
  /** Whether a log begins with entries that are neither in the trace nor in a recorded snapshot. */
  readonly hasUnloggedEntries: boolean
}

/** The checker's report, extended with the playback positions and line texts that the UI needs. */
export interface TraceCheckResult extends TraceReport, Pick<ParsedTrace, 'files'> {
  /** The first line of each run. */
  readonly runStarts: readonly number[]
  /** The first violation of each property in Figure 3 of the Raft paper that is violated. */
  readonly violations: readonly (TraceLinePosition & {
    readonly rule: SafetyPropertyId
    readonly line: number
  })[]
  /** Whether the cluster was still making progress when its runs ended. */
  readonly progress: readonly ReportedProgress<SeekableLineNote>[]
  readonly warnings: readonly SeekableTraceProblem[]
  readonly problems: readonly SeekableTraceProblem[]
  /** The total number of trace lines that could not be parsed, which may exceed `unreadable.length`. */
  readonly unreadableLines: number
  /** The text of the trace lines around each problem and its first few consequences, keyed by line number. */
  readonly texts: ReadonlyMap<number, string>
}

/** Where a trace line is in playback, and which server wrote it. */
export interface TraceLinePosition {
  /** The number of trace events up to and including the line's. */
  readonly eventCount: number
  /** The time of the line's event, counted from the start of the trace. */
  readonly at: Micros
  readonly server: ServerId
}

/** A problem or warning found in a trace, with its playback position. */
export interface SeekableTraceProblem extends ReportedTraceProblem, TraceLinePosition {
  readonly severity: 'problem' | 'warning'
  /** The later violations that this problem led to, with their playback positions. */
  readonly consequences: readonly SeekableLineNote[]
}

/** A sentence about a line, with the playback position just after that line's event. */
export type SeekableLineNote = LineNote & { readonly eventCount: number }
