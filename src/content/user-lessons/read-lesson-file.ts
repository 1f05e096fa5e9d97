import { EventBudgetError, spendEvents, withEventBudget } from '#analysis/goals/event-budget.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { loadBuiltInLesson } from '../built-in/lesson-index.ts'
import type { BuiltInId, Lesson } from '../lessons/lesson.ts'
import { parseMarkdownDocument } from '../lessons/markdown/document.ts'
import { MarkdownError } from '../lessons/markdown/error.ts'
import { describeUnsupportedImage } from '../lessons/markdown/fields.ts'
import { type FindIncludable, FULL_LECTURE, readIncludeSource } from '../lessons/markdown/include.ts'
import { type ParsedLesson, parseLesson } from '../lessons/markdown/parse-lesson.ts'

/** How many events checking a user's lesson in the editor may simulate. */
export const MAX_LESSON_EVENTS = 300_000

/** How many events reading a lesson may simulate, which any link can make the page do. The whole course needs 6,000. */
const MAX_READING_EVENTS = 100_000
/** How many characters can be parsed in about the time of one event. */
const CHARACTERS_PER_EVENT = 2

/**
 * Calls a function that parses all the lessons of an assignment. Once they have together cost as much as
 * three of the longest, the rest are rejected at once.
 */
export const withSharedLessonBudget = <T>(parseAll: () => T): T =>
  withEventBudget(3 * MAX_READING_EVENTS, parseAll)

/** Says that a lesson exceeds its budget of events. */
export const describeLongLesson = (): string =>
  t(
    /* id: lessonSimulatesTooMuch */ 'This lesson takes too long to simulate, so it was not checked. Use earlier times, shorter waits or fewer commands.',
  )

/** A mistake in a lesson file: its 1-based line, and a sentence for the author. */
export interface LessonMistake {
  readonly line: number
  readonly sentence: string
}

/** A parsed lesson, or the first mistake in its file. */
export type LessonFileResult =
  ({ readonly ok: true } & ParsedLesson) | ({ readonly ok: false } & LessonMistake)

/**
 * Like `parseLessonFile`, but downloads only the built-in lessons that the file includes. Rejects if that fails.
 */
export async function loadLessonFile(text: string): Promise<LessonFileResult> {
  const toKey = ({ kind, id }: BuiltInId) => `${kind} ${id}`
  const loaded = new Map<string, Lesson | undefined>()
  await Promise.all(
    listSources(text).map(async (source) => loaded.set(toKey(source), await loadIncludable(source))),
  )
  // The lectures share a file, and one of them stands in for the others.
  if ([...loaded.values()].some((lesson) => lesson?.isDeck))
    loaded.set(toKey(FULL_LECTURE), await loadIncludable(FULL_LECTURE))
  return readLessonFile(text, (source) => loaded.get(toKey(source)))
}

function listSources(text: string): BuiltInId[] {
  try {
    return text.length > MAX_LESSON_FILE_LENGTH
      ? []
      : parseMarkdownDocument(text).includes.map(readIncludeSource)
  } catch {
    // `readLessonFile` reports the mistake.
    return []
  }
}

async function loadIncludable({ kind, id }: BuiltInId): Promise<Lesson | undefined> {
  if (kind === 'lesson') return loadBuiltInLesson(id)
  return (await import('../built-in/library-lessons.ts')).LIBRARY_LESSONS.find((lesson) => lesson.id === id)
}

/** Parses an untrusted lesson file. The lesson belongs to no chapter of the course. Mistakes are returned, not thrown. */
export function readLessonFile(text: string, findIncludable: FindIncludable): LessonFileResult {
  if (text.length > MAX_LESSON_FILE_LENGTH) {
    const lines = text.slice(0, MAX_LESSON_FILE_LENGTH).split('\n')
    const sentence = lines.at(-1)?.includes('data:image/')
      ? describeUnsupportedImage()
      : t('A lesson can have at most {limit} characters.', { limit: MAX_LESSON_FILE_LENGTH })
    return { ok: false, line: lines.length, sentence }
  }
  try {
    // This counts only within `withSharedLessonBudget`.
    spendEvents(text.length / CHARACTERS_PER_EVENT)
    const document = parseMarkdownDocument(text)
    const parsed = withEventBudget(MAX_READING_EVENTS, () => parseLesson(document, findIncludable))
    return { ok: true, ...parsed, lesson: { ...parsed.lesson, chapter: null, isDeck: true } }
  } catch (error) {
    if (error instanceof MarkdownError) return { ok: false, line: error.line, sentence: error.message }
    if (error instanceof EventBudgetError) return { ok: false, line: 1, sentence: describeLongLesson() }
    // A long enough text can exhaust the stack of a regular expression.
    if (error instanceof RangeError)
      return { ok: false, line: 1, sentence: t('This file could not be read.') }
    throw error
  }
}

/** Formats a mistake with its line. */
export const describeLessonMistake = ({ line, sentence }: LessonMistake): string =>
  t(/* id: lessonMistake */ 'Line {line}: {sentence}', { line, sentence })
