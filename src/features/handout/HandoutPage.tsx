import { ChevronLeft, Printer } from 'lucide-react'
import { useEffect, useState } from 'react'
import { listScenes } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { navigate } from '#services/routing/navigation.ts'
import { WithServerNames } from '#ui/cluster/WithServerNames.tsx'
import { Button } from '#ui/components/Button.tsx'
import { ReloadButton } from '#ui/errors/FatalErrorScreen.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { useNotice } from '#ui/hooks/use-notice.ts'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import { type Handout, HandoutSheets } from './HandoutSheets.tsx'
import { captureHandoutSteps, loadLessonForHandout } from './handout-content.ts'
import './handout.css'

/** Shows a printable handout for the lesson or scenario at a URL fragment. */
export function HandoutPage({ fragment }: { fragment: string }) {
  const handout = useHandout(fragment)
  const isReady = handout !== null && typeof handout !== 'string'
  useNotice((isReady && handout.notice) || '')
  const [settled, setSettled] = useState<readonly number[]>([])
  const canPrint =
    isReady && handout.steps.every(({ step }, i) => step.experiment === undefined || settled.includes(i))
  return (
    <div className="handout">
      <SiteHeader
        toolbar={
          <>
            <Button variant="quiet" onClick={() => navigate(fragment)}>
              <ChevronLeft aria-hidden="true" /> {t('Back')}
            </Button>
            <h1>{t('Handout')}</h1>
            <Button variant="primary" disabled={!canPrint} onClick={() => print()}>
              <Printer aria-hidden="true" /> {t('Print')}
            </Button>
          </>
        }
      />
      <main aria-busy={handout === null}>
        {isReady ? (
          <WithServerNames scenario={listScenes(handout.lesson)[0] ?? DEFAULT_SCENARIO}>
            <HandoutSheets {...handout} onFigureSettled={(index) => setSettled((all) => [...all, index])} />
          </WithServerNames>
        ) : (
          <p className="handout-loading">
            {handout ?? t('Simulating…')} {handout !== null && <ReloadButton />}
          </p>
        )}
      </main>
    </div>
  )
}

/**
 * Builds the printable handout for a URL fragment. Returns `null` while loading and an error message on
 * failure.
 */
function useHandout(fragment: string): Handout | string | null {
  const mainRun = useRun()
  const [handout, setHandout] = useState<Handout | string | null>(null)
  useEffect(() => {
    let isCanceled = false
    void buildHandout(fragment, mainRun)
      .catch(() => t('The handout could not be created. Reload the page to try again.'))
      .then((result) => {
        if (!isCanceled) setHandout(result)
      })
    return () => {
      isCanceled = true
    }
  }, [fragment, mainRun])
  return handout
}

async function buildHandout(fragment: string, mainRun: Run): Promise<Handout | string> {
  const source = await loadLessonForHandout(fragment, mainRun)
  if (typeof source === 'string') return source
  return { ...source, steps: await captureHandoutSteps(source.lesson) }
}
