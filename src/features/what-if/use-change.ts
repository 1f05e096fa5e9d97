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
  /** For example, "What if S1 crashes?" */
  readonly question: string
  /** For example, "S1 crashes at 300.0 ms". Empty if nothing has changed. */
  readonly text: string
  /** The original values of the changed settings, such as "PreVote off". */
  readonly originalText: string
  /** The script items that only the variant has. */
  readonly interventions: readonly ScriptItem[]
}

/** Describes how the variant scenario differs from the original. */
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
