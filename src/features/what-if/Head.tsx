import { X } from 'lucide-react'
import { useUiState } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { ToastRegion } from '../../ui/components/Notice.tsx'
import { getShortcutHint } from '../../ui/extensions/command-table.ts'
import { cancelComparison } from './state/keep.ts'
import { copyComparisonLink } from './state/share.ts'
import { useScenarioDiff } from './use-change.ts'
import { useRunComparison } from './use-pair.ts'
import '../../ui/workspace/header.css'

/** Shows the what-if question, with buttons to leave, present and share. */
export function ComparisonHeader() {
  const pair = useRunComparison()
  const { question } = useScenarioDiff()
  const title = useUiState(({ mode }) => mode.comparison?.title)
  return (
    <header className="header">
      <Button
        variant="quiet"
        label="Leave"
        hotkey={getShortcutHint('page.cancel')}
        onClick={() => cancelComparison(pair)}
      >
        <X aria-hidden="true" />
      </Button>
      <h1 className="what-if-title">{title ?? question}</h1>
      <ToastRegion />
      <nav className="header-nav" aria-label="Page">
        <CommandButton command="presentation.toggle" className="what-if-present">
          Present
        </CommandButton>
        <Button variant="primary" onClick={() => void copyComparisonLink(pair)}>
          <span>
            Share<span className="header-wide"> link</span>
          </span>
        </Button>
      </nav>
    </header>
  )
}
