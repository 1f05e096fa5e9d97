import { X } from 'lucide-react'
import { togglePresenting, usePage } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Notice } from '../../ui/components/Notice.tsx'
import { leave } from './state/keep.ts'
import { shareBoth } from './state/share.ts'
import { useChange } from './use-change.ts'
import { usePair } from './use-pair.ts'
import '../../ui/workspace/header.css'

/** What is asked here, and the way back. */
export function Head() {
  const pair = usePair()
  const { question } = useChange()
  const title = usePage(({ mode }) => mode.comparison?.title)
  return (
    <header className="header">
      <Button look="quiet" label="Leave" hotkey="Esc" onClick={() => leave(pair)}>
        <X aria-hidden="true" />
      </Button>
      <h1 className="what-if-title">{title ?? question}</h1>
      <Notice />
      <nav className="header-nav" aria-label="Page">
        <Button className="what-if-present" hotkey="P" onClick={togglePresenting}>
          Present
        </Button>
        <Button look="primary" onClick={() => void shareBoth(pair)}>
          <span>
            Share<span className="header-wide"> link</span>
          </span>
        </Button>
      </nav>
    </header>
  )
}
