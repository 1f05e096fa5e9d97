import { X } from 'lucide-react'
import { usePage } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { Notice } from '../../ui/components/Notice.tsx'
import { shortcutHint } from '../../ui/extensions/command-table.ts'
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
      <Button look="quiet" label="Leave" hotkey={shortcutHint('page.cancel')} onClick={() => leave(pair)}>
        <X aria-hidden="true" />
      </Button>
      <h1 className="what-if-title">{title ?? question}</h1>
      <Notice />
      <nav className="header-nav" aria-label="Page">
        <CommandButton command="presentation.toggle" className="what-if-present">
          Present
        </CommandButton>
        <Button look="primary" onClick={() => void shareBoth(pair)}>
          <span>
            Share<span className="header-wide"> link</span>
          </span>
        </Button>
      </nav>
    </header>
  )
}
