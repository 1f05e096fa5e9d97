import type { LineParseResult } from '../parsed-line.ts'

/** A supported trace file format. To add one, implement this interface and list it in `TRACE_FORMATS`. */
export interface TraceFormat {
  readonly name: string
  /** Creates a reader for one file. Readers may keep state between lines. */
  create(): TraceLineReader
}

/** Parses a file's lines in order. `json` receives lines that hold a JSON object, and `text` all others. */
export interface TraceLineReader {
  readonly json?: (object: object) => LineParseResult
  readonly text?: (line: string) => LineParseResult
}
