import { useMemo } from 'react'
import { useStore } from 'zustand'
import {
  describeOriginalSettings,
  describeWhatIfChanges,
  formatWhatIfQuestion,
} from '../../content/narration/what-if.ts'
import type { ScriptItem } from '../../core/simulation/script.ts'
import { diffScenarios } from './state/change.ts'
import { useRunComparison } from './use-pair.ts'

interface DiffDescription {
  /** `What if S1 crashes?` */
  readonly question: string
  /** `S1 crashes at 300.0 ms`; empty while nothing is tried. */
  readonly text: string
  /** How it is otherwise: `PreVote off`. */
  readonly originalText: string
  /** What is done in the other run alone. */
  readonly interventions: readonly ScriptItem[]
}

/** How the two scenarios differ. */
export function useScenarioDiff(): DiffDescription {
  const { original, variant } = useRunComparison()
  const here = useStore(original.state, ({ scenario }) => scenario)
  const there = useStore(variant.state, ({ scenario }) => scenario)
  return useMemo(() => {
    const change = diffScenarios(here, there)
    return {
      question: formatWhatIfQuestion(change),
      text: describeWhatIfChanges(change),
      were: describeOriginalSettings(change.were),
      acts: change.added,
    }
  }, [here, there])
}
