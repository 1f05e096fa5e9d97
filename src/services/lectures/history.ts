import type { Lecture } from '../../core/scenario/lecture.ts'
import { parseLectureFile, serializeLecture } from '../../core/scenario/lecture.ts'

/** One undo or redo step: replaces `count` parts at `start` with those in `file`, and takes its name and description. */
export interface LecturePatch {
  readonly start: number
  readonly count: number
  /** A lecture file, so that a stored patch is validated like any other input. */
  readonly file: string
}

/** Returns the patch that turns `from` into `to`. Parts are compared by identity. */
export function diffLectures(from: Lecture, to: Lecture): LecturePatch {
  const shorter = Math.min(from.parts.length, to.parts.length)
  let start = 0
  while (start < shorter && from.parts[start] === to.parts[start]) start++
  let tail = 0
  while (start + tail < shorter && from.parts.at(-1 - tail) === to.parts.at(-1 - tail)) tail++
  const parts = to.parts.slice(start, to.parts.length - tail)
  return { start, count: from.parts.length - start - tail, file: serializeLecture({ ...to, parts }) }
}

/** Returns the patched lecture, or `null` if the patch is damaged. */
export function applyLecturePatch(lecture: Lecture, { start, count, file }: LecturePatch): Lecture | null {
  const read = parseLectureFile(file)
  return read.ok
    ? { ...read.lecture, parts: lecture.parts.toSpliced(start, count, ...read.lecture.parts) }
    : null
}

/** Reads a stored stack of patches. A missing or damaged one is empty. */
export function parseLecturePatches(value: unknown): readonly LecturePatch[] {
  const isPatch = (patch: Partial<LecturePatch> | null) =>
    typeof patch?.file === 'string' && Number.isInteger(patch.start) && Number.isInteger(patch.count)
  return Array.isArray(value) && value.every(isPatch) ? value : []
}
