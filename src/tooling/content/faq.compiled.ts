import { RECAP_ID } from '#content/lessons/markdown/fields.ts'
import { readMap, textSyntax, unknownName } from '#content/lessons/markdown/syntax.ts'
import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'

/** The IDs of each lesson's steps, by the lesson's ID. */
const stepIds = new Map(
  listContentFiles(CONTENT_PATHS.course).map((path) =>
    readContentFile(path, ({ frontMatter, sections }) => [
      textSyntax.read(readMap(frontMatter).get('id') ?? frontMatter),
      sections.map(({ id }) => id).filter((id) => id !== RECAP_ID),
    ]),
  ),
)

/** The questions in English. A section's text links to the step that answers it, as in `[…](…/lesson.md#step)`. */
export const faq = readContentFile(CONTENT_PATHS.faq, ({ sections }) =>
  sections.map(({ title, paragraphs, line }) => {
    const [, lesson = '', step = ''] = /([\w-]+)\.md#([\w-]+)\)$/.exec(paragraphs[0] ?? '') ?? []
    const ids = stepIds.get(lesson) ?? unknownName(line, lesson, [...stepIds.keys()])
    return { text: title, lesson, step: ids.indexOf(step) + 1 || unknownName(line, step, ids) }
  }),
)
