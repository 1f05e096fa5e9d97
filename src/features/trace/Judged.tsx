import { CircleCheck } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { formatCount } from '../../ui/components/format.ts'
import { TraceFormatGuide } from './HowToWrite.tsx'
import { ProblemCard } from './Problem.tsx'
import { UnreadableLineList } from './Unreadable.tsx'
import type { TraceCheckResult } from './worker/trace-messages.ts'

/** Lists the problems found in a trace, earliest first. Used for traces that cannot be played back. */
export function TraceCheckResults({ name, result }: { name: string; result: TraceCheckResult }) {
  const { servers, events, problems, texts } = result
  const [first, ...others] = problems
  const about = useRef<HTMLParagraphElement>(null)
  // The control that opened the trace is gone, so move the focus here for screen reader and keyboard users.
  useEffect(() => about.current?.focus({ preventScroll: true }), [])
  return (
    <>
      <p ref={about} className="trace-about" tabIndex={-1}>
        <b>{name}</b>
        {events > 0 &&
          ` · ${formatCount(servers, 'server')} · ${formatCount(events, 'event')} · ${formatCount(problems.length, 'problem')}`}
      </p>
      {first !== undefined && <ProblemCard problem={first} texts={texts} isFirst />}
      {others.length > 0 && (
        <section className="trace-others" aria-label="Other problems">
          <h2>Other problems</h2>
          {others.map((problem) => (
            <ProblemCard
              key={`${problem.line} ${problem.sentence}`}
              problem={problem}
              texts={texts}
              isFirst={false}
            />
          ))}
        </section>
      )}
      {first === undefined && events > 0 && result.undecided === undefined && <NoProblem />}
      {result.undecided !== undefined && (
        <section className="trace-card">
          <h2>Undecided</h2>
          <p>{result.undecided}</p>
        </section>
      )}
      {events === 0 && (
        <section className="trace-card">
          <h2>No line says what a server did</h2>
          <p>Whitewater found no event of a server in this file. It needs lines like those below.</p>
        </section>
      )}
      <UnreadableLineList result={result} />
      {events === 0 && <TraceFormatGuide />}
    </>
  )
}

const NoProblem = () => (
  <section className="trace-card" data-good>
    <h2>
      <CircleCheck aria-hidden="true" /> Raft allows everything in this trace
    </h2>
    <p>
      Every vote, answer and commit in it was compared with the rules of Raft, and the whole cluster with the
      promises of Figure 3. A mistake can still hide in what did not happen here. Try a run with crashes and
      lost messages too.
    </p>
  </section>
)
