/** Of a list whose first items fulfil a condition and whose others do not: how many do. In logarithmic time. */
export function countWhile<T>(list: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0
  let high = list.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (predicate(list[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
