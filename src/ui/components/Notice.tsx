import { X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { type ToastMessage as Said, setToast, uiStore, useUiState } from '../../services/ui-state/page.ts'
import { Button } from './Button.tsx'
import './notice.css'

const STAYS_MS = 6000
/** How often to retry dismissing a toast that is hovered or focused. */
const LINGERS_MS = 1500

const dismiss = () => setToast(null)

/** Displays the current toast. It disappears after a few seconds unless it is an error, hovered or focused. */
export function Notice() {
  const notice = useUiState((state) => state.toast)
  // Screen readers announce changes only in a live region that already exists.
  return (
    <div className="notice-place" role="status" aria-live="polite">
      {notice !== null && <Toast notice={notice} />}
    </div>
  )
}

function Toast({ notice }: { notice: Said }) {
  const box = useRef<HTMLDivElement>(null)
  const bad = notice.tone === 'bad'
  useEffect(() => {
    if (bad) return
    const leave = () => {
      if (box.current?.matches(':hover, :focus-within')) timer = setTimeout(leave, LINGERS_MS)
      else if (uiStore.getState().toast === notice) dismiss()
    }
    let timer = setTimeout(leave, STAYS_MS)
    return () => clearTimeout(timer)
  }, [bad, notice])
  const { text, action } = notice
  return (
    <div className={bad ? 'notice bad' : 'notice'} ref={box}>
      <p role={bad ? 'alert' : undefined}>{text}</p>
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
      <Button small look="quiet" label="Close" onClick={dismiss}>
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}
