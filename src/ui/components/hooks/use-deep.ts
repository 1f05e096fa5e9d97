import { dequal } from 'dequal'
import { useRef } from 'react'

/** Like zustand's `useShallow`: the selector keeps returning its last result while the new one is deeply equal. */
export function useDeep<State, Result>(selector: (state: State) => Result): (state: State) => Result {
  const last = useRef<{ readonly result: Result }>(null)
  return (state) => {
    const result = selector(state)
    if (last.current === null || !dequal(last.current.result, result)) last.current = { result }
    return last.current.result
  }
}

/** Returns the same object for as long as `value` stays deeply equal, for use as a hook's dependency. */
export function useDeepValue<Value>(value: Value): Value {
  const stabilize = useDeep((latest: Value) => latest)
  return stabilize(value)
}
