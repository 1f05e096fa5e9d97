import { useLayoutEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { toggleCauseList } from '#services/actions/causes.ts'
import { ToastErrorBoundary } from '../../errors/boundaries.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { lazyComponent } from '../../lazy/lazy-component.tsx'
import { useCauseList } from './use-cause-list.ts'
import './why.css'

const CauseListPopover = lazyComponent(() =>
  import('./CauseList.tsx').then((module) => module.CauseListPopover),
)

/**
 * The "Why?" button, which lists the causes of the event in the caption without moving the playhead. The list
 * stays open while the user visits the causes. The button and the list follow the surrounding font size.
 * Renders nothing before the first caption.
 * @param props.onlyWhileOpen Hides the button until something else, such as the event list, opens the list.
 */
export function WhyButton({ onlyWhileOpen = false }: { onlyWhileOpen?: boolean }) {
  const run = useRun()
  const { list, captionEvent, topic } = useCauseList()
  const trigger = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    // Close a list that was opened for the caption's event if the caption has no event to explain.
    if (list?.event === null && captionEvent === null) toggleCauseList(run)
  }, [run, list, captionEvent])
  if (list === null && (captionEvent === null || onlyWhileOpen)) return null
  const toggle = () => toggleCauseList(run, captionEvent, topic)
  return (
    <>
      <button
        type="button"
        ref={trigger}
        className="button why-button"
        title={t('List the causes of this event')}
        aria-haspopup="dialog"
        aria-expanded={list !== null}
        onClick={toggle}
      >
        {t('Why?')}
      </button>
      {list !== null && (
        <ToastErrorBoundary onError={toggle}>
          <CauseListPopover trigger={trigger} list={list} onClose={toggle} />
        </ToastErrorBoundary>
      )}
    </>
  )
}
