// The links from a reason to the bug's demonstration and to the lesson.

import { BookOpen, Play } from 'lucide-react'
import type { ReactNode } from 'react'
import { getDemonstrationId } from '#content/lessons/lesson.ts'
import { EXAMPLES } from '#content/reasons/examples.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { isRuleId } from '#content/reasons/reasons.ts'
import { t } from '#core/i18n/translate.ts'
import { BUGS, listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import type { Run } from '#engine/client/run/run.ts'
import { isEmbedded } from '#services/routing/navigation.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { buildUrlAt } from '#services/sharing/public-address.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRunState } from '../../components/hooks/run-context.ts'
import { visitLesson } from './visit-lesson.ts'
import './why.css'

/** Renders the links that a reason has. A run that already has the bug is its own demonstration. */
export function ExampleLinks({ id, opener }: { id: ReasonId; opener: Run }) {
  const { bug: bugName, lesson } = EXAMPLES[id] ?? {}
  const bug = BUGS.find(({ name }) => name === bugName)
  const hasBug = useRunState(({ frame }) => {
    const clocks = frame?.servers.map(({ clockRate }) => clockRate) ?? []
    return frame !== null && listActiveBugs(frame.settings, clocks).some((active) => active === bug)
  })
  return (
    <>
      {bug && !hasBug && bug.demonstration.outcome.kind !== 'harmless' && (
        <LessonLink opener={opener} to={[getDemonstrationId(bug.name)]} title={bug.label}>
          <Play aria-hidden="true" />
          <Label short={t('See it fail')}>
            {isRuleId(id) ? t('See it fail without this rule') : t('See it fail with a bug')}
          </Label>
        </LessonLink>
      )}
      {lesson && (
        <LessonLink opener={opener} to={lesson}>
          <BookOpen aria-hidden="true" />
          <Label short={t('Lesson')}>{t('Open the lesson')}</Label>
        </LessonLink>
      )}
    </>
  )
}

/** A narrow panel shows the `short` label. */
const Label = ({ short, children }: { short: string; children: string }) => (
  <>
    <span className="why-long">{children}</span>
    <span className="why-short">{short}</span>
  </>
)

interface LessonLinkProps {
  readonly opener: Run
  readonly to: readonly [lesson: string, step?: string]
  readonly title?: string
  readonly children: ReactNode
}

/** Opens a lesson in place. An embed is too small for that, and Build Raft would lose its run, so they open a new tab. */
function LessonLink({ opener, to, title, children }: LessonLinkProps) {
  const presenting = useUiState(isPresenting)
  if (!isEmbedded() && !opener.capabilities.showsCode)
    return (
      <button type="button" title={title} onClick={() => visitLesson(opener, ...to)}>
        {children}
      </button>
    )
  // A saved page that a mail client or course site shows as `blob:` or `about:srcdoc` has no address to open again.
  if (presenting || !/^(https?|file):$/.test(location.protocol)) return null
  const app = isEmbedded() ? new URL('./', location.href) : location
  return (
    <a
      href={buildUrlAt(app.href, lessonUrlFragment(...to), { keepsLanguage: true })}
      target="_blank"
      rel="noreferrer"
      title={t('Opens in a new tab')}
    >
      {children}
    </a>
  )
}
