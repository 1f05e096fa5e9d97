import { useEffect, useState } from 'react'
import { formatLessonCopy, formatTourAsLesson } from '#content/lessons/markdown/lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { translateStepText } from '#core/scenario/stored-text.ts'
import { loadLesson } from '#services/lessons/lesson-parts.ts'
import { loadOwnLesson, type OwnLesson } from '#services/lessons/own-lessons.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import { lessonEditorUrlFragment, type RouteOfKind } from '#services/routing/routes.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { NotFoundPage } from '#ui/errors/NotFoundPage.tsx'
import { LessonEditor } from './LessonEditor.tsx'
import { LessonListPage } from './LessonListPage.tsx'
import { LESSON_TEMPLATE, NEW_LESSON_SOURCE, SCENARIO_SOURCE_PREFIX } from './template.ts'
import '#ui/components/field.css'
import './lesson-editor.css'

/** Renders the user's lessons, or the editor with one of them or with a copy of another lesson. */
export function LessonEditorRoute({ route: { source } }: { route: RouteOfKind<'lessonEditor'> }) {
  const [found, setFound] = useState<OwnLesson | string | null>()
  useEffect(() => {
    if (source !== null) loadSource(source).then(setFound, notifyChunkLoadError)
  }, [source])
  if (source === null) return <LessonListPage />
  if (found === undefined) return <div aria-busy="true" />
  if (found !== null) return <LessonEditor initial={found} />
  return (
    <NotFoundPage
      title={t('Lesson not found')}
      reason={t('This lesson is not saved in this browser. Open its file, or ask its author for a link.')}
      home={{ label: t('Your lessons'), fragment: lessonEditorUrlFragment() }}
    />
  )
}

/** Resolves to a saved lesson, to the text that a new one starts from, or to `null` if there is no such source. */
async function loadSource(source: string): Promise<OwnLesson | string | null> {
  if (source === NEW_LESSON_SOURCE) return LESSON_TEMPLATE
  const entry = findLibraryEntry(source.replace(SCENARIO_SOURCE_PREFIX, ''))
  if (source.startsWith(SCENARIO_SOURCE_PREFIX) && entry !== undefined) {
    const stops = entry.scenario.stops.map((step) => ({ ...step, text: translateStepText(step.text) }))
    return formatTourAsLesson(entry.title, { ...entry.scenario, stops }, entry.steps)
  }
  const own = loadOwnLesson(source)
  if (own !== undefined) return own
  const lesson = await loadLesson(source)
  return typeof lesson === 'string' ? null : formatLessonCopy(lesson)
}
