// Says which rests tell which episode. Like a replay, an episode shows everything from its first event through its
// last, so overlapping episodes share rests. The rests between two episodes are the aftermath of the earlier one
// until a fault strikes, and from then on they lead up to the later one.

import { greatest, groups, least, range } from 'd3-array'
import type { Episode } from '#analysis/episodes/episode.ts'
import { ELECTION_TOPICS, isFaultTopic, type Topic } from '#analysis/story/topics.ts'

/** What places a rest among the episodes. */
export interface RestOutline {
  /** The indexes of the first and the last event of its caption. At a stuck state, those of the caption before. */
  readonly firstEvent: number
  readonly lastEvent: number
  readonly topic: Topic
  readonly isStuck: boolean
}

/** An episode with its rests. */
export interface RunPart {
  /** `null` for the rests after the last episode that do not follow from it. */
  readonly episode: Episode | null
  /** Indexes into the run's rests, in ascending order. There is at least one. */
  readonly rests: number[]
  /** Whether it is more of the same: a command of the workload, or the later rounds of undecided elections. */
  readonly isRoutine: boolean
}

/** An undecided election becomes routine this many rests after the latest fault, which is two or three rounds. */
const UNDECIDED_RESTS = 12

/**
 * Gives each rest to at least one part, and returns the parts in the order in which they begin.
 * @param isWorkload Whether an episode is a command of the workload.
 */
export function divideRests(
  rests: readonly RestOutline[],
  episodes: readonly Episode[],
  isWorkload: (episode: Episode) => boolean,
): RunPart[] {
  const parts = episodes
    .flatMap((episode): RunPart[] =>
      isUndecided(episode)
        ? divideUndecidedElections(episode, rests)
        : [{ episode, rests: listOwnRests(episode, rests), isRoutine: isWorkload(episode) }],
    )
    .filter((part) => part.rests.length > 0)
  const remainder: RunPart = { episode: null, rests: [], isRoutine: false }
  const adopters = range(rests.length).map((index) => {
    // A fault matters even if it strikes in the middle of a routine part.
    const candidates = parts.filter(({ isRoutine }) => !isRoutine || !isFault(rests[index]))
    if (candidates.some((part) => part.rests.includes(index))) return null
    return findAdopter(index, candidates, rests) ?? remainder
  })
  return [...parts, remainder]
    .map((part) => ({
      ...part,
      rests: range(rests.length).filter((index) => part.rests.includes(index) || adopters[index] === part),
    }))
    .filter((part) => part.rests.length > 0)
    .sort((a, b) => getFirstRest(a) - getFirstRest(b))
}

export const getFirstRest = ({ rests }: RunPart): number => rests[0] as number
export const getLastRest = ({ rests }: RunPart): number => rests.at(-1) as number

/** Whether a rest shows something that is done to the cluster from outside. */
export const isFault = (rest: RestOutline | undefined): boolean =>
  rest !== undefined && isFaultTopic(rest.topic)

/** Whether an episode is a series of terms that nobody has won. */
const isUndecided = (episode: Episode | null): boolean =>
  episode?.kind === 'election' && episode.winner === null

const listRestsDuring = ({ start, end }: Episode, rests: readonly RestOutline[]): number[] =>
  rests.flatMap(({ firstEvent, lastEvent }, index) =>
    lastEvent >= start.event && firstEvent <= end.event ? index : [],
  )

/** A command that fails ends at the rest that says why it is stuck. Its loss, if any, is told by the repair. */
function listOwnRests(episode: Episode, rests: readonly RestOutline[]): number[] {
  const during = listRestsDuring(episode, rests)
  const [first] = during
  if (first === undefined || !('command' in episode)) return during
  if (episode.outcome === 'answered' || episode.outcome === 'committed') return during
  const stuck = rests.findIndex(({ isStuck }, index) => index >= first && isStuck)
  const isLostFirst = episode.outcome === 'lost' && !during.includes(stuck)
  return stuck === -1 || isLostFirst ? during : range(first, stuck + 1)
}

/** Undecided elections can go on behind everything else, so they get only the rests that are about them. */
function divideUndecidedElections(episode: Episode, rests: readonly RestOutline[]): RunPart[] {
  const own = listRestsDuring(episode, rests).filter((index) =>
    ELECTION_TOPICS.some((topic) => topic === rests[index]?.topic),
  )
  const repeats = groups(own, (index) => rests.slice(0, index).findLastIndex(isFault))
    .flatMap(([, sinceFault]) => sinceFault.slice(UNDECIDED_RESTS))
    .filter((index) => !rests[index]?.isStuck)
  return [
    { episode, rests: own.filter((index) => !repeats.includes(index)), isRoutine: false },
    { episode, rests: repeats, isRoutine: true },
  ]
}

/** Finds the part that a rest outside all episodes follows from or leads up to. */
function findAdopter(
  index: number,
  parts: readonly RunPart[],
  rests: readonly RestOutline[],
): RunPart | undefined {
  // Of several parts that end together, the last to begin gets the aftermath.
  const previous = greatest(parts.filter((part) => getLastRest(part) < index).reverse(), getLastRest)
  if (previous && !rests.slice(getLastRest(previous) + 1, index + 1).some(isFault)) return previous
  return least(
    parts.filter((part) => getFirstRest(part) > index),
    getFirstRest,
  )
}
