import { msText } from '../../ui/components/format.ts'
import { Section } from '../../ui/components/Section.tsx'
import { useCalm } from '../../ui/hooks/run-context.ts'
import type { LocatedTraceProblem } from './worker/trace-messages.ts'

/** Which rule the server on the screen has just broken, and the values that say so. */
export function TraceProblemCaption({ problem }: { problem: LocatedTraceProblem }) {
  const at = useCalm(({ frame }) => frame?.at ?? 0)
  const { sentence, section, detail } = problem
  return (
    <div className="now-words">
      <p>
        <b>Your Raft breaks a rule.</b> At {msText(at)} ms {sentence} <Section rule={section} />
      </p>
      <p className="now-terms">{detail}</p>
    </div>
  )
}
