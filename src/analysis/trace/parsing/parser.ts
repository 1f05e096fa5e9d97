import type { TraceEvent } from '../event.ts'
import { isNonArrayObject } from '../formats/fields.ts'
import type { TraceLineReader } from '../formats/format.ts'
import { TRACE_FORMATS } from '../formats/formats.ts'
import type { TraceConventions } from '../normalize/conventions.ts'
import type { LineParseResult, ParsedTraceLine } from '../parsed-line.ts'
import { TraceLogBuilder } from './log-builder.ts'
import { ServerStateTracker, type TraceLoggingConventions } from './server-states.ts'

/** A normalized trace, read from one file or from several merged ones. */
export interface ParsedTrace {
  readonly format: 'native' | 'etcd-state' | 'etcd-log' | 'ccf'
  /** The server names of all runs, in natural order. */
  readonly names: readonly string[]
  /** The events of all runs, in file order. */
  readonly events: readonly TraceEvent[]
  readonly runs: readonly TraceRun[]
  readonly files: readonly { readonly name: string; readonly firstLine: number }[]
  readonly unreadable: readonly UnreadableLine[]
  readonly logs: TraceLogBuilder
  readonly conventions: TraceConventions
  /** The lines that seem to be events but could not be read, so that an event is missing there. */
  readonly damaged: readonly number[]
}

/** The life of one cluster, such as one test of a suite. */
export interface TraceRun {
  /** The events in file order. */
  readonly events: readonly TraceEvent[]
  /** The servers that appear as `node` or `peer`, as ascending indexes into `ParsedTrace.names`. */
  readonly servers: readonly number[]
}

/** Converts a line number of a merged trace to a file name and the line number in that file. */
export function locateTraceLine({ files }: Pick<ParsedTrace, 'files'>, line: number) {
  const { name = '', firstLine = 1 } = files.findLast((file) => file.firstLine <= line) ?? {}
  return { file: name, line: line - firstLine + 1 }
}

/** A trace line that could not be parsed: its 1-based number and a user-facing reason. */
export interface UnreadableLine {
  readonly line: number
  readonly why: string
}

const NOT_JSON: LineParseResult = { why: 'It is neither a JSON object nor a known log line.' }

/** Checking takes more than quadratic time in the number of servers. Real clusters are far smaller. */
const MAX_TRACE_SERVERS = 100

/** A streaming trace parser that detects the format. Call `write` with each chunk of text, then `end`. */
export class TraceParser {
  private readonly names = new Names()
  private readonly logs = new TraceLogBuilder()
  private readonly habits: TraceLoggingConventions = { tellsVotes: false, repeatsSnapshots: false }
  private readonly servers: ServerStateTracker[] = []
  /** The servers that have crashed and not yet restarted. */
  private readonly down = new Set<number>()
  /** Each server's previous line. */
  private readonly last: ParsedTraceLine[] = []
  private readonly events: TraceEvent[] = []
  private readonly unreadable: UnreadableLine[] = []
  /** One reader per format, until the format is detected. */
  private readers: readonly TraceLineReader[] = TRACE_FORMATS.map((format) => format.create())
  private line = 0
  private knowsCommit = false
  private hasGaps = false
  private tellsChanges = false
  private firstDamaged = Infinity
  /** The latest timestamp, reused for lines that have none. */
  private at = 0
  /** The incomplete last line of the previous chunk. */
  private rest = ''

  /** Parses the next chunk, which may end in the middle of a line. */
  write(piece: string): void {
    let start = 0
    let end = piece.indexOf('\n')
    while (end >= 0) {
      this.take(this.rest + piece.slice(start, end))
      this.rest = ''
      start = end + 1
      end = piece.indexOf('\n', start)
    }
    this.rest += piece.slice(start)
  }

  /** Finishes parsing and returns the trace. A truncated last line is ignored. */
  end(): ParsedTrace {
    const known = this.unreadable.length
    this.take(this.rest)
    this.rest = ''
    const { unreadable, logs, knowsCommit, hasGaps, tellsChanges, firstDamaged } = this
    if (this.events.length > 0) unreadable.length = known
    const names = inOrder(this.names.all, this.events)
    return { names, events: this.events, unreadable, logs, knowsCommit, hasGaps, tellsChanges, firstDamaged }
  }

  /** Parses one line, given as text or as a parsed JSON object. */
  take(line: string | object): void {
    this.line++
    const content = typeof line === 'string' ? (parse(line.trim()) ?? line.trim()) : line
    if (content === '') return
    if (typeof content === 'string' && content.startsWith('{"'))
      this.firstDamaged = Math.min(this.firstDamaged, this.line)
    const read = this.readLine(content)
    if (read === null) return
    if ('why' in read) this.unreadable.push({ line: this.line, why: read.why })
    else if (this.names.hasRoomFor(read)) this.events.push(this.eventOf(read))
    else {
      this.firstDamaged = Math.min(this.firstDamaged, this.line)
      this.unreadable.push({ line: this.line, why: `A trace can name at most ${MAX_TRACE_SERVERS} servers.` })
    }
  }

