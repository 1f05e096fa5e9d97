import { X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { page, type Notice as Said, setNotice, usePage } from '../../services/ui-state/page.ts'
import { Button } from './Button.tsx'
import './notice.css'

const STAYS_MS = 6000
/** How soon it goes when neither pointer nor focus is on it any longer. */
const LINGERS_MS = 1500

const dismiss = () => setNotice(null)

/** What the page has to say. It goes by itself, unless it is bad news, or the pointer or the focus is on it. */
export function Notice() {
  const notice = usePage((state) => state.notice)
  // The live region is there before anything is said in it: else it would not be read out.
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
      else if (page.getState().notice === notice) dismiss()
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
