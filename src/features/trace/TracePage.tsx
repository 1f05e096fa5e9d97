import { useStore } from 'zustand'
import { Button } from '../../ui/components/Button.tsx'
import { DropZone } from '../../ui/components/DropZone.tsx'
import { useFocus } from '../../ui/components/focus.ts'
import { useTitle } from '../../ui/components/use-title.ts'
import { CourseFrame } from '../../ui/course/CourseFrame.tsx'
import { HowToWrite } from './HowToWrite.tsx'
import { Judged } from './Judged.tsx'
import { OpenTrace } from './OpenTrace.tsx'
import { usePaste } from './paste.ts'
import { checkTrace, stopCheck, traceCheck } from './state/trace-check.ts'
import { TraceDesk } from './TraceDesk.tsx'
import type { ShownTrace } from './trace-context.ts'
import './trace.css'

const NAME = 'Check your own Raft'

/** Takes a trace of somebody's own Raft, and names the rules that it breaks. */
export function TracePage() {
  const check = useStore(traceCheck, (state) => state.check)
  useFocus()
  usePaste()
  useTitle(NAME)
  if (check.kind === 'open' && check.shown !== null)
    return (
      <>
        <TraceDesk trace={check as ShownTrace} />
        <DropZone
          text="Drop the trace to check it"
          onFile={(file) => checkTrace(file.name, { kind: 'file', file })}
        />
      </>
    )
  return (
    <CourseFrame part={NAME} title={NAME}>
      <div className="trace">
        {check.kind === 'running' ? (
          <Progress name={check.name} share={check.share} />
        ) : (
          <OpenTrace isFirst={check.kind === 'none'} />
        )}
        {check.kind === 'open' && check.judged !== null && <Judged name={check.name} judged={check.judged} />}
        {check.kind === 'failed' && (
          <p className="trace-failed" role="alert">
            {check.name} could not be read. It may have changed on disk, or be too large for this browser.
          </p>
        )}
        {check.kind === 'none' && <HowToWrite />}
      </div>
      <DropZone
        text="Drop the trace to check it"
        onFile={(file) => checkTrace(file.name, { kind: 'file', file })}
      />
    </CourseFrame>
  )
}

function Progress({ name, share }: { name: string; share: number }) {
  return (
    <section className="trace-open" aria-label="Progress">
      <p>{share < 1 ? `Reading ${name}` : `Comparing ${name} with the rules of Raft`}</p>
      <progress aria-label="Read" {...(share < 1 ? { value: share } : {})} />
      <Button onClick={stopCheck}>Stop</Button>
    </section>
  )
}
