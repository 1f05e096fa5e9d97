import { X } from 'lucide-react'
import { useUiState } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { CommandButton } from '../../ui/components/CommandButton.tsx'
import { Notice } from '../../ui/components/Notice.tsx'
import { shortcutHint } from '../../ui/extensions/command-table.ts'
import { cancelComparison } from './state/keep.ts'
import { copyComparisonLink } from './state/share.ts'
import { useScenarioDiff } from './use-change.ts'
import { useRunComparison } from './use-pair.ts'
import '../../ui/workspace/header.css'

/** What is asked here, and the way back. */
export function ComparisonHeader() {
  const pair = useRunComparison()
  const { question } = useScenarioDiff()
  const title = useUiState(({ mode }) => mode.comparison?.title)
  return (
    <header className="header">
      <Button
        look="quiet"
        label="Leave"
        hotkey={shortcutHint('page.cancel')}
        onClick={() => cancelComparison(pair)}
      >
        <X aria-hidden="true" />
      </Button>
      <h1 className="what-if-title">{title ?? question}</h1>
      <Notice />
      <nav className="header-nav" aria-label="Page">
        <CommandButton command="presentation.toggle" className="what-if-present">
          Present
        </CommandButton>
        <Button look="primary" onClick={() => void copyComparisonLink(pair)}>
          <span>
            Share<span className="header-wide"> link</span>
          </span>
        </Button>
      </nav>
    </header>
  )
}
