import { ArrowLeft } from 'lucide-react'
import { Button } from '../../components/Button.tsx'
import type { WayBack } from '../../components/hooks/use-way-back.ts'

/** The button above a step that returns to where the user came from. */
export const BackButton = ({ label, onSelect }: WayBack) => (
  <Button singleClick onClick={onSelect}>
    <ArrowLeft aria-hidden="true" /> {label}
  </Button>
)
