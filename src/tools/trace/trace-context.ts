import { createContext, useContext } from 'react'
import { useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import type { LoadedTrace } from './state/trace-check.ts'
import type { SeekableTraceProblem } from './worker/protocol.ts'

/** A loaded trace that can be played back, meaning that its `playback` is not `null`. */
export type PlayableTrace = LoadedTrace & { readonly playback: NonNullable<LoadedTrace['playback']> }

/** Provides the trace that is being played back. */
export const TraceContext = createContext<PlayableTrace | null>(null)

/**
 * Returns the trace that is being played back.
 * @throws Error outside a `TraceContext` provider.
 */
export function useTrace(): PlayableTrace {
  const trace = useContext(TraceContext)
  if (trace === null) throw new Error('useTrace requires a TraceContext provider')
  return trace
}

/** Returns the trace's problems followed by its warnings, or an empty list while the check is running. */
export function useTraceFindings(): readonly SeekableTraceProblem[] {
  const { result } = useTrace()
  return result === null ? [] : [...result.problems, ...result.warnings]
}

/** Returns the problem or warning at the current trace event, or `null` if there is none. */
export function useCurrentTraceFinding(): SeekableTraceProblem | null {
  const problems = useTraceFindings()
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  return problems.find((problem) => problem.eventCount === eventCount) ?? null
}
