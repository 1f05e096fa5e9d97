import { Download, Printer } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import { navigate } from '#services/routing/navigation.ts'
import { printUrlFragment } from '#services/routing/routes.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import type { FeatureSlotProps } from '#ui/extensions/registry.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useLinkReach } from '#ui/hooks/use-link-reach.ts'
import { NO_LINKS_MESSAGE } from './no-links-message.ts'
import './slide-export-panel.css'

type Status =
  | { readonly kind: 'idle' }
  /** `done` is a fraction from 0 to 1. */
  | { readonly kind: 'working'; readonly done: number }
  | { readonly kind: 'saved' | 'failed'; readonly message: string }

/** The buttons of a Share dialog that save slides as PowerPoint or print them. Closing it cancels the export. */
export function SlideExportPanel({ getSource }: FeatureSlotProps['slideExport']) {
  const { status, save, cancel } = usePowerPointExport(getSource)
  const isLocal = useLinkReach().kind === 'local'
  const isWorking = status.kind === 'working'
  const print = () => {
    closeDialog()
    navigate(printUrlFragment(getSource()))
  }
  return (
    <section className="dialog-section slide-export">
      <h3>{t('Slides')}</h3>
      <p>{t('A question and its answer are two slides. The PowerPoint file includes the speaker notes.')}</p>
      {isLocal && <p>{NO_LINKS_MESSAGE}</p>}
      <div className="button-row" aria-busy={isWorking}>
        {/* One button both starts and cancels, so that it keeps the focus. */}
        <Button singleClick onClick={isWorking ? cancel : () => void save()}>
          {!isWorking && <Download aria-hidden="true" />} {isWorking ? t('Cancel') : 'PowerPoint'}
        </Button>
        {isWorking ? (
          <progress value={status.done} aria-label={t('Preparing the slides')} />
        ) : (
          <Button onClick={print}>
            <Printer aria-hidden="true" /> {t('Print / PDF')}
          </Button>
        )}
      </div>
      <p role="status" data-status={status.kind}>
        {'message' in status && status.message}
      </p>
    </section>
  )
}

function usePowerPointExport(getSource: () => string) {
  const mainRun = useRun()
  const [status, setStatus] = useState<Status>({ kind: 'idle' })
  const active = useRef<AbortController | null>(null)
  useEffect(() => () => active.current?.abort(), [])
  const cancel = () => {
    active.current?.abort()
    setStatus({ kind: 'idle' })
  }
  const save = async () => {
    active.current = new AbortController()
    const { signal } = active.current
    const report = (next: Status) => signal.aborted || setStatus(next)
    report({ kind: 'working', done: 0 })
    try {
      const [{ loadDeck }, { exportPowerPoint }] = await Promise.all([
        import('./deck.ts'),
        import('./export-powerpoint.tsx'),
      ])
      const deck = await loadDeck(getSource(), mainRun)
      if (typeof deck === 'string') return void report({ kind: 'failed', message: deck })
      const file = await exportPowerPoint(deck, {
        signal,
        onProgress: (done) => report({ kind: 'working', done }),
      })
      signal.throwIfAborted()
      const name = `${toFileNameStem(deck.lesson.title) ?? 'lesson'}.pptx`
      downloadFile(name, file, file.type)
      report({ kind: 'saved', message: t('Saved as {name}', { name }) })
    } catch {
      report({
        kind: 'failed',
        message: t(
          /* id: powerPointFailed */ 'The PowerPoint file could not be created. Check your connection and reload the page, or print the slides instead.',
        ),
      })
    }
  }
  return { status, save, cancel }
}
