import { MessageCircleQuestion } from 'lucide-react'
import { CommandButton } from '../../ui/components/CommandButton.tsx'

/** Toolbar button that opens the Ask dialog in lessons and present mode, which have no side panel. */
export const AskButton = () => (
  <CommandButton command="dialog.ask" variant="quiet" iconOnly>
    <MessageCircleQuestion aria-hidden="true" />
  </CommandButton>
)
