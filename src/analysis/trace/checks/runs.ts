import type { TraceEvent, TraceServerState } from '../event.ts'

/**
 * Splits a trace into independent cluster runs, since test suites often log several to one file. A run begins
 * where servers start with empty state and no earlier server continues.
 */
export function splitTraceIntoRuns(events: readonly TraceEvent[]): (readonly TraceEvent[])[] {
  const runs: (readonly TraceEvent[])[] = []
  let begin = 0
  for (const start of blankStarts(events)) {
    if (start === 0 || !isNewCluster(events, start)) continue
    runs.push(events.slice(begin, start))
    begin = start
  }
  return [...runs, events.slice(begin)]
}

/** Returns the event indexes at which two or more servers in a row start with empty state. */
function blankStarts(events: readonly TraceEvent[]): number[] {
  const isBlankStart = (event: TraceEvent | undefined) => event?.kind === 'start' && isBlank(event.after)
  return events.flatMap((event, i) =>
    isBlankStart(event) && !isBlankStart(events[i - 1]) && isBlankStart(events[i + 1]) ? [i] : [],
  )
}

const isBlank = ({ term, log }: TraceServerState): boolean => term <= 1 && log.length === 0

/** Whether all events up to the next run come from the servers that start at this index. */
function isNewCluster(events: readonly TraceEvent[], start: number): boolean {
  const started = new Set<number>()
  let isStarting = true
  for (let i = start; i < events.length; i++) {
    const { kind, node, after } = events[i] as TraceEvent
    const starts = kind === 'start' && isBlank(after)
    if (starts && !isStarting && started.has(node) && events[i + 1]?.kind === 'start') return true
    isStarting &&= starts
    if (isStarting) started.add(node)
    else if (!started.has(node)) return false
  }
  return true
}
