import { group, min } from 'd3-array'
import type { NumberedTraceLine } from '../events/parsed-line.ts'
import type { TraceConventions } from './conventions.ts'

/** A server's lines from one start with empty state up to the next. Positions count lines in merged order. */
interface Segment {
  readonly node: string
  readonly lines: NumberedTraceLine[]
  /** How many segments of this server come before it. */
  readonly ordinal: number
  readonly previous: Segment | undefined
  /** The server's latest term in it. */
  term: number
  start: number
  end: number
  /** The positions of its first received message, and of its first line that is more than a start. */
  firstContact: number | null
  firstActivity: number | null
  hasNext: boolean
}

interface PlacedLine {
  readonly line: NumberedTraceLine
  readonly segment: Segment
}

/**
 * Splits a trace into runs, each in file order. Without a `run` field, a run begins where servers start with
 * empty state and the previous cluster falls silent. A server that loses its state in a live cluster stays in it.
 */
export function splitIntoRuns(
  lines: readonly NumberedTraceLine[],
  conventions: TraceConventions,
): NumberedTraceLine[][] {
  if (lines.some(({ run }) => run !== undefined)) return groupByRunField(lines)
  if (!conventions.splitRuns) return lines.length === 0 ? [] : [[...lines]]
  if (!lines.some(({ event }) => event === 'start')) return splitAtPauses(lines, conventions.firstTerm)
  const initialTerm = Math.min(1, min(lines, ({ state }) => state.term) ?? 0)
  const isEmpty = ({ state }: NumberedTraceLine) => (state.log?.length ?? 0) <= Number(conventions.dummyEntry)
  const earlyLines = findLinesBeforeStart(lines, isEmpty)
  const isFreshStart = (line: NumberedTraceLine) =>
    earlyLines.has(line) ||
    (line.event === 'start' && (line.state.term ?? initialTerm) <= initialTerm && isEmpty(line))
  const segments = findSegments(lines, isFreshStart)
  const runs: { readonly segments: Segment[]; readonly current: Map<string, Segment> }[] = []
  segments.forEach((segment, i) => {
    const [first] = segment.lines
    // A server with a new name may bring a log along.
    const isFresh =
      segment.ordinal > 0 || (first?.event === 'start' && (first.state.term ?? 0) <= initialTerm)
    let run = runs.at(-1)
    if (run === undefined || (isFresh && beginsRun(segment, run.current, segments[i + 1]))) {
      run = { segments: [], current: new Map() }
      runs.push(run)
    }
    run.segments.push(segment)
    run.current.set(segment.node, segment)
  })
  if (runs.length === 1) return [[...lines]]
  return runs.map((run) => run.segments.flatMap((segment) => segment.lines).sort((a, b) => a.line - b.line))
}

/** A new server can handle a request before it writes `start`. Returns the lines at which its term then drops. */
function findLinesBeforeStart(
  lines: readonly NumberedTraceLine[],
  isEmpty: (line: NumberedTraceLine) => boolean,
): Set<NumberedTraceLine> {
  const found = new Set<NumberedTraceLine>()
  const servers = new Map<string, { readonly term: number; readonly drop: NumberedTraceLine | null }>()
  for (const line of lines) {
    const { term = 0, drop = null } = servers.get(line.node) ?? {}
    const now = line.state.term ?? term
    if (line.event === 'start' && drop !== null && now === term) found.add(drop)
    const mayBeEarly = line.event === 'recv' && isEmpty(line)
    servers.set(line.node, { term: now, drop: mayBeEarly ? (now < term ? line : drop) : null })
  }
  return found
}

/** Without `start` lines, a run begins where the first term comes back after the longest pause so far. */
function splitAtPauses(lines: readonly NumberedTraceLine[], firstTerm: number): NumberedTraceLine[][] {
  const runs: NumberedTraceLine[][] = []
  let highestTerm = firstTerm
  let longest = 0
  lines.forEach((line, i) => {
    const term = line.state.term ?? (line.event === 'send' ? line.message : line.reply)?.term
    const pause = (line.at ?? 0) - (lines[i - 1]?.at ?? line.at ?? 0)
    if (i === 0 || (term === firstTerm && term < highestTerm && pause > longest)) {
      runs.push([])
      highestTerm = firstTerm
      longest = 0
    } else longest = Math.max(longest, pause)
    highestTerm = Math.max(highestTerm, term ?? firstTerm)
    runs.at(-1)?.push(line)
  })
  return runs
}

/** A server that outlives its test can pick up the next test's name, so it changes runs only by starting in one. */
function groupByRunField(lines: readonly NumberedTraceLine[]): NumberedTraceLine[][] {
  const startedRuns = new Map<string, Set<string | undefined>>()
  const latest = new Map<string, string | undefined>()
  const runOf = ({ node, run, event }: NumberedTraceLine) => {
    if (event === 'start') startedRuns.set(node, (startedRuns.get(node) ?? new Set()).add(run))
    if (run !== undefined && (startedRuns.get(node)?.has(run) ?? true)) latest.set(node, run)
    return latest.get(node)
  }
  return [...group(lines, runOf).values()]
}

