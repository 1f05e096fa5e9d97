import { describeFact } from '../../content/narration/facts/describe-fact.ts'
import { formatProbability } from '../../content/narration/futures/probability.ts'
import type { EventSentence } from '../../content/narration/sentence.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import { seekToEvent } from '../../services/actions/navigate.ts'
import { formatMillis } from '../../ui/components/format.ts'
import { SentenceText } from '../../ui/components/Telling.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useLikelihoodState } from './use-likely.ts'

/**
 * Reports where the outcome became unavoidable, or where its probability rose most, and what happened there.
 */
export function TurningPointSummary() {
  const run = useRun()
  const turn = useLikelihoodState((state) => state.turn)
  const isDone = useLikelihoodState(({ phase }) => phase === 'done')
  const isCertain = useLikelihoodState(({ points }) => points.every(({ share }) => share === 1))
  if (turn === null)
    return isDone ? (
      <p>
        {isCertain ? 'It was bound to come from the start.' : 'At no moment does the share rise by much.'}
      </p>
    ) : null
  const { before, after, unavoidable } = turn
  const isExact = after.events === before.events + 1
  return (
    <div className="likelihood-turning-point">
      <p>
        {unavoidable ? 'It became unavoidable' : 'It became likelier by most'}{' '}
        {isExact ? '' : `between ${formatMillis(before.at)} ms and `}
        <button type="button" className="panel-link" onClick={() => seekToEvent(run, after.events)}>
          {isExact ? 'at ' : ''}
          {formatMillis(after.at)} ms
        </button>
        : <b>{formatProbability(before.share)}</b> of the futures before,{' '}
        <b>{formatProbability(after.share)}</b> after.
      </p>
      {isExact &&
        describeNotableFacts(after.facts).map((sentence, i) => (
          <p key={i} className="safety-explanation">
            {sentence.subject} <SentenceText sentence={sentence} />
          </p>
        ))}
    </div>
  )
}

/** Describes the notable facts, or the first fact if all are routine. */
function describeNotableFacts(facts: readonly Fact[]): readonly EventSentence[] {
  const sentences = facts.map(describeFact)
  const notable = sentences.filter(({ weight }) => weight !== 'quiet')
  return notable.length > 0 ? notable : sentences.slice(0, 1)
}
