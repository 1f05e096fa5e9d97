import { formatTourAsLesson } from '#content/lessons/markdown/lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { translateStepText } from '#core/scenario/stored-text.ts'
import { addOwnLesson } from '#services/lessons/own-lessons.ts'
import { downloadLessonFile } from '#services/persistence/files.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lessonEditorUrlFragment } from '#services/routing/routes.ts'

/** Downloads a scenario's tour as a Markdown lesson, and offers to open it in the lesson editor. */
export function saveTourAsLesson(scenario: Scenario): void {
  const title = formatScenarioTitle(scenario.name)
  const stops = scenario.stops.map((step) => ({ ...step, text: translateStepText(step.text) }))
  const text = formatTourAsLesson(title, { ...scenario, stops })
  downloadLessonFile(title, text, {
    label: t('Open lesson'),
    run: () => navigate(lessonEditorUrlFragment(addOwnLesson(text))),
  })
}
