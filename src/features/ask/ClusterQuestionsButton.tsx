import { MessageCircleQuestion } from 'lucide-react'
import { CommandButton } from '#ui/components/CommandButton.tsx'

/** Toolbar button that opens the cluster questions dialog on pages that have no side panel. */
export const ClusterQuestionsButton = () => (
  <CommandButton command="dialog.ask" variant="quiet" iconOnly>
    <MessageCircleQuestion aria-hidden="true" />
  </CommandButton>
)
