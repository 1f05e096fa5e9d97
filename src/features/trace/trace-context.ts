import { createContext, useContext } from 'react'
import { useThrottledRunState } from '../../ui/hooks/run-context.ts'
import type { LoadedTrace } from './state/trace-check.ts'
import type { LocatedTraceProblem } from './worker/trace-messages.ts'

export type PlayableTrace = LoadedTrace & { readonly shown: NonNullable<LoadedTrace['playback']> }

/** The trace whose run is on the page. */
export const TraceContext = createContext<PlayableTrace | null>(null)

export function useTrace(): PlayableTrace {
  const trace = useContext(TraceContext)
  if (trace === null) throw new Error('no trace is shown here')
  return trace
}

const NO_PROBLEMS: readonly LocatedTraceProblem[] = []

/** The problems, the first one first; none while the trace is judged. */
export const useTraceProblems = (): readonly LocatedTraceProblem[] =>
  useTrace().result?.problems ?? NO_PROBLEMS

/** The problem that the last event shows. */
export function useCurrentTraceProblem(): LocatedTraceProblem | null {
  const problems = useTraceProblems()
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  return problems.find((problem) => problem.events === events) ?? null
}
