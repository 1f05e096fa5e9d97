// The types of the `#compiled/…` modules, which hold the Markdown content as data, in English. They are implemented
// in src/tooling/content and evaluated when the app is built, so the page does not need a parser to show them.

/** From `#compiled/course`: the lessons, in order. */
export const lessons: readonly import('./lessons/lesson.ts').Lesson[]
/** From `#compiled/lesson-index`: every built-in lesson without its text, and the import of each one of the course. */
export const index: readonly import('./built-in/lesson-index.ts').BuiltInLessonEntry[]
export const loaders: Readonly<
  Record<string, () => Promise<{ default: import('./lessons/lesson.ts').Lesson }>>
>
/** From `#compiled/challenges`: the challenges, in order. */
export const challenges: readonly import('./lessons/lesson.ts').Lesson[]
/** From `#compiled/lectures`: the longest lecture, and the others, which share its steps. */
export const fullLecture: import('./lessons/lesson.ts').Lesson
export const shortLectures: readonly import('./lessons/lesson.ts').Lesson[]
/** From `#compiled/library`: the scenarios, in order. */
export const entries: readonly import('./library/entry.ts').ScenarioLibraryEntry[]
/** From `#compiled/faq`. */
export const faq: readonly { readonly text: string; readonly lesson: string; readonly step: number }[]
/** From `#compiled/glossary`. The first of an entry's forms is its headword. */
export const terms: readonly {
  readonly word: string
  readonly forms: readonly string[]
  readonly definition: string
}[]
