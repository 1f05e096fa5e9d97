import { formatMillis } from '../../ui/components/format.ts'
import { PaperSectionLink } from '../../ui/components/Section.tsx'
import { useThrottledRunState } from '../../ui/hooks/run-context.ts'
import type { LocatedTraceProblem } from './worker/trace-messages.ts'

/** States which Raft rule the current event violates, with the values that prove it. */
export function TraceProblemCaption({ problem }: { problem: LocatedTraceProblem }) {
  const at = useThrottledRunState(({ frame }) => frame?.at ?? 0)
  const { sentence, section, detail } = problem
  return (
    <div className="live-caption-text">
      <p>
        <b>Your Raft breaks a rule.</b> At {formatMillis(at)} ms {sentence}{' '}
        <PaperSectionLink rule={section} />
      </p>
      <p className="live-caption-technical">{detail}</p>
    </div>
  )
}