  private readLine(content: string | object): LineParseResult {
    let best: LineParseResult = NOT_JSON
    for (const reader of this.readers) {
      const read = readWith(reader, content)
      if (read === undefined) continue
      if (read !== null && 'node' in read) {
        this.choose(reader)
        return hasSaneNumbers(read)
          ? read
          : { why: 'A term or an index in it is no whole number, or too large.' }
      }
      if (best === NOT_JSON && (read !== null || this.readers.length === 1)) best = read
    }
    return best
  }

  /** Fixes the file's format. For text logs, earlier unrelated lines no longer count as errors. */
  private choose(reader: TraceLineReader): void {
    if (this.readers.length > 1 && reader.text !== undefined) this.unreadable.length = 0
    this.readers = [reader]
  }

  private eventOf(read: ParsedTraceLine): TraceEvent {
    const node = this.names.placeOf(read.node)
    const isFirst = this.servers[node] === undefined
    const server = this.servers[node] ?? new ServerStateTracker(read.node, this.logs, this.habits)
    this.servers[node] = server
    const { state } = server
    if (read.at !== null) this.at = read.at
    if (read.state.commit !== undefined) this.knowsCommit = true
    const isHandled = (read.event === 'recv' || read.event === 'propose') && !read.early
    if (isHandled && read.state.term === undefined) this.tellsChanges = true
    const after = server.after(read)
    const wasDown = this.down.delete(node)
    if (read.event === 'crash') this.down.add(node)
    const isOdd = wasDown
      ? read.event !== 'start'
      : !isFirst && after !== state && changesNothing(read, this.last[node])
    if (isOdd) this.hasGaps = true
    this.last[node] = read
    return {
      line: this.line,
      node,
      kind: read.event,
      starts: read.event === 'start' || wasDown,
      at: this.at,
      // The previous state is unknown at a server's first line and after a crash.
      before: isFirst || wasDown ? after : state,
      after,
      early: read.early === true,
      peer: read.peer === null ? -1 : this.names.placeOf(read.peer),
      message: read.message,
      reply: read.reply,
      id: read.id,
      index: read.index,
      command: read.command,
    }
  }
}

function readWith(reader: TraceLineReader, content: string | object): LineParseResult | undefined {
  try {
    return typeof content === 'string' ? reader.text?.(content) : reader.json?.(content)
  } catch (error) {
    // `JSON.parse` accepts nesting that overflows the stack in `JSON.stringify`. Firefox calls that an InternalError.
    if (error instanceof Error && ['RangeError', 'InternalError'].includes(error.name))
      return { why: 'A value in it is too large or too deeply nested.' }
    throw error
  }
}

/** Returns the sorted server names, and renumbers the events' node indexes in place to match. */
function inOrder(named: readonly string[], events: readonly Mutable<TraceEvent>[]): string[] {
  const names = [...named].sort((a, b) => Number(a) - Number(b) || (a < b ? -1 : 1))
  const places = named.map((name) => names.indexOf(name))
  if (places.every((place, i) => place === i)) return names
  for (const event of events) {
    event.node = places[event.node] as number
    if (event.peer >= 0) event.peer = places[event.peer] as number
  }
  return names
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

/**
 * Whether the line should leave the state unchanged, as sends and applies do. The exceptions are formats that
 * log before handling a message, and replies to the request on the previous line.
 */
const changesNothing = (read: ParsedTraceLine, last: ParsedTraceLine | undefined): boolean =>
  (read.event === 'send' || read.event === 'apply') && !read.early && !answers(read, last)

const answers = ({ peer, message }: ParsedTraceLine, last: ParsedTraceLine | undefined): boolean =>
  last?.event === 'recv' && last.peer === peer && message?.kind === `${last.message?.kind}Reply`

/** Upper bound on terms and indexes, so that a corrupt line cannot cause an enormous loop. */
const HIGHEST = 100_000_000

function hasSaneNumbers({ state, message }: ParsedTraceLine): boolean {
  const { term = 0, commit = 0, log, snapshot } = state
  const numbers = [
    term,
    commit,
    log?.from ?? 1,
    snapshot?.index ?? 0,
    snapshot?.term ?? 0,
    message?.term ?? 0,
  ]
  if (message?.kind === 'AppendEntries') numbers.push(message.prev?.index ?? 0, message.leaderCommit)
  return numbers.every((number) => Number.isInteger(number) && number >= 0 && number <= HIGHEST)
}

function parse(text: string): object | null {
  if (!text.startsWith('{')) return null
  try {
    const value: unknown = JSON.parse(text)
    return isNonArrayObject(value) ? value : null
  } catch {
    return null
  }
}

/** Assigns indexes to server names in order of first appearance. */
class Names {
  readonly all: string[] = []
  private readonly places = new Map<string, number>()

  hasRoomFor({ node, peer }: ParsedTraceLine): boolean {
    const isPeerNew = peer !== null && peer !== node && !this.places.has(peer)
    return this.all.length + Number(!this.places.has(node)) + Number(isPeerNew) <= MAX_TRACE_SERVERS
  }

  placeOf(name: string): number {
    const known = this.places.get(name)
    if (known !== undefined) return known
    this.places.set(name, this.all.length)
    this.all.push(name)
    return this.all.length - 1
  }
}
