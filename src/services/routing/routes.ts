import { createStore } from 'zustand/vanilla'
import { type LecturePlace, lecturePlaceIn } from './lecture-routes.ts'

/** Where in the page the viewer is: the address says so, so that Back leads back. */
export type Place =
  | { readonly kind: 'cluster' }
  | { readonly kind: 'course'; readonly part: 'lessons' | 'challenges' }
  | { readonly kind: 'lesson'; readonly id: string; readonly stop: number }
  | LecturePlace
  /** `logs` is what `board/address.ts` made of them; `null` for those that it begins with. */
  | { readonly kind: 'board'; readonly logs: string | null }
  /** Where a trace of somebody's own Raft is judged. */
  | { readonly kind: 'trace' }
  /** It says what is at another address, to people who have never been here. */
  | { readonly kind: 'join'; readonly to: string }
  /** What is told at another address, on paper. */
  | { readonly kind: 'handout'; readonly of: string }

export function placeIn(fragment: string): Place {
  if (/^#\/join(\/|$)/.test(fragment)) return { kind: 'join', to: addressWithin(fragment) }
  if (fragment.startsWith('#/handout/')) return { kind: 'handout', of: addressWithin(fragment) }
  const lecture = lecturePlaceIn(fragment)
  if (lecture !== null) return lecture
  const [board, logs] = /^#\/board(?:\/(.*))?$/.exec(fragment) ?? []
  if (board !== undefined) return { kind: 'board', logs: logs || null }
  if (fragment === TRACE_ADDRESS) return { kind: 'trace' }
  const [, learn, id, stop] = /^#\/(learn)(?:\/([\w-]+))?(?:\/(\d{1,2}))?$/.exec(fragment) ?? []
  if (learn === undefined) return { kind: 'cluster' }
  if (id === undefined || id === 'challenges')
    return { kind: 'course', part: id === undefined ? 'lessons' : 'challenges' }
  return { kind: 'lesson', id, stop: Math.max(1, Number(stop ?? 1)) }
}

export const COURSE_ADDRESS = '#/learn'
/** Where logs are drawn, and questions about them answered. */
export const BOARD_ADDRESS = '#/board'
export const TRACE_ADDRESS = '#/trace'

/** `stop` counts from 1, as people do. */
export const lessonAddress = (id: string, stop = 1): string =>
  stop === 1 ? `${COURSE_ADDRESS}/${id}` : `${COURSE_ADDRESS}/${id}/${stop}`

/** Where a code leads that is scanned in a hall. `#/learn/two-leaders/3` → `#/join/learn/two-leaders/3` */
export const joinAddress = (address: string): string => `#/join/${address.replace(/^#\/?/, '')}`

/** Where the same is told on paper. `#/learn/two-leaders` → `#/handout/learn/two-leaders` */
export const handoutAddress = (address: string): string => `#/handout/${address.replace(/^#\/?/, '')}`

/** The address behind the first word of one. A scenario's link is the only one without a slash: `#/join/w1.…` → `#w1.…` */
function addressWithin(fragment: string): string {
  const rest = fragment.replace(/^#\/\w+\/?/, '')
  return /^w\d/.test(rest) ? `#${rest}` : `#/${rest}`
}

/** The whole address of a place, to be sent to others. */
export const fullAddress = (fragment: string): string => location.href.replace(/#.*$/s, '') + fragment

/** Goes to another place; to the cluster where none is named. */
export function visit(address: string): void {
  location.hash = address
}

/** The stop that the viewer left to try something in a cluster of their own; `null` if there is none to go back to. */
export const excursion = createStore<{ readonly from: string | null }>()(() => ({ from: null }))

/** Keeps the address up with what is told: each stop can be shared, and Back leads away from all of it at once. */
export function noteStop(address: string): void {
  if (location.hash !== address) history.replaceState(history.state, '', address)
}
