// When the app runs from a saved web page, it registers the page's lessons here. A link to a lesson lacks the speaker
// notes, so opening one looks here for the full text.

import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'

const lessons: string[] = []

/** Registers the Markdown of a lesson that is embedded in the page. */
export const addWebPageLesson = (text: string): void => void lessons.push(text)

/**
 * Returns the full Markdown of the embedded lesson that equals `shared`, a link's text, apart from its
 * speaker notes.
 */
export const findWebPageLesson = (shared: string): string | undefined =>
  lessons.find((text) => removeSpeakerNotes(text) === shared)

/** Whether the page has speaker notes, which anyone who follows a link to it can then read. */
export const webPageHasNotes = (): boolean => lessons.some((text) => removeSpeakerNotes(text) !== text)
