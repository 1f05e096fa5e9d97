import { useStore } from 'zustand'
import type { FactRecord } from '../../simulation/columns.ts'
import { createState } from '../../store/create-state.ts'
import { pacedOf } from '../../store/run/paced.ts'
import { perRun } from '../../store/run/run.ts'
import { interrupts } from '../../words/weightiest.ts'
import { useRun } from '../run-context.ts'
import { captionAt } from './caption-at.ts'

/** How long a sentence stands while time runs, in real ms, unless a leader is elected or a rule is broken. */
const STANDS_MS = 700

/** What is told of the run in one sentence: it keeps up with the clock, and yet it can be read. */
export const useCaption = (): FactRecord | null => useStore(captionOf(useRun()), ({ record }) => record)

export const captionOf = perRun((run) => {
  const { brisk } = pacedOf(run)
  const caption = createState<{ record: FactRecord | null }>({ record: null })
  /** What was looked at last, and when the sentence was told. */
  let [epoch, events, toldAt] = [-1, 0, 0]
  let timer: ReturnType<typeof setTimeout> | undefined

  const follow = (): void => {
    clearTimeout(timer)
    const { frame, playing } = brisk.getState()
    const goesOn = playing && frame !== null && frame.epoch === epoch && frame.events >= events
    const record = frame && captionAt(run.records, frame.events, goesOn ? events : frame.events)
    epoch = frame?.epoch ?? -1
    events = frame?.events ?? 0
    const before = caption.getState().record
    if (record === before) return
    const left = toldAt + STANDS_MS - performance.now()
    if (goesOn && left > 0 && before !== null && record !== null && !interrupts(record.fact, before.fact)) {
      timer = setTimeout(follow, Math.ceil(left))
      return
    }
    toldAt = performance.now()
    caption.setState({ record })
  }
  follow()
  brisk.subscribe(follow)
  return caption
})
