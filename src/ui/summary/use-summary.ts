import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { summarizeRun } from '#narrator/summary/summarize.ts'
import type { RunSummary } from '#narrator/summary/summary.ts'
import { isSameRun } from '#services/summary/open-summary.ts'

/** How long the replay goes on before the page may respond to input. */
const SLICE_MS = 30

/** How far the work on a summary has got. */
interface Work extends StoredPosition {
  readonly scenario: Scenario
  readonly progress: number
  readonly summary: RunSummary | null
}

/** Each run's last finished work. */
const finished = new WeakMap<Run, Work>()

/**
 * Summarizes a run up to a position, by replaying it on the page in slices. Until that is done, `summary` is `null` and
 * `progress` goes from 0 to 1. Unmounting cancels the work, and a failure is thrown to the nearest error boundary.
 */
export function useSummary(run: Run, { at, skip }: StoredPosition): Pick<Work, 'summary' | 'progress'> {
  const scenario = useStore(run.state, (state) => state.scenario)
  const [latest, setLatest] = useState<Work>()
  const work = [finished.get(run), latest].find(
    (work) => work?.at === at && work.skip === skip && isSameRun(work.scenario, scenario),
  )
  const isDone = work?.summary != null
  useEffect(() => {
    if (isDone) return
    const controller = new AbortController()
    const onProgress = (progress: number, summary: RunSummary | null) => {
      const next = { scenario, at, skip, progress, summary }
      if (summary !== null) finished.set(run, next)
      setLatest(next)
    }
    const steps = summarizeRun(scenario, toRunPosition({ at, skip }))
    trackWork(runInSlices(steps, controller.signal, onProgress)).catch((error) =>
      setLatest(() => {
        throw error
      }),
    )
    return () => controller.abort()
  }, [run, scenario, at, skip, isDone])
  return work ?? { summary: null, progress: 0 }
}

async function runInSlices(
  steps: Generator<number, RunSummary>,
  signal: AbortSignal,
  onProgress: (progress: number, summary: RunSummary | null) => void,
): Promise<void> {
  while (!signal.aborted) {
    const deadline = performance.now() + SLICE_MS
    let step = steps.next()
    while (!step.done && performance.now() < deadline) step = steps.next()
    if (step.done) return onProgress(1, step.value)
    onProgress(step.value, null)
    await new Promise((resolve) => setTimeout(resolve))
  }
}
