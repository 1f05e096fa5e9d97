import type { ReactNode } from 'react'
import { useIsInWorkbench } from '../../components/hooks/debugger-context.ts'

interface ChipProps {
  readonly className: string
  /** The full text, of which the chip shows a summary. */
  readonly label: string
  readonly onClick: () => void
  readonly children: ReactNode
}

/**
 * A status chip. In a workbench (the simulator or the trace viewer), it is a button that opens its details. Other views
 * have no place for the details, so there it is plain text.
 */
export function ChipWithDetails({ label, onClick, ...props }: ChipProps) {
  return useIsInWorkbench() ? (
    <button type="button" aria-label={label} title={label} onClick={onClick} {...props} />
  ) : (
    <span title={label} {...props} />
  )
}
