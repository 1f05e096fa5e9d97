import { createContext, useContext } from 'react'
import { useCalm } from '../../ui/hooks/run-context.ts'
import type { OpenTrace } from './state/trace-check.ts'
import type { ShownProblem } from './worker/trace-messages.ts'

export type ShownTrace = OpenTrace & { readonly shown: NonNullable<OpenTrace['shown']> }

/** The trace whose run is on the page. */
export const TraceContext = createContext<ShownTrace | null>(null)

export function useTrace(): ShownTrace {
  const trace = useContext(TraceContext)
  if (trace === null) throw new Error('no trace is shown here')
  return trace
}

const NONE: readonly ShownProblem[] = []

/** The problems, the first one first; none while the trace is judged. */
export const useProblems = (): readonly ShownProblem[] => useTrace().judged?.problems ?? NONE

/** The problem that the last event shows. */
export function useProblemHere(): ShownProblem | null {
  const problems = useProblems()
  const events = useCalm(({ frame }) => frame?.events ?? 0)
  return problems.find((problem) => problem.events === events) ?? null
}
