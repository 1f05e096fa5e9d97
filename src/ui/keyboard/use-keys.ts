import { useEffect, useLayoutEffect, useRef } from 'react'
import { useRun } from '../hooks/run-context.ts'
import { listenToKeys, type TakeKey } from './on-key.ts'

const nothing: TakeKey = () => false

/** The whole page by keyboard. */
export function useKeys(first: TakeKey = nothing): void {
  const run = useRun()
  const latest = useRef(first)
  useEffect(() => {
    latest.current = first
  })
  // Before the page is painted: a key counts from the first moment at which all else does.
  useLayoutEffect(() => listenToKeys(run, (event) => latest.current(event)), [run])
}
