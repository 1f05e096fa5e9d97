/** Where lectures are made, and given. */
export const LECTURES_ADDRESS = '#/lectures'

export const lectureAddress = (id: string): string => `${LECTURES_ADDRESS}/${id}`

/** `of` is the id of a lecture made here, or what `encodeLecture` made of one; `stop` counts from 1 through all of it. */
export const talkAddress = (of: string, stop = 1): string =>
  stop === 1 ? `#/talk/${of}` : `#/talk/${of}/${stop}`

export const speakerAddress = (hall: string): string => `#/speaker/${hall}`

export type LecturePlace =
  /** All lectures made here, or one that is worked on. */
  | { readonly kind: 'lectures'; readonly id: string | null }
  | { readonly kind: 'talk'; readonly of: string; readonly stop: number }
  /** The speaker's own window, beside a hall. */
  | { readonly kind: 'speaker'; readonly hall: string }

export function lecturePlaceIn(fragment: string): LecturePlace | null {
  const [, id] = /^#\/lectures(?:\/([\w-]+))?$/.exec(fragment) ?? []
  if (id !== undefined || fragment === LECTURES_ADDRESS) return { kind: 'lectures', id: id ?? null }
  const [, hall] = /^#\/speaker\/([\w-]+)$/.exec(fragment) ?? []
  if (hall !== undefined) return { kind: 'speaker', hall }
  const [, of, stop = '1'] = /^#\/talk\/([\w.-]+)(?:\/(\d{1,4}))?$/.exec(fragment) ?? []
  return of === undefined ? null : { kind: 'talk', of, stop: Math.max(1, Number(stop)) }
}
