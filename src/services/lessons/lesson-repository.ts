// How the user's lessons are stored in the browser: the record's format, its validation, and the text patches
// that make up its undo history. Several tabs can edit one lesson, so each record has a version vector to
// detect conflicts.

import { DocumentRepository } from '../persistence/repository.ts'
import { isNumberRecord, pickNewer, type VersionVector } from '../persistence/version-vector.ts'
import type { IncludedSteps } from './included-changes.ts'

/** A lesson saved in this browser, with its version and undo history. */
export interface SavedLesson {
  readonly id: string
  /** When the lesson was last changed, in ms since the Unix epoch. */
  readonly savedAt: number
  /** When the lesson was added, in the same unit. Version 1.3 and earlier did not record it. */
  readonly createdAt?: number | undefined
  /** Set if a backup has added this version beside the one that the browser had. */
  readonly isFromBackup?: true
  /** The Markdown, which is kept even while it has mistakes. */
  readonly text: string
  readonly version: VersionVector
  /** The stack of patches that undo past edits. The last patch is applied first. */
  readonly undo: readonly TextPatch[]
  readonly redo: readonly TextPatch[]
  /**
   * Checksums of the built-in steps that `text` included when the editor last parsed it, to detect later
   * updates to those steps. Absent if `text` has changed since without being parsed.
   */
  readonly included?: IncludedSteps | undefined
}

const isPatch = (patch: Partial<TextPatch> | null): boolean =>
  typeof patch?.text === 'string' && Number.isInteger(patch.start) && Number.isInteger(patch.length)

/** Checks the shape of a stored lesson, without parsing its text. */
export function isSavedLesson(value: unknown): value is SavedLesson {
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
  merge: (record, other) => pickNewer(record, other, ({ version }) => version),
})

/** One entry of the undo or redo stack. It replaces `length` characters from `start` on with `text`. */
export interface TextPatch {
  readonly start: number
  readonly length: number
  readonly text: string
}

/** Returns the patch that turns `from` into `to`, by replacing what lies between their common prefix and suffix. */
export function diffText(from: string, to: string): TextPatch {
  const shorterLength = Math.min(from.length, to.length)
  let prefixLength = 0
  while (prefixLength < shorterLength && from[prefixLength] === to[prefixLength]) prefixLength++
  const maxSuffixLength = shorterLength - prefixLength
  let suffixLength = 0
  while (suffixLength < maxSuffixLength && from.at(-1 - suffixLength) === to.at(-1 - suffixLength))
    suffixLength++
  return {
    start: prefixLength,
    length: from.length - prefixLength - suffixLength,
    text: to.slice(prefixLength, to.length - suffixLength),
  }
}

/** Returns the patched text. */
export const applyTextPatch = (from: string, { start, length, text }: TextPatch): string =>
  from.slice(0, start) + text + from.slice(start + length)

/** Yields a lesson's text, and every text that undo or redo can bring back. */
export function* listLessonTexts({ text, undo, redo }: SavedLesson): Generator<string> {
  yield text
  for (const stack of [undo, redo]) {
    let version = text
    for (const patch of stack.toReversed()) {
      version = applyTextPatch(version, patch)
      yield version
    }
  }
}
