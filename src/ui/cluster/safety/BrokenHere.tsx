import { describeFact } from '../../../content/narration/facts/describe-fact.ts'
import {
  describeClientOperation,
  describeViolation,
  SAFETY_PROPERTY_TEXT,
} from '../../../content/narration/safety/safety.ts'
import { describeHaltReason, formatHaltTitle } from '../../../content/narration/safety/status.ts'
import { toPlainText } from '../../../content/narration/sentence.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { undoEdit } from '../../../services/actions/edit.ts'
import { seekToEvent, startPlayback } from '../../../services/actions/navigate.ts'
import { describeActiveUnsafeVariants } from '../../../services/actions/unsafe.ts'
import { findLastBrokenRuleFact, isGuaranteeViolatedAt } from '../../../services/tour/broken.ts'
import { Button } from '../../components/Button.tsx'
import { formatMillis } from '../../components/format.ts'
import { SentenceText } from '../../components/Telling.tsx'
import { FeatureSlot } from '../../extensions/registry.ts'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { CausalChainList } from './Causes.tsx'

interface ViolationDetailsProps {
  /** The frame in which the violation occurred. */
  readonly frame: Frame
  /** Event count at the playhead. Less than `frame.events` while the user steps through the causes. */
  readonly events: number
}

/** Explains a violation or a halted run, with its causal chain and buttons to go back or continue. */
export function ViolationDetails({ frame, events }: ViolationDetailsProps) {
  const run = useRun()
  const canUndo = useThrottledRunState((state) => state.undoable.length > 0)
  const { end, violation, epoch } = frame
  const isHere = events === frame.events
  const isGuaranteed = isGuaranteeViolatedAt(frame)
  const name =
    violation === null
      ? formatHaltTitle(end?.fact ?? null)
      : `${SAFETY_PROPERTY_TEXT[violation.kind].name} is violated`
  return (
    <section className="safety-violation" data-guaranteed={isGuaranteed} aria-label={name}>
      <div className="safety-description" role="status">
        <h3>
          <span aria-hidden="true">✗</span> {isHere ? name : `${name} at ${formatMillis(frame.at)} ms`}
        </h3>
        <ViolationText frame={frame} />
      </div>
      {isGuaranteed && <BrokenRules frame={frame} />}
      {isHere && <Evidence violation={violation} />}
      {isHere && <p className="safety-explanation">{describeConsequence(frame, isGuaranteed)}</p>}
      <span className="panel-actions">
        <FeatureSlot name="violationActions" key={`walk ${epoch} ${frame.events}`} event={frame.events - 1} />
        {isHere ? (
          <Button small onClick={() => seekToEvent(run, events - 1)}>
            Go back before it
          </Button>
        ) : (
          <Button small onClick={() => seekToEvent(run, frame.events)}>
            Forward to it
          </Button>
        )}
        {isHere && canUndo && (
          <Button small onClick={() => undoEdit(run)}>
            Undo the last change
          </Button>
        )}
        {isHere && end === null && (
          <Button small onClick={() => startPlayback(run)}>
            {isGuaranteed ? 'Go on all the same' : 'Go on'}
          </Button>
        )}
      </span>
      <CausalChainList key={`${epoch} ${frame.events}`} event={frame.events - 1} events={events} />
    </section>
  )
}

function describeConsequence({ end, at }: Frame, isGuaranteed: boolean): string {
  if (end !== null) return `The run ends at ${formatMillis(end.at)} ms. ${describeHaltReason(end.fact)}`
  if (!isGuaranteed)
    return 'Play does not stop for it: with these settings nobody promises that this cannot happen.'
  return `Play has stopped at ${formatMillis(at)} ms. The servers agree among themselves as before, so it can go on.`
}

function ViolationText({ frame }: { frame: Frame }) {
  const run = useRun()
  const { violation, end } = frame
  if (violation !== null) {
    const [what, why] = describeViolation(violation)
    const breach = findLastBrokenRuleFact(run, frame)
    return (
      <>
        <p>{what}</p>
        {breach !== null && (
          <p>
            At {formatMillis(breach.at)} ms, {toPlainText(describeFact(breach.fact))}
          </p>
        )}
        <p className="safety-explanation">{why}</p>
      </>
    )
  }
  if (end === null || end.fact === null) return null
  const sentence = describeFact(end.fact)
  return (
    <p>
      {sentence.subject} <SentenceText sentence={sentence} />
    </p>
  )
}

/** Lists the Raft rules that were deliberately broken in `frame`. */
function BrokenRules({ frame }: { frame: Frame }) {
  const broken = useThrottledRunState((state) => describeActiveUnsafeVariants({ ...state, frame }))
  if (broken === '') return null
  const names = broken.split('\n')
  return (
    <p className="safety-explanation">
      {names.length === 1 ? 'Broken on purpose: ' : 'Rules broken on purpose: '}
      {names.map((name) => `“${name}”`).join(', ')}.
    </p>
  )
}

/** Lists the client operations that violate linearizability. Clicking one seeks to it. */
function Evidence({ violation }: Pick<Frame, 'violation'>) {
  const run = useRun()
  if (violation?.kind !== 'Linearizability') return null
  const { operations: core, source } = violation.evidence
  // Include the write that produced the value that was read.
  const operations = source === null || core.includes(source) ? core : [source, ...core]
  return (
    <>
      <h4>What contradicts itself</h4>
      <ol className="safety-chain">
        {operations.map((operation) => {
          const { client, serial, invoked, answered } = operation
          const { event } = answered ?? invoked
          return (
            <li key={`${client} ${serial}`}>
              <button type="button" onClick={() => seekToEvent(run, event + 1)}>
                {describeClientOperation(operation)}
              </button>
            </li>
          )
        })}
      </ol>
    </>
  )
}
