import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { listServerNames } from '#core/scenario/scenario.ts'
import { getFrameAfterStage } from '#engine/client/playback/partial-frame.ts'
import type { Run } from '#engine/client/run/run.ts'
import { resumePlayback } from '#services/actions/playback.ts'
import { currentRoute, startExcursion } from '#services/routing/navigation.ts'
import { LOG_BOARD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { describeLeftOutActions } from '#services/sharing/waiting-notice.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { BOARD_LOG_WINDOW, copyFrameToBoard } from './from-frame.ts'
import { copiedBoardHistory } from './stored-values.ts'

/**
 * Opens the log board with the cluster that a paused run shows, as an excursion. If it does not fit, a toast says why.
 * @param wasPlaying Whether the run was paused only for this, and so plays on if the board does not open.
 */
export async function openBoardFromRun(run: Run, wasPlaying: boolean): Promise<void> {
  await run.player.settled()
  const { frame: shown, stage, scenario } = run.state.getState()
  const frame =
    shown && (await run.frameAt({ kind: 'events', eventCount: shown.eventCount }, BOARD_LOG_WINDOW))
  // The user has edited the run or left it in the meantime, or its worker has failed, which the page reports.
  if (frame === null || currentRoute().kind !== 'cluster') return
  const copy = copyFrameToBoard(getFrameAfterStage(frame, stage), listServerNames(scenario.initial))
  if (!copy.ok) {
    showToast(joinSentences(t('These logs do not fit on the log board.'), copy.sentence))
    if (wasPlaying) resumePlayback(run)
    return
  }
  startExcursion(`${LOG_BOARD_URL_FRAGMENT}/${copy.logs}`)
  const lastEdited = copiedBoardHistory.get().at(-1) ?? copy.logs
  const wayToEdits = lastEdited === copy.logs ? '' : t('Undo brings back your earlier edits.')
  const notice = joinSentences(wayToEdits, ...copy.notes, describeLeftOutActions())
  if (notice !== '') showToast(notice)
}
