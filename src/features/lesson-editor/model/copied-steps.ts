// The clipboard format for steps that are copied in the lesson editor. They are written as a Markdown lesson file of
// their own, with their simulated runs, notes and images. A comment in its front matter holds a checksum, because
// Markdown that has lost its end is often still valid:
//
//   ---
//   # Steps copied from Whitewater, checksum 1x9k2f
//   title: …

import { embedImages, extractImages, MAX_LESSON_FILE_BYTES } from '#content/lessons/image-text.ts'
import { moveToSection } from '#content/lessons/include.ts'
import { BLANK_LESSON, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { Hasher } from '#core/base/hash.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { type Draft, listSelectedSteps, selectsWholeSections } from './edits.ts'

const FRONT_MATTER_START = '---\n'
const HEADER_START = `${FRONT_MATTER_START}# Steps copied from Whitewater, checksum `

/** Steps that were read from the clipboard. */
export interface CopiedSteps {
  readonly steps: readonly LessonStep[]
  /** The data URLs of their images, by ID. */
  readonly images: ReadonlyMap<string, string>
}

/** Returns the selected steps as a lesson's text, without image data. Only whole sections keep their headings. */
export function formatSelectedSteps(draft: Draft): string {
  const selected = listSelectedSteps(draft)
  const steps = selectsWholeSections(draft) ? selected : selected.map((step) => moveToSection(step, ''))
  return formatLesson({ ...BLANK_LESSON, title: draft.lesson.title, steps })
}

/**
 * Adds the images and the checksum to the result of `formatSelectedSteps`.
 * @param findUrl Returns the data URL of an image. An image without one is written as a reference, with no data.
 */
export function toClipboardText(text: string, findUrl: (id: string) => string | null | undefined): string {
  const body = embedImages(text, findUrl).slice(FRONT_MATTER_START.length)
  return `${HEADER_START}${computeChecksum(body)}\n${body}`
}

/** Reads untrusted clipboard text. Returns an error message unless it is an intact result of `toClipboardText`. */
export function parseClipboardText(pasted: string): CopiedSteps | string {
  const isTooLong = pasted.length > MAX_LESSON_FILE_BYTES
  // Windows changes the line endings of text on the clipboard.
  const file = isTooLong ? null : pasted.replaceAll('\r\n', '\n').trimStart()
  if (file === null || !file.startsWith(HEADER_START))
    return t(
      /* id: noStepsToPaste */ 'The clipboard has no slides. Select a slide’s thumbnail and copy it first.',
    )
  const [checksum = ''] = file.slice(HEADER_START.length).split('\n', 1)
  const body = file.slice(`${HEADER_START}${checksum}\n`.length)
  if (checksum !== computeChecksum(body))
    return t(
      /* id: copiedStepsDamaged */ 'The copied slides are incomplete or have been changed. Copy them again.',
    )
  const { text, images } = extractImages(FRONT_MATTER_START + body)
  const parsed = parseLessonFile(text)
  // `missing` lists the built-in steps that the text refers to but that do not exist.
  if (parsed.ok && parsed.missing.length === 0) return { steps: parsed.lesson.steps, images }
  return joinSentences(
    t(/* id: copiedStepsUnreadable */ 'The copied slides could not be read.'),
    parsed.ok ? (parsed.lesson.notice ?? '') : parsed.sentence,
  )
}

/** Ignores white space, which the clipboard and other programs may change. */
const computeChecksum = (body: string): string =>
  new Hasher().string(body.replace(/\s+/g, '')).value().toString(36)
