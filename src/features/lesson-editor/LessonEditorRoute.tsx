import { useEffect, useState } from 'react'
import { findIncludable } from '#content/built-in/find-includable.ts'
import { BLANK_LESSON } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { type LessonText, loadLessonText } from '#services/lessons/lesson-links.ts'
import { TEACH_URL_FRAGMENT } from '#services/routing/routes.ts'
import { CHUNK_LOAD_ERROR_MESSAGE } from '#services/ui-state/ui-store.ts'
import { LoadingPage } from '#ui/workspace/LoadingPage.tsx'
import { NotFoundPage } from '#ui/workspace/NotFoundPage.tsx'
import { formatBuiltInCopy } from './model/built-in-copy.ts'
import { createClusterStep } from './state/moments.ts'
import { LessonEditor } from './views/LessonEditor.tsx'

/**
 * Loads a lesson's Markdown and opens it in the editor, or shows a not-found page.
 * @param props.source What to edit:
 * - `null` or `new`: a new lesson.
 * - The ID of a saved lesson: that lesson.
 * - The ID of a built-in lesson, or a link that encodes a lesson: a copy of it.
 * - `scenario.<id>`: a lesson made from that scenario of the library.
 * @param props.stepNumber The 1-based step to select, or 0 for the title slide.
 */
export function LessonEditorRoute({
  source,
  stepNumber,
}: {
  readonly source: string | null
  readonly stepNumber: number | undefined
}) {
  // The state is `undefined` while the lesson loads, and an error message if the lesson cannot be opened.
  const [loaded, setLoaded] = useState<LessonText | string>()
  useEffect(
    () => void loadSource(source).then(setLoaded, () => setLoaded(CHUNK_LOAD_ERROR_MESSAGE)),
    [source],
  )
  if (loaded === undefined) return <LoadingPage />
  if (typeof loaded !== 'string') return <LessonEditor initial={loaded} stepNumber={stepNumber} />
  return (
    <NotFoundPage
      title={t('Lesson not found')}
      reason={loaded}
      home={{ label: t('Teach'), fragment: TEACH_URL_FRAGMENT }}
    />
  )
}

/** Resolves to the Markdown to edit, or to an error message. */
async function loadSource(source: string | null): Promise<LessonText | string> {
  if (source === null || source === 'new') {
    const steps = [{ ...createClusterStep(FRESH_SCENARIO.servers), id: 'start' }]
    return { text: formatLesson({ ...BLANK_LESSON, steps }) }
  }
  const kind = source.startsWith('scenario.') ? 'scenario' : 'lesson'
  const id = source.replace(/^scenario\./, '')
  const builtIn = findIncludable({ kind, id })
  return builtIn === undefined ? loadLessonText(source) : { text: formatBuiltInCopy(builtIn, kind) }
}
