import { useRef } from 'react'
import { seekToLandmark } from '../../services/actions/navigate.ts'
import { createPresenterBindings } from '../../services/commands/command.ts'
import { isScreenBlank, useUiState } from '../../services/ui-state/page.ts'
import { EventCaption } from '../../ui/cluster/caption/Now.tsx'
import { LogMatrix } from '../../ui/cluster/logs/Logs.tsx'
import { ClusterStage } from '../../ui/cluster/stage/Stage.tsx'
import { grouped } from '../../ui/components/format.ts'
import { Notice } from '../../ui/components/Notice.tsx'
import { Area } from '../../ui/errors/Area.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { useCommands } from '../../ui/keyboard/use-commands.ts'
import { Blank } from '../../ui/presentation/Blank.tsx'
import { HallWays } from '../../ui/presentation/HallWays.tsx'
import { TermStrip } from '../../ui/presentation/TermStrip.tsx'
import { useFit } from '../../ui/presentation/use-fit.ts'
import { useIsIdle } from '../../ui/presentation/use-is-idle.ts'
import { TraceProblemCaption } from './ProblemWords.tsx'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'
import '../../ui/presentation/hall.css'
import '../../ui/presentation/hall-stage.css'
import '../../ui/presentation/hall-words.css'

/** The run in a trace before an audience: a clicker leads along its main events, and stops at each problem. */
export function TracePresentationView() {
  const run = useRun()
  const { name } = useTrace()
  const stops = useTraceProblems().map(({ events }) => events)
  const problem = useCurrentTraceProblem()
  const isBlank = useUiState(isScreenBlank)
  const isIdle = useIsIdle()
  const box = useRef<HTMLDivElement>(null)
  useFit(box)
  const go = (direction: 1 | -1) => void seekToLandmark(run, 'beat', direction, stops)
  useCommands({
    bindings: createPresenterBindings(
      () => go(1),
      () => go(-1),
    ),
  })
  return (
    <div className="hall" data-idle={isIdle} data-logs data-broken={problem !== null || undefined}>
      <main className="hall-room">
        <div className="hall-stage">
          <ClusterStage />
        </div>
        <aside className="hall-logs" aria-label="Logs">
          <Area name="The log view">
            <LogMatrix large />
          </Area>
        </aside>
      </main>
      <section className="hall-words" aria-label="What happened">
        <div className="hall-fit" ref={box} aria-live="polite">
          {problem === null ? <EventCaption /> : <TraceProblemCaption problem={problem} />}
        </div>
      </section>
      <footer className="hall-foot">
        <TermStrip />
        <HallWays />
        <h1 className="hall-place">
          {name}
          {problem !== null && <span>line {grouped(problem.line)}</span>}
        </h1>
      </footer>
      <Notice />
      {isBlank && <Blank />}
    </div>
  )
}
