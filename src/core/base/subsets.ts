/** Yields all subsets, ordered by size and then lexicographically. */
export function* subsets<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let size = 0; size <= all.length; size++) yield* subsetsOfSize(all, size)
}

function* subsetsOfSize<T>(all: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) return yield []
  for (const [i, item] of all.entries())
    for (const laterItems of subsetsOfSize(all.slice(i + 1), size - 1)) yield [item, ...laterItems]
}
