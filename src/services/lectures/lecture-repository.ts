import { isJsonObject } from '#core/scenario/encoding/codec.ts'
import { type Lecture, parseLectureFile, serializeLecture } from '#core/scenario/lecture.ts'
import { DocumentRepository } from '../persistence/repository.ts'

/** A lecture's version vector: maps the ID of each tab that edited it to the time of its last edit. */
type VersionVector = Readonly<Record<string, number>>

/** A lecture saved in this browser, with its version and undo history. */
export interface SavedLecture {
  readonly id: string
  /** When the lecture was last changed, in ms since the Unix epoch. */
  readonly savedAt: number
  readonly lecture: Lecture
  readonly version: VersionVector
  /** The stack of patches that undo past edits. The last patch is applied first. */
  readonly undo: readonly LecturePatch[]
  readonly redo: readonly LecturePatch[]
}

/** A lecture as stored in IndexedDB. */
export interface LectureRecord {
  readonly id: string
  readonly savedAt: number
  readonly file: string
  readonly version: VersionVector
  readonly undo: unknown
  readonly redo: unknown
}

/** Serializes a lecture for storage. */
export const toLectureRecord = ({ lecture, ...rest }: SavedLecture): LectureRecord => ({
  ...rest,
  file: serializeLecture(lecture),
})

/** Parses a stored lecture; `null` if its file is unreadable. */
export function fromLectureRecord(record: LectureRecord): SavedLecture | null {
  const { id, savedAt, file, undo, redo } = record
  const read = parseLectureFile(file)
  if (!read.ok) return null
  return {
    id,
    savedAt,
    lecture: read.lecture,
    version: record.version,
    undo: parseLecturePatches(undo),
    redo: parseLecturePatches(redo),
  }
}

/** Whether the first version of a lecture includes every edit that the second one has. */
export const versionVectorIncludes = (version: VersionVector, other: VersionVector): boolean =>
  Object.entries(other).every(([writer, count]) => (version[writer] ?? 0) >= count)

function isLectureRecord(value: unknown): value is LectureRecord {
  const { id, savedAt, file, version } = (value ?? {}) as Record<string, unknown>
  return (
    typeof id === 'string' &&
    Number.isFinite(savedAt) &&
    isJsonObject(version) &&
    Object.values(version).every(Number.isFinite) &&
    typeof file === 'string' &&
    parseLectureFile(file).ok
  )
}

/** The lectures saved in this browser. */
export const lectureRepository = new DocumentRepository('whitewater-lectures', {
  isValid: isLectureRecord,
  supersedes: (record, other) => versionVectorIncludes(record.version, other.version),
})

/** One undo or redo step for a lecture. It replaces a range of parts, and sets the name and description. */
export interface LecturePatch {
  readonly start: number
  readonly count: number
  /** The new parts, name and description, serialized as a lecture file. */
  readonly file: string
}

/** Returns the patch that turns the first lecture into the second. Parts are compared with `===`. */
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

/** Validates a stored undo or redo stack. Returns an empty stack if `value` is missing or malformed. */
function parseLecturePatches(value: unknown): readonly LecturePatch[] {
  const isPatch = (patch: Partial<LecturePatch> | null) =>
    typeof patch?.file === 'string' && Number.isInteger(patch.start) && Number.isInteger(patch.count)
  return Array.isArray(value) && value.every(isPatch) ? value : []
}
