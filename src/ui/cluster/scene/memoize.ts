import { dequal } from 'dequal'

/**
 * Caches a pure function's latest result for each immutable object, such as a frame. The function runs again if the
 * other argument differs by value. A scene is built many times between two events, from mostly the same inputs.
 */
export function memoizeByObject<Key extends object, Result, Inputs = void>(
  compute: (key: Key, inputs: Inputs) => Result,
): (key: Key, inputs: Inputs) => Result {
  const cache = new WeakMap<Key, { readonly inputs: Inputs; readonly result: Result }>()
  return (key, inputs) => {
    const cached = cache.get(key)
    if (cached !== undefined && dequal(cached.inputs, inputs)) return cached.result
    const result = compute(key, inputs)
    cache.set(key, { inputs, result })
    return result
  }
}
