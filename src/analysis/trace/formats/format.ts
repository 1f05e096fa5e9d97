import type { LineParseResult } from '../recorded.ts'

/** A way to write traces. To add one, write it in a file of this folder and list it in `formats.ts`. */
export interface TraceFormat {
  readonly name: string
  /** Makes a reader for one file. A reader may remember earlier lines. */
  create(): TraceLineReader
}

/** Reads the lines of a file in order: lines with a JSON object, or any other text. */
export interface TraceLineReader {
  readonly json?: (object: object) => LineParseResult
  readonly text?: (line: string) => LineParseResult
}
