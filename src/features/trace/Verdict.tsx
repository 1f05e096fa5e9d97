import { CircleCheck } from 'lucide-react'
import { LineList } from './ProblemHere.tsx'
import { useTrace } from './trace-context.ts'
import { UnreadableLineList } from './Unreadable.tsx'
import type { LocatedTraceProblem } from './worker/trace-messages.ts'

/** Summarizes the whole check: problems other than `here`, inconclusive findings and unreadable lines. */
export function CheckSummary({ here }: { here: LocatedTraceProblem | null }) {
  const { result } = useTrace()
  if (result === null) return null
  const others = result.problems.filter((problem) => problem !== here)
  return (
    <section className="trace-verdict" aria-label="The whole trace">
      {result.problems.length === 0 && result.undecided === undefined && <NoProblems />}
      {others.length > 0 && (
        <>
          <h3>{here === null ? 'What is wrong in this trace' : 'Other problems'}</h3>
          <LineList lines={others} />
        </>
      )}
      {result.undecided !== undefined && (
        <>
          <h3>Undecided</h3>
          <p>{result.undecided}</p>
        </>
      )}
      <UnreadableLineList result={result} />
    </section>
  )
}

const NoProblems = () => (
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
