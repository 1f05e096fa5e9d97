import { type ReactNode, useRef } from 'react'
import { forward } from '../../services/tour/questions.ts'
import { beginning, comeBack } from '../../services/tour/tour.ts'
import { EventCaption } from '../../ui/cluster/caption/Now.tsx'
import { ViolationBanner } from '../../ui/cluster/safety/Ending.tsx'
import { Part } from '../../ui/errors/Part.tsx'
import { useRun, useRunState } from '../../ui/hooks/run-context.ts'
import { useIsAtStop, useIsAway, useTour } from '../../ui/hooks/use-tour.ts'
import { useFit } from '../../ui/presentation/use-fit.ts'
import { StopWords } from '../../ui/tour/StopWords.tsx'
import type { Onward } from '../../ui/tour/Ways.tsx'
import '../../ui/presentation/hall-words.css'

/** What there is to say, in large type: the words of the stop with its question, or what has just happened. */
export function HallWords({ onward }: { onward: Onward | null }) {
  const hasEnded = useRunState(({ frame, strayed }) => (frame?.end ?? frame?.violation ?? strayed) !== null)
  const hasStops = useTour(({ legs }) => legs.length > 0)
  const isAtStop = useIsAtStop()
  const isAway = useIsAway()
  const isOver = useTour((tour) => tour.isOver)
  const box = useRef<HTMLDivElement>(null)
  useFit(box)
  return (
    <section className="hall-words" aria-label={hasStops ? 'Story' : 'What happened'}>
      {/* What happens on the way could not be listened to. */}
      <div className="hall-fit" ref={box} aria-live={isAtStop || !hasStops ? 'polite' : 'off'}>
        {isAway ? (
          <Trying />
        ) : isOver && isAtStop ? (
          <End onward={onward} />
        ) : isAtStop ? (
          <AtStop />
        ) : (
          <EventCaption />
        )}
      </div>
      {hasEnded && !isAtStop && (
        <Part>
          <ViolationBanner />
        </Part>
      )}
    </section>
  )
}

function AtStop() {
  const run = useRun()
  const title = useTour(beginning)
  const question = useTour(({ legs, index }) => legs[index]?.stop.question ?? null)
  const isAnswered = useTour((tour) => tour.isAnswered)
  return (
    <>
      {title !== '' && question === null && <h2>{title}</h2>}
      <StopWords />
      {question?.kind === 'do' && <Answer onClick={() => forward(run)}>{question.button}</Answer>}
      {question?.kind === 'what if' && !isAnswered && <Answer onClick={() => forward(run)}>Try it</Answer>}
    </>
  )
}

/** Somebody asked "what if …?", and the cluster answers. */
function Trying() {
  const run = useRun()
  return (
    <>
      <p className="hall-trying">You are trying something</p>
      <EventCaption />
      <Answer onClick={() => void comeBack(run)}>Back to the story</Answer>
    </>
  )
}

function End({ onward }: { onward: Onward | null }) {
  return (
    <>
      <h2>The end</h2>
      {onward !== null && <Answer onClick={onward.go}>{onward.label}</Answer>}
    </>
  )
}

const Answer = ({ onClick, children }: { onClick: () => void; children: ReactNode }) => (
  <div className="ask-options">
    <button type="button" className="ask-option" onClick={onClick}>
      {children}
    </button>
  </div>
)
