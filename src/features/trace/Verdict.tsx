import { CircleCheck } from 'lucide-react'
import { LineList } from './ProblemHere.tsx'
import { useTrace } from './trace-context.ts'
import { Unreadable } from './Unreadable.tsx'
import type { ShownProblem } from './worker/trace-messages.ts'

/** What was found in the whole trace: other problems than the one in view, or none, and the lines that could not be read. */
export function Verdict({ here }: { here: ShownProblem | null }) {
  const { judged } = useTrace()
  if (judged === null) return null
  const others = judged.problems.filter((problem) => problem !== here)
  return (
    <section className="trace-verdict" aria-label="The whole trace">
      {judged.problems.length === 0 && judged.undecided === undefined && <Allowed />}
      {others.length > 0 && (
        <>
          <h3>{here === null ? 'What is wrong in this trace' : 'Other problems'}</h3>
          <LineList lines={others} />
        </>
      )}
      {judged.undecided !== undefined && (
        <>
          <h3>Undecided</h3>
          <p>{judged.undecided}</p>
        </>
      )}
      <Unreadable judged={judged} />
    </section>
  )
}

const Allowed = () => (
  <>
    <h3 className="trace-allowed">
      <CircleCheck aria-hidden="true" /> Raft allows everything in this trace
    </h3>
    <p>
      Every vote, answer and commit was compared with the rules of Raft. A mistake can still hide in what did
      not happen here. Try a run with crashes and lost messages too.
    </p>
  </>
)
