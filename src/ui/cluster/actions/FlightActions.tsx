import { CopyPlus, FastForward, Hourglass, Trash2 } from 'lucide-react'
import { memo } from 'react'
import { millis } from '../../../core/base/ids.ts'
import type { MessageName } from '../../../core/simulation/script.ts'
import { act } from '../../../services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { isSame } from '../selectors/is-selected.ts'
import './flight-actions.css'

/** How much later a delayed message arrives. */
const DELAY = millis(50)

interface Props {
  readonly message: MessageName
  /** With words beside the icons. */
  readonly wordy?: boolean
}

/** What can be done to a message on its way. */
export const FlightActions = memo(function FlightActions({ message, wordy = false }: Props) {
  const run = useRun()
  const { from, to, n, copy } = message
  const name: MessageName = { from, to, n, copy }
  const actions = [
    { label: 'Deliver now', icon: <FastForward />, deed: () => act(run, { kind: 'Deliver', message: name }) },
    {
      label: 'Delay by 50 ms',
      icon: <Hourglass />,
      deed: () => act(run, { kind: 'Delay', message: name, by: DELAY }),
    },
    { label: 'Double', icon: <CopyPlus />, deed: () => act(run, { kind: 'Duplicate', message: name }) },
    { label: 'Drop', icon: <Trash2 />, deed: () => act(run, { kind: 'Drop', message: name }) },
  ]
  return (
    <span className={wordy ? 'panel-actions' : 'next-actions'}>
      {actions.map(({ label, icon, deed }) =>
        wordy ? (
          <Button key={label} small singleClick={label === 'Drop' || label === 'Deliver now'} onClick={deed}>
            {icon}
            {label}
          </Button>
        ) : (
          <Button
            key={label}
            small
            look="quiet"
            label={label}
            singleClick={label === 'Drop' || label === 'Deliver now'}
            onClick={deed}
          >
            {icon}
          </Button>
        ),
      )}
    </span>
  )
}, isUnchanged)

function isUnchanged(a: Props, b: Props): boolean {
  return a.wordy === b.wordy && isSame(a.message, b.message)
}
