import type { TitleSlideFields } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { leaveTitleSlide } from '#services/lesson-player/title-slide.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { lazyPane } from '../../components/lazy/lazy-component.tsx'
import './lesson.css'

/** Loaded on demand, because built-in lessons have a title slide only in present mode. */
const TitleSlide = lazyPane(() => import('./TitleSlide.tsx').then((module) => module.TitleSlide))

/** What a reader sees before a lesson's first step: the title slide, and a button that starts the lesson. */
export function TitlePage({
  lesson,
  hotkey,
}: {
  readonly lesson: TitleSlideFields
  readonly hotkey: string | undefined
}) {
  const run = useRun()
  return (
    <main className="lesson-title-page">
      <div>
        <TitleSlide {...lesson} heading="h2" />
      </div>
      <Button variant="primary" hotkey={hotkey} onClick={() => leaveTitleSlide(run)}>
        {t('Start')}
      </Button>
    </main>
  )
}
