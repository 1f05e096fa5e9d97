import { CopyPlus, FastForward, Hourglass, Trash2 } from 'lucide-react'
import { memo } from 'react'
import { millis } from '../../../core/base/ids.ts'
import type { MessageId } from '../../../core/simulation/script.ts'
import { addIntervention } from '../../../services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { isSameMessageId } from '../selectors/messages.ts'
import './message-actions.css'

const MESSAGE_DELAY = millis(50)

interface Props {
  readonly message: MessageId
  /** Shows a text label next to each icon. */
  readonly showLabels?: boolean
}

/** Buttons that deliver, delay, duplicate or drop an in-flight message. */
export const MessageActions = memo(function MessageActions({ message, showLabels = false }: Props) {
  const run = useRun()
  const { from, to, n, copy } = message
  const messageId: MessageId = { from, to, n, copy }
  const actions = [
    {
      label: 'Deliver now',
      icon: <FastForward />,
      onClick: () => addIntervention(run, { kind: 'Deliver', message: messageId }),
    },
    {
      label: 'Delay by 50 ms',
      icon: <Hourglass />,
      onClick: () => addIntervention(run, { kind: 'Delay', message: messageId, by: MESSAGE_DELAY }),
    },
    {
      label: 'Double',
      icon: <CopyPlus />,
      onClick: () => addIntervention(run, { kind: 'Duplicate', message: messageId }),
    },
    {
      label: 'Drop',
      icon: <Trash2 />,
      onClick: () => addIntervention(run, { kind: 'Drop', message: messageId }),
    },
  ]
  return (
    <span className={showLabels ? 'panel-actions' : 'upcoming-actions'}>
      {actions.map(({ label, icon, onClick }) =>
        showLabels ? (
          <Button
            key={label}
            small
            singleClick={label === 'Drop' || label === 'Deliver now'}
            onClick={onClick}
          >
            {icon}
            {label}
          </Button>
        ) : (
          <Button
            key={label}
            small
            variant="quiet"
            label={label}
            singleClick={label === 'Drop' || label === 'Deliver now'}
            onClick={onClick}
          >
            {icon}
          </Button>
        ),
      )}
    </span>
  )
}, arePropsEqual)

function arePropsEqual(a: Props, b: Props): boolean {
  return a.showLabels === b.showLabels && isSameMessageId(a.message, b.message)
}
