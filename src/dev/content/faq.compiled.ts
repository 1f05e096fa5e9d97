// Reads the frequently asked questions from Markdown. Each is a heading, and a link to the lesson step that answers it:
//
//   ## Can there be two leaders at the same time? {#two-leaders-at}
//   [Can there be two leaders?](course/elections/two-leaders.md#two-terms)
//
// Runs at build time: the app imports only the resulting data, as `#compiled/faq`.

import { RECAP_ID } from '#content/lessons/markdown/fields.ts'
import { readMap, textSyntax, unknownName } from '#content/lessons/markdown/syntax.ts'
import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'

/** The IDs of each lesson's steps, by the lesson's ID. Every section of a lesson but its recap is a step. */
const stepIdsByLesson = new Map(
  listContentFiles(CONTENT_PATHS.course).map((path) =>
    readContentFile(path, ({ frontMatter, sections }) => [
      textSyntax.read(readMap(frontMatter).get('id') ?? frontMatter),
      sections.map(({ id }) => id).filter((id) => id !== RECAP_ID),
    ]),
  ),
)

/** The questions in English, each with a lesson's ID and the number of the step in that lesson, counted from 1. */
export const faq = readContentFile(CONTENT_PATHS.faq, ({ sections }) =>
  sections.map(({ title, paragraphs, line }) => {
    const [, lessonId = '', stepId = ''] = /([\w-]+)\.md#([\w-]+)\)$/.exec(paragraphs[0] ?? '') ?? []
    // `unknownName` throws, so a broken link fails the build.
    const stepIds = stepIdsByLesson.get(lessonId) ?? unknownName(line, lessonId, [...stepIdsByLesson.keys()])
    if (!stepIds.includes(stepId)) unknownName(line, stepId, stepIds)
    return { text: title, lesson: lessonId, step: stepIds.indexOf(stepId) + 1 }
  }),
)
