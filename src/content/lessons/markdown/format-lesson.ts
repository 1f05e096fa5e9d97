import { t } from '#core/i18n/translate.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import type { Lesson, LessonStepDetails } from '../lesson.ts'
import { formatFrontMatter, formatSection } from './document.ts'
import { frontMatterSyntax, RECAP_ID, stepFieldsSyntax } from './fields.ts'
import { omitSolutions } from './goal.ts'
import { writeQuestion } from './questions.ts'
import { formatScenes } from './scene.ts'
import type { YamlData } from './yaml.ts'

/** Formats a lesson as the Markdown file that `readLesson` reads. Fields with their default values are left out. */
export function formatLesson(lesson: Lesson): string {
  const { scenes, recap, chapter, ...fields } = lesson
  const frontMatter = omitEmpty(frontMatterSyntax.write({ ...fields, ...(chapter !== null && { chapter }) }))
  const blocks = formatScenes(scenes.map(({ scenario }) => omitSolutions(scenario)))
  const parts = [formatFrontMatter(frontMatter, ['sources'])]
  let section = ''
  for (const [i, { scenario, steps }] of scenes.entries()) {
    for (const [j, details] of steps.entries()) {
      if (details.section !== section) parts.push(`# ${details.section}`)
      section = details.section
      if (j === 0) parts.push(['```scenario', ...(blocks[i] ?? []), '```'].join('\n'))
      parts.push(formatStep(scenario.stops[j] as TourStep, details))
    }
  }
  const paragraphs = [recap.map((item) => `- ${item}`).join('\n')]
  if (recap.length > 0) parts.push(formatSection({ id: RECAP_ID, title: t('Recap'), paragraphs }))
  return `${parts.join('\n\n')}\n`
}

function formatStep(step: TourStep, details: LessonStepDetails) {
  const { id, title, claims, rules, teaches, isPrediction, omits, deadEnd } = details
  const { at, skip, text, targets, shows, question, notes } = step
  const { fields: questionFields, ...questionText } = question === null ? {} : writeQuestion(question)
  const fields = stepFieldsSyntax.write({
    at,
    ...(skip !== null && { skip }),
    ...(shows.length > 0 && { focus: shows }),
    ...(targets.length > 0 && { highlight: targets }),
    ...(omits && { omit: omits }),
    ...(rules.length > 0 && { rules }),
    ...(teaches.length > 0 && { teaches }),
    ...(isPrediction && { predict: true }),
    ...questionFields,
    ...(deadEnd && { deadEnd }),
    ...(Object.keys(claims).length > 0 && { expect: claims }),
  })
  return formatSection(
    { id, title, paragraphs: [text], prompt: question?.text ?? null, ...questionText, notes },
    fields,
  )
}

const omitEmpty = (fields: Readonly<Record<string, YamlData>>) =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== '' && value !== '0'))
