// The links from a reason to the bug's demonstration and to the lesson. In Explore, they open in place and leave a way
// back. Any other view has something to lose, such as a lecture's slide, so there they open in a new tab.

import { BookOpen, Play } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { EXAMPLES } from '#content/reasons/examples.ts'
import { isRuleId, type ReasonId } from '#content/reasons/reasons.ts'
import { t } from '#core/i18n/translate.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { BUGS, listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { isStandaloneSimulator } from '#services/routing/navigation.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { buildUrlAt } from '#services/sharing/public-address.ts'
import { notifyChunkLoadError, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { playDemonstration } from './play-demonstration.ts'
import { visitLesson } from './way-back.ts'
import './why.css'

/** Renders the links that a reason has. A run that already has the bug is its own demonstration. */
export function ExampleLinks({ id }: { id: ReasonId }) {
  const run = useRun()
  const opensInPlace =
    useUiState(({ mode }) => mode.display === 'normal' && mode.comparison === null) && isStandaloneSimulator()
  const { bug: bugName, lesson } = EXAMPLES[id] ?? {}
  const bug = BUGS.find(({ name }) => name === bugName)
  const hasBug = useRunState(({ frame }) => {
    const clocks = frame?.servers.map(({ clockRate }) => clockRate) ?? []
    return frame !== null && listActiveBugs(frame.settings, clocks).some((active) => active === bug)
  })
  const bugLabel = (
    <Label icon={<Play aria-hidden="true" />} short={t('See it fail')}>
      {isRuleId(id) ? t('See it fail without this rule') : t('See it fail with a bug')}
    </Label>
  )
  const lessonLabel = (
    <Label icon={<BookOpen aria-hidden="true" />} short={t('Lesson')}>
      {t('Open the lesson')}
    </Label>
  )
  const harmfulBug = hasBug || bug?.demonstration.outcome.kind === 'harmless' ? undefined : bug
  if (opensInPlace)
    return (
      <>
        {harmfulBug && (
          <button
            type="button"
            title={harmfulBug.label}
            onClick={() => void playDemonstration(run, harmfulBug)}
          >
            {bugLabel}
          </button>
        )}
        {lesson && (
          <button type="button" onClick={() => visitLesson(run, ...lesson)}>
            {lessonLabel}
          </button>
        )}
      </>
    )
  return (
    <>
      {harmfulBug && (
        <DemonstrationLink key={harmfulBug.name} bug={harmfulBug}>
          {bugLabel}
        </DemonstrationLink>
      )}
      {lesson && <NewTabLink fragment={lessonUrlFragment(...lesson)}>{lessonLabel}</NewTabLink>}
    </>
  )
}

/** A narrow panel shows the `short` label. */
const Label = ({ icon, short, children }: { icon: ReactNode; short: string; children: string }) => (
  <>
    {icon}
    <span className="why-long">{children}</span>
    <span className="why-short">{short}</span>
  </>
)

function DemonstrationLink({ bug, children }: { bug: Bug; children: ReactNode }) {
  const [fragment, setFragment] = useState<string | null>(null)
  useEffect(() => {
    import('#content/algorithm/demonstrations/explain-demonstration.ts')
      .then(({ explainDemonstration }) => encodeScenarioLink(explainDemonstration(bug), null))
      .then(setFragment, notifyChunkLoadError)
  }, [bug])
  return fragment && <NewTabLink fragment={fragment}>{children}</NewTabLink>
}

function NewTabLink({ fragment, children }: { fragment: string; children: ReactNode }) {
  // A saved page that a mail client or course site shows as `blob:` or `about:srcdoc` has no address to open again.
  if (!/^(https?|file):$/.test(location.protocol)) return null
  const app = 'embedded' in document.documentElement.dataset ? new URL('./', location.href) : location
  return (
    <a
      href={buildUrlAt(app.href, fragment, { keepsLanguage: true })}
      target="_blank"
      rel="noreferrer"
      title={t('Opens in a new tab')}
    >
      {children}
    </a>
  )
}
