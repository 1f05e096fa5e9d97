import { X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { setToast, type ToastMessage, uiStore, useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from './Button.tsx'
import './toast.css'

const MIN_DURATION_MS = 6000
/** A long toast stays for as long as a caption would, at 20 characters a second. */
const MS_PER_CHARACTER = 50
/** How often to retry dismissing a toast that is hovered or focused. */
const DISMISS_RETRY_MS = 1500

const dismiss = () => setToast(null)

/** Displays the current toast. It disappears after a few seconds unless it is an error, hovered or focused. */
export function ToastRegion() {
  const toast = useUiState((state) => state.toast)
  // Render the container even without a toast: screen readers announce changes only in an existing live region.
  return (
    <div className="toast-container" role="status" aria-live="polite">
      {toast !== null && <ToastCard toast={toast} />}
    </div>
  )
}

function ToastCard({ toast }: { toast: ToastMessage }) {
  const box = useRef<HTMLDivElement>(null)
  const isError = toast.tone === 'bad'
  useEffect(() => {
    if (isError) return
    const tryDismiss = () => {
      if (box.current?.matches(':hover, :focus-within')) timer = setTimeout(tryDismiss, DISMISS_RETRY_MS)
      else if (uiStore.getState().toast === toast) dismiss()
    }
    let timer = setTimeout(tryDismiss, Math.max(MIN_DURATION_MS, MS_PER_CHARACTER * toast.text.length))
    return () => clearTimeout(timer)
  }, [isError, toast])
  const { text, action } = toast
  return (
    <div className={isError ? 'toast bad' : 'toast'} ref={box}>
      <p role={isError ? 'alert' : undefined}>{text}</p>
      {action !== null && (
        <Button
          small
          singleClick
          onClick={() => {
            dismiss()
            action.run()
          }}
        >
          {action.label}
        </Button>
      )}
      <Button small variant="quiet" label={t('Close')} onClick={dismiss}>
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}
