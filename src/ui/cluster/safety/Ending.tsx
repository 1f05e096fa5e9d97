import { describeFact } from '../../../content/narration/facts/describe-fact.ts'
import { describeViolation } from '../../../content/narration/safety/safety.ts'
import { toPlainText } from '../../../content/narration/sentence.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { undoEdit } from '../../../services/actions/edit.ts'
import { seekToEvent, startPlayback } from '../../../services/actions/navigate.ts'
import { setReplayMismatchWarning } from '../../../services/sharing/strayed.ts'
import {
  findLastBrokenRuleFact,
  isGuaranteeViolatedAt,
  shouldShowViolation,
} from '../../../services/tour/broken.ts'
import { isPresenting, useUiState } from '../../../services/ui-state/page.ts'
import { Button } from '../../components/Button.tsx'
import { formatMillis } from '../../components/format.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useTour } from '../../hooks/use-tour.ts'
import { showPanel } from '../panels/show-panel.ts'
import { ViolationOutlines } from './Blame.tsx'
import '../../errors/failure.css'

/**
 * Banner that explains a violation or halt at the current event and offers to go back or continue. Otherwise
 * it shows the replay mismatch warning, if any.
 */
export function ViolationBanner() {
  const run = useRun()
  const frame = useRunState((state) => state.frame)
  const tour = useTour((now) => now)
  const canUndo = useRunState((state) => state.undoable.length > 0)
  const replayMismatch = useRunState((state) => state.strayed)
  const presenting = useUiState(isPresenting)
  const playing = useRunState((state) => state.playing)
  if (frame === null || (frame.end === null && frame.violation === null)) {
    if (replayMismatch === null) return null
    return (
      <div className="run-end replay-mismatch" role="status">
        <p>{replayMismatch}</p>
        <Button small onClick={() => setReplayMismatchWarning(run, null)}>
          Understood
        </Button>
      </div>
    )
  }
  if (!shouldShowViolation(frame, tour)) return null
  const stopsPlayback = isGuaranteeViolatedAt(frame)
  // Playback can pass a violation: the settings may allow it, the user may have continued, or a worse one may
  // follow.
  if (frame.end === null && playing) return null
  return (
    <div
      className={stopsPlayback ? 'run-end' : 'run-end replay-mismatch'}
      role={stopsPlayback ? 'alert' : 'status'}
    >
      <ViolationOutlines violation={frame.violation} servers={frame.servers} />
      <p>
        {stopsPlayback && <b>{frame.end === null ? 'Play stops here.' : 'The run stops here.'}</b>}{' '}
        {bannerSentences(run, frame).join(' ')}
      </p>
      <div className="failure-actions">
        <Button small onClick={() => seekToEvent(run, frame.events - 1)}>
          Previous event
        </Button>
        {canUndo && (
          <Button small onClick={() => undoEdit(run)}>
            Undo the last intervention
          </Button>
        )}
        {frame.end === null && (
          <Button small onClick={() => startPlayback(run)}>
            Go on
          </Button>
        )}
        {!presenting && (
          <Button small onClick={() => showPanel('safety')}>
            Details
          </Button>
        )}
      </div>
    </div>
  )
}

/** Describes the violation, followed by the rule breach that led to it or else by why it matters. */
function bannerSentences(run: Run, frame: Frame): readonly string[] {
  const { violation, end } = frame
  if (violation !== null) {
    const [what, why] = describeViolation(violation)
    const breach = findLastBrokenRuleFact(run, frame)
    return [
      what,
      breach === null ? why : `At ${formatMillis(breach.at)} ms, ${toPlainText(describeFact(breach.fact))}`,
    ]
  }
  return end === null || end.fact === null ? [] : [toPlainText(describeFact(end.fact))]
}
