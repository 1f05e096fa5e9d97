import { useMemo } from 'react'
import { useStore } from 'zustand'
import {
  describeOriginalSettings,
  describeWhatIfChanges,
  formatWhatIfQuestion,
} from '../../content/narration/what-if.ts'
import type { ScriptItem } from '../../core/simulation/script.ts'
import { changeOf } from './state/change.ts'
import { usePair } from './use-pair.ts'

interface Change {
  /** `What if S1 crashes?` */
  readonly question: string
  /** `S1 crashes at 300.0 ms`; empty while nothing is tried. */
  readonly text: string
  /** How it is otherwise: `PreVote off`. */
  readonly were: string
  /** What is done in the other run alone. */
  readonly acts: readonly ScriptItem[]
}

/** How the two scenarios differ. */
export function useChange(): Change {
  const { own, other } = usePair()
  const here = useStore(own.state, ({ scenario }) => scenario)
  const there = useStore(other.state, ({ scenario }) => scenario)
  return useMemo(() => {
    const change = changeOf(here, there)
    return {
      question: formatWhatIfQuestion(change),
      text: describeWhatIfChanges(change),
      were: describeOriginalSettings(change.were),
      acts: change.added,
    }
  }, [here, there])
}
