import { millis } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Intervention, MessageId } from '#core/simulation/model/script.ts'
import { addIntervention } from '#services/actions/edit.ts'
import { Button } from '../../components/Button.tsx'
import { useRun } from '../../hooks/run-context.ts'

const MESSAGE_DELAY = millis(50)

interface Props {
  readonly message: MessageId
  /** Leaves out the actions that it rejects. */
  readonly isOffered?: (kind: Intervention['kind']) => boolean
}

/** Buttons that drop, hold, duplicate or deliver an in-flight message. */
export function MessageActions({ message: { from, to, n, copy }, isOffered = () => true }: Props) {
  const run = useRun()
  const message: MessageId = { from, to, n, copy }
  const actions = [
    [t('Drop'), t('Drop the message'), { kind: 'Drop', message }],
    [t('Hold'), t('Hold the message for another 50 ms'), { kind: 'Delay', message, by: MESSAGE_DELAY }],
    [tInContext('message action', 'Duplicate'), t('Send a second copy'), { kind: 'Duplicate', message }],
    [t('Deliver'), t('Deliver the message now'), { kind: 'Deliver', message }],
  ] as const
  return actions
    .filter(([, , { kind }]) => isOffered(kind))
    .map(([label, title, intervention]) => (
      <Button
        key={label}
        variant="quiet"
        title={title}
        singleClick={intervention.kind === 'Drop' || intervention.kind === 'Deliver'}
        onClick={() => addIntervention(run, intervention)}
      >
        {label}
      </Button>
    ))
}
