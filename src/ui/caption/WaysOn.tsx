import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { findWorkingLeader } from '#services/actions/suggestions.ts'
import { setSelection, toggleRingTool } from '#services/selection/selection.ts'
import { buttonProps } from '../components/button-props.ts'
import { executeUiCommand } from '../components/extensions/command-table.ts'
import { useRun } from '../components/hooks/run-context.ts'
import './caption.css'

/** Lists the sentences that lead on from a plan's rest, each with what a click on it does. */
export function listWaysOn(run: Run): (readonly [sentence: string, follow: () => void])[] {
  const { frame } = run.state.getState()
  // The speaker window has its own handler for Play.
  const play = () => executeUiCommand(run, 'time.play')
  const elect = () => {
    setSelection(run, null)
    toggleRingTool(run, 'elect')
  }
  if (frame !== null && findWorkingLeader(frame) !== null) return [[t('Play to go on.'), play]]
  return [
    [t('Elect a server.'), elect],
    [t('Or play, and let the timers decide.'), play],
  ]
}

/** Ends the caption at which a plan rests. A `button` element could not wrap with the text around it. */
export const WaysOn = () =>
  listWaysOn(useRun()).map(([sentence, follow]) => (
    <span key={sentence}>
      {' '}
      <span className="caption-advice" {...buttonProps(follow)}>
        {sentence}
      </span>
    </span>
  ))
