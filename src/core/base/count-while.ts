/**
 * Counts the leading items that satisfy `predicate`, using binary search. All matching items must come before
 * all other items.
 */
export function countLeadingMatches<T>(list: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0
  let high = list.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (predicate(list[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
