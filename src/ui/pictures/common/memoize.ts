import { dequal } from 'dequal'

/**
 * Wraps `compute` so that it remembers its latest result for each `key`, an immutable object that is compared
 * by identity. `compute` runs again if `inputs` differs by deep equality. A result is freed with its key.
 *
 * The pictures use this because they are rebuilt in every animation frame, from mostly the same inputs.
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
