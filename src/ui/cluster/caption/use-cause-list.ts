import { useLayoutEffect } from 'react'
import { useStore } from 'zustand'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { getCauseListStore } from '#services/actions/causes.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useCaption } from './use-caption.ts'

/** Returns the open list and the caption's event and topic. A list that has no event yet is given those. */
export function useCauseList() {
  const store = getCauseListStore(useRun())
  const { list } = useStore(store)
  const { record, text } = useCaption()
  const captioned = record?.event ?? null
  const topic: CauseTopic = text?.isCutOff ? 'quorum' : 'event'
  useLayoutEffect(() => {
    if (list?.event === null && captioned !== null)
      store.setState({ list: { ...list, event: captioned, topic } })
  }, [store, list, captioned, topic])
  return { list, captioned, topic }
}
