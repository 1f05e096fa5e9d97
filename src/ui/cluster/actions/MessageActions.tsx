import { CopyPlus, FastForward, Hourglass, Trash2 } from 'lucide-react'
import { memo } from 'react'
import { millis } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Intervention, MessageId } from '#core/simulation/model/script.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'
import { isSameMessageId } from '../selectors/messages.ts'
import './message-actions.css'

const MESSAGE_DELAY = millis(50)

interface Props {
  readonly message: MessageId
  /** Shows text labels instead of icons. */
  readonly showLabels?: boolean
  /** Leaves out the actions that it rejects. It must not change while the message is shown. */
  readonly isOffered?: (kind: Intervention['kind']) => boolean
}

/** Buttons that drop, hold, duplicate or deliver an in-flight message. */
export const MessageActions = memo(function MessageActions({
  message: name,
  showLabels = false,
  isOffered = () => true,
}: Props) {
  const run = useRun()
  const { from, to, n, copy } = name
  const message: MessageId = { from, to, n, copy }
  const actions = [
    [t('Drop'), t('Drop the message'), Trash2, { kind: 'Drop', message }],
    [
      t('Hold'),
      t('Hold the message for another 50 ms'),
      Hourglass,
      { kind: 'Delay', message, by: MESSAGE_DELAY },
    ],
    [
      tInContext('message action', 'Duplicate'),
      t('Send a second copy'),
      CopyPlus,
      { kind: 'Duplicate', message },
    ],
    [t('Deliver'), t('Deliver the message now'), FastForward, { kind: 'Deliver', message }],
  ] as const
  const buttons = actions
    .filter(([, , , { kind }]) => isOffered(kind))
    .map(([label, title, Icon, intervention]) => (
      <Button
        key={label}
        variant="quiet"
        {...(showLabels ? { title } : { small: true, label })}
        singleClick={intervention.kind === 'Drop' || intervention.kind === 'Deliver'}
        onClick={() => addIntervention(run, intervention)}
      >
        {showLabels ? label : <Icon />}
      </Button>
    ))
  return showLabels ? buttons : <span className="upcoming-actions">{buttons}</span>
}, arePropsEqual)

function arePropsEqual(a: Props, b: Props): boolean {
  return a.showLabels === b.showLabels && isSameMessageId(a.message, b.message)
}
