import type { Intervention, MessageId } from '#core/simulation/model/script.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { listMessageActions } from './target-actions.ts'

interface Props {
  readonly message: MessageId
  /** Whether to show the button for a kind of action, such as `'Drop'`. By default, all buttons are shown. */
  readonly isOffered?: (kind: Intervention['kind']) => boolean
}

/** Buttons that drop, hold, duplicate or deliver an in-flight message. */
export function MessageActions({ message, isOffered }: Props) {
  const run = useRun()
  const frame = useThrottledRunState((state) => state.frame)
  if (frame === null) return null
  return listMessageActions(run, frame, message, isOffered).map(
    ({ kind, label, title, needsWideBar, disabledReason, onSelect }) => (
      <Button
        key={label}
        variant="quiet"
        className={needsWideBar ? 'needs-wide-bar' : undefined}
        title={title}
        // These actions take the message out of the network, so ignore the second click of a double-click.
        singleClick={kind === 'Drop' || kind === 'Deliver'}
        disabledReason={disabledReason}
        onClick={onSelect}
      >
        {label}
      </Button>
    ),
  )
}
