import { Radar } from 'lucide-react'
import { CommandButton } from '../../ui/components/CommandButton.tsx'

/** Opens the "Find a violation" dialog. */
export function FindViolationButton() {
  return (
    <CommandButton command="dialog.find" small>
      <Radar aria-hidden="true" /> Find a violation
    </CommandButton>
  )
}
