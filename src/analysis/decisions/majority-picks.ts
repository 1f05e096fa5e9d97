// The state of an exercise that shows that any two majorities overlap. The user picks two smallest
// majorities of `count` servers, one server at a time. The picks are one list of server IDs, in which the
// second majority follows the first. With five servers, `[1, 2, 3, 5]` is the majority {1, 2, 3} and the
// first pick of the second.

const majorityOf = (count: number): number => Math.floor(count / 2) + 1

/** Splits the picks into the two groups, either of which may be incomplete, and finds the servers that are in both. */
export function splitPicks(picks: readonly number[], count: number) {
  const size = majorityOf(count)
  const first = picks.slice(0, size).sort()
  const second = picks.slice(size).sort()
  return { size, first, second, shared: first.filter((id) => second.includes(id)) }
}

/** Whether both majorities have been picked. */
export const arePicksComplete = (picks: readonly number[], count: number): boolean =>
  picks.length === 2 * majorityOf(count)

/** Adds a server to the group that is being picked, or removes it if it is already there. */
export function togglePick(picks: readonly number[], server: number, count: number): readonly number[] {
  const size = majorityOf(count)
  const groupStart = picks.length < size ? 0 : size
  const position = picks.indexOf(server, groupStart)
  return position === -1 ? [...picks, server] : picks.filter((_, i) => i !== position)
}

/** Makes the remaining picks, so that the two majorities share as few servers as they still can. */
export function completePicks(picks: readonly number[], count: number): readonly number[] {
  if (arePicksComplete(picks, count)) return picks
  const { first, second } = splitPicks(picks, count)
  const unused = Array.from({ length: count }, (_, i) => i + 1).find((id) => !picks.includes(id))
  // Once every server has been picked, the second majority has to reuse one from the first.
  const next = unused ?? first.findLast((id) => !second.includes(id))
  return next === undefined ? picks : completePicks([...picks, next], count)
}
