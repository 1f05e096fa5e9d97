import { useLayoutEffect } from 'react'
import { useStore } from 'zustand'
import { getCauseListStore } from '#services/actions/causes.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useCaption } from './use-caption.ts'

/** Returns the open list and the event in the caption. A list that has no event yet is given that one. */
export function useCauseList() {
  const store = getCauseListStore(useRun())
  const { list } = useStore(store)
  const captioned = useCaption().record?.event ?? null
  useLayoutEffect(() => {
    if (list?.event === null && captioned !== null) store.setState({ list: { ...list, event: captioned } })
  }, [store, list, captioned])
  return { list, captioned }
}
