import { isPresenting, useUiState } from '../../services/ui-state/page.ts'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { AskPanel } from './AskPanel.tsx'

/** The Ask panel in a dialog, with larger text in present mode. */
export function AskDialog() {
  const presenting = useUiState(isPresenting)
  return (
    <DialogFrame title="Ask about this moment" shape="wide">
      <div className={presenting ? 'ask-panel-presenting' : undefined}>
        <AskPanel />
      </div>
    </DialogFrame>
  )
}
