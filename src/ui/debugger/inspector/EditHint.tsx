import { t } from '#core/i18n/translate.ts'
import { useRunState } from '../../components/hooks/run-context.ts'
import './inspector.css'

/**
 * A one-line hint, in the panel that shows a server or message, on how to edit the values there. The hint is empty
 * once the simulation has ended, because nothing can be edited then.
 */
export function EditHint() {
  const isPlaying = useRunState((state) => state.playing)
  const hasEnded = useRunState(({ frame }) => frame?.end != null)
  const hint = isPlaying ? t('Pause to edit these values.') : t('Select an underlined value to edit it.')
  return <small className="inspector-hint">{!hasEnded && hint}</small>
}
