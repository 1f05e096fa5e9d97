import { useLayoutEffect } from 'react'
import { useStore } from 'zustand'
import type { CauseTopic } from '#engine/protocol/protocol.ts'
import { getCauseListStore } from '#services/actions/causes.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useCaption } from './use-caption.ts'

/**
 * Returns the state behind the "Why?" button: the open `list` of causes, or `null`, and the event index and
 * `topic` that the button would explain. A list can be opened without an event. This hook then gives it the
 * caption's.
 */
export function useCauseList() {
  const store = getCauseListStore(useRun())
  const { list } = useStore(store)
  const { record, text } = useCaption()
  const captionEvent = record?.event ?? null
  // If the caption says that a server is cut off from its quorum, explain that instead of the event.
  const topic: CauseTopic = text?.isCutOff ? 'quorum' : 'event'
  useLayoutEffect(() => {
    if (list?.event === null && captionEvent !== null)
      store.setState({ list: { ...list, event: captionEvent, topic } })
  }, [store, list, captionEvent, topic])
  return { list, captionEvent, topic }
}
