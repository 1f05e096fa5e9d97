import { isJsonObject } from '#core/scenario/encoding/codec.ts'
import { DocumentRepository } from '../persistence/repository.ts'
import type { IncludedSteps } from './included-changes.ts'

/** A lesson's version vector: maps the ID of each tab that edited it to the time of its last edit. */
type VersionVector = Readonly<Record<string, number>>

/** A lesson saved in this browser, with its version and undo history. */
export interface SavedLesson {
  readonly id: string
  /** When the lesson was last changed, in ms since the Unix epoch. */
  readonly savedAt: number
  /** The Markdown, which is kept even while it has mistakes. */
  readonly text: string
  readonly version: VersionVector
  /** The stack of patches that undo past edits. The last patch is applied first. */
  readonly undo: readonly TextPatch[]
  readonly redo: readonly TextPatch[]
  /** What `text` included when it was last open in the editor, unless it has been changed without parsing it since. */
  readonly included?: IncludedSteps | undefined
}

/** Whether the first version of a lesson includes every edit that the second one has. */
export const versionVectorIncludes = (version: VersionVector, other: VersionVector): boolean =>
  Object.entries(other).every(([writer, count]) => (version[writer] ?? 0) >= count)

const isNumberRecord = (value: unknown): boolean =>
  isJsonObject(value) && Object.values(value).every(Number.isFinite)

const isPatch = (patch: Partial<TextPatch> | null): boolean =>
  typeof patch?.text === 'string' && Number.isInteger(patch.start) && Number.isInteger(patch.length)

function isSavedLesson(value: unknown): value is SavedLesson {
  const { id, savedAt, text, version, undo, redo, included = {} } = (value ?? {}) as Record<string, unknown>
  return (
    typeof id === 'string' &&
    Number.isFinite(savedAt) &&
    typeof text === 'string' &&
    [version, included].every(isNumberRecord) &&
    [undo, redo].every((stack) => Array.isArray(stack) && stack.every(isPatch))
  )
}

/** The lessons saved in this browser. */
export const lessonRepository = new DocumentRepository('whitewater-lessons', {
  isValid: isSavedLesson,
  supersedes: (record, other) => versionVectorIncludes(record.version, other.version),
})

/** One undo or redo step. It replaces `length` characters from `start` on with `text`. */
export interface TextPatch {
  readonly start: number
  readonly length: number
  readonly text: string
}

/** Returns the patch that turns the first text into the second. */
export function diffText(from: string, to: string): TextPatch {
  const shorter = Math.min(from.length, to.length)
  let start = 0
  while (start < shorter && from[start] === to[start]) start++
  let tail = 0
  while (start + tail < shorter && from.at(-1 - tail) === to.at(-1 - tail)) tail++
  return { start, length: from.length - start - tail, text: to.slice(start, to.length - tail) }
}

/** Returns the patched text. */
export const applyTextPatch = (from: string, { start, length, text }: TextPatch): string =>
  from.slice(0, start) + text + from.slice(start + length)