/** `current` holds each server's latest segment in the current run, and `following` is the next one to start. */
function beginsRun(
  segment: Segment,
  current: ReadonlyMap<string, Segment>,
  following: Segment | undefined,
): boolean {
  const others = [...current.values()].filter(({ node }) => node !== segment.node)
  const isRestart = current.has(segment.node)
  if (!isRestart && !others.some(({ firstActivity }) => (firstActivity ?? segment.start) < segment.start))
    return false
  const peers = new Set(segment.lines.map(({ peer }) => peer))
  const contact = segment.firstContact ?? segment.end
  if (others.some(({ node, end, hasNext }) => end > contact || (!hasNext && peers.has(node)))) return false
  // A cluster needs a second server, unless the only one elects itself.
  return following !== undefined || (isRestart && segment.firstContact === null && segment.lines.length > 1)
}

/** Returns the segments of all servers in the order in which they start. */
function findSegments(
  lines: readonly NumberedTraceLine[],
  isFreshStart: (line: NumberedTraceLine) => boolean,
): Segment[] {
  const segments: Segment[] = []
  const placed: PlacedLine[] = []
  const latest = new Map<string, Segment>()
  let hasSteadyClocks = lines.every(({ at }) => at !== null)
  for (const line of lines) {
    let segment = latest.get(line.node)
    if (segment === undefined || isFreshStart(line)) {
      const previousStart = segment?.lines[0]?.at ?? Number.NEGATIVE_INFINITY
      if ((line.at ?? 0) <= previousStart) hasSteadyClocks = false
      segment = openSegment(line.node, segment)
      segments.push(segment)
      latest.set(line.node, segment)
    }
    const owner = findOwner(line, segment, hasSteadyClocks)
    owner.lines.push(line)
    owner.term = line.state.term ?? owner.term
    if (owner === segment) placed.push({ line, segment })
  }
  // Lines that are grouped by server are merged by time. Without a clock, the nth starts are taken to coincide.
  const serverChanges = lines.filter((line, i) => i > 0 && line.node !== lines[i - 1]?.node).length
  const isMostlyGrouped = serverChanges < INTERLEAVED_CHANGES_PER_SEGMENT * segments.length
  const hasOneGroupPerServer = serverChanges < latest.size
  if (hasSteadyClocks && isMostlyGrouped) placed.sort((a, b) => (a.line.at ?? 0) - (b.line.at ?? 0))
  else if (hasOneGroupPerServer) placed.sort((a, b) => a.segment.ordinal - b.segment.ordinal)
  recordPositions(placed)
  return segments.sort((a, b) => a.start - b.start)
}

/** A file that changes from one server to another at least this often is taken to be in the order of events. */
const INTERLEAVED_CHANGES_PER_SEGMENT = 4

/** Returns an empty segment, and marks the server's previous one as continued. */
function openSegment(node: string, previous: Segment | undefined): Segment {
  if (previous !== undefined) previous.hasNext = true
  const ordinal = (previous?.ordinal ?? -1) + 1
  const positions = { start: -1, end: -1, firstContact: null, firstActivity: null }
  return { node, lines: [], ordinal, previous, term: 0, hasNext: false, ...positions }
}

/** Returns the segment that a line belongs to: its server's current one, or the one before if it is left over. */
function findOwner(line: NumberedTraceLine, current: Segment, hasSteadyClocks: boolean): Segment {
  return isLeftOver(line, current, hasSteadyClocks) ? (current.previous ?? current) : current
}

/** Fills in each segment's positions from the lines in merged order. */
function recordPositions(placed: readonly PlacedLine[]): void {
  for (const [position, { line, segment }] of placed.entries()) {
    if (segment.start < 0) segment.start = position
    if (line.event === 'recv') segment.firstContact ??= position
    if (line.event !== 'start') segment.firstActivity ??= position
    segment.end = position
  }
}

/**
 * Whether a thread of the previous cluster wrote the line after its server had started again. Such a line is
 * older than the start, or continues the old term although nothing in the new cluster explains that term.
 */
function isLeftOver(
  { at, event, state }: NumberedTraceLine,
  segment: Segment,
  hasSteadyClocks: boolean,
): boolean {
  const [start] = segment.lines
  const term = state.term ?? 0
  if (start?.event !== 'start' || event === 'start' || term < Math.max(1, segment.previous?.term ?? 0))
    return false
  const isUnexplained =
    event === 'timeout' && term === (segment.previous?.term ?? 0) + 1 && term > segment.term + 1
  return (hasSteadyClocks && (at ?? 0) < (start.at ?? 0)) || isUnexplained
}
