import { useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { seekToAdjacentEventOfKind } from '#services/actions/playback.ts'
import { createPresentationKeyBindings } from '#services/commands/command.ts'
import { isScreenBlank, useUiState } from '#services/ui-state/ui-store.ts'
import { ScreenReaderAnnouncer } from '#ui/cluster/caption/ScreenReaderAnnouncer.tsx'
import { SeekBar } from '#ui/cluster/playback/SeekBar.tsx'
import { ToastRegion } from '#ui/components/ToastRegion.tsx'
import { DEBUGGER_BINDINGS, DebuggerCaption } from '#ui/debugger/DebuggerPane.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import { useIsPointerIdle, useShrinkTextToFit } from '#ui/presentation/hooks.ts'
import { PresentationBlackout, PresentationControls } from '#ui/presentation/PresentationControls.tsx'
import { PresentationMain } from '#ui/presentation/PresentationMain.tsx'
import { formatTraceLines } from './model/text/summary.ts'
import { TraceProblemCaption } from './problem-indicators.tsx'
import { TraceAlgorithmPanel } from './TraceAlgorithmPanel.tsx'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'

/** Presentation mode for a trace. Next and Back step through its notable events and problems. */
export function TracePresentationView() {
  const run = useRun()
  const { name, playback } = useTrace()
  const problemPositions = useTraceProblems()
    .map(({ events }) => events)
    .sort((a, b) => a - b)
  const problem = useCurrentTraceProblem()
  const isBlank = useUiState(isScreenBlank)
  const isIdle = useIsPointerIdle()
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box)
  const go = (direction: 1 | -1) =>
    void seekToAdjacentEventOfKind(run, 'notable', direction, problemPositions)
  useKeyboardCommands({
    bindings: [
      ...createPresentationKeyBindings(
        () => go(1),
        () => go(-1),
      ),
      ...DEBUGGER_BINDINGS,
    ],
  })
  return (
    <div className="presentation" data-idle={isIdle} data-violation={problem?.severity}>
      <PresentationMain hasLogs algorithm={<TraceAlgorithmPanel />} />
      <section className="presentation-caption" aria-label={t('What happened')}>
        <div
          className="presentation-caption-content"
          ref={box}
          aria-live={problem === null ? 'off' : 'polite'}
        >
          {problem === null ? <DebuggerCaption /> : <TraceProblemCaption problem={problem} />}
        </div>
      </section>
      <footer className="presentation-footer">
        <h1 className="presentation-position">
          <b>{name}</b>
          {problem !== null && <span>{formatTraceLines(playback.metadata, [problem.line])}</span>}
        </h1>
        <SeekBar />
        <PresentationControls />
      </footer>
      <ScreenReaderAnnouncer />
      <ToastRegion />
      {isBlank && <PresentationBlackout />}
    </div>
  )
}
