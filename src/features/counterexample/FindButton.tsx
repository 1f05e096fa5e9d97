import { Radar } from 'lucide-react'
import { openDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'

/** The way to the search. */
export function FindButton() {
  return (
    <Button small hotkey="F" onClick={() => openDialog('find')}>
      <Radar aria-hidden="true" /> Find a violation
    </Button>
  )
}
