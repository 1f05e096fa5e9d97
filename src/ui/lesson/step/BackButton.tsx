import { ArrowLeft } from 'lucide-react'
import { Button } from '../../components/Button.tsx'
import type { BackAction } from '../../components/hooks/simulator-back-link.ts'

/** The button above a step that returns to where the user came from. */
export const BackButton = ({ label, onSelect }: BackAction) => (
  <Button singleClick onClick={onSelect}>
    <ArrowLeft aria-hidden="true" /> {label}
  </Button>
)
