import { Check, Play, X } from 'lucide-react'
import type { ElectionForecast } from '../../analysis/ask/elections.ts'
import {
  describeCandidacy,
  describeCommitAnswer,
  describeElectionWinners,
  describeEntryLossAnswer,
  describeProgressAnswer,
  type ExplainedAnswer,
  formatFuturesTried,
  formatFutureTitle,
} from '../../content/narration/futures/answers.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatServerName } from '../../ui/components/format.ts'
import { PaperSectionLink } from '../../ui/components/Section.tsx'
import { isSlotFilled } from '../../ui/extensions/registry.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { type AskAnswer, compareWithElection, compareWithFuture } from './ask.ts'

/**
 * Shows an answer in the Ask panel, with the number of simulated futures and a button to watch one. `null`
 * shows a loading message.
 */
export function AskAnswerView({ answer }: { answer: AskAnswer | null }) {
  switch (answer?.kind) {
    case 'winners':
      return <WinnersAnswer candidacies={answer.candidacies} />
    case 'loss':
      return <TextAnswer description={describeEntryLossAnswer(answer)} answer={answer} />
    case 'commit':
      return <TextAnswer description={describeCommitAnswer(answer)} answer={answer} />
    case 'progress':
      return <TextAnswer description={describeProgressAnswer(answer)} answer={answer} />
    default:
      return <p className="ask-panel-answer">Trying futures…</p>
  }
}

interface TextAnswerProps {
  readonly description: ExplainedAnswer
  readonly answer: Exclude<AskAnswer, { kind: 'winners' | 'election' }>
}

function TextAnswer({ description, answer }: TextAnswerProps) {
  const run = useRun()
  const { tried, found } = answer
  const { reasons, rule } = description
  return (
    <div className="ask-panel-answer" ref={revealQuestion}>
      <p>
        <b>{description.answer}</b> {reasons.join(' ')} {rule !== null && <PaperSectionLink rule={rule} />}
      </p>
      {tried > 0 && (
        <p className="ask-panel-footer">
          {found !== null && isSlotFilled('comparisonView') && (
            <Button small onClick={() => compareWithFuture(run, found.future, formatFutureTitle(answer))}>
              <Play aria-hidden="true" />
              Watch it
            </Button>
          )}
          <span>{formatFuturesTried(tried)}</span>
        </p>
      )}
    </div>
  )
}

function WinnersAnswer({ candidacies }: { candidacies: readonly ElectionForecast[] }) {
  const run = useRun()
  const tried = candidacies.filter(({ instead }) => instead !== 'down' && instead !== 'paused')
  return (
    <div className="ask-panel-answer" ref={revealQuestion}>
      <p>
        <b>{describeElectionWinners(candidacies)}</b>
      </p>
      <ul className="ask-panel-servers">
        {candidacies.map((candidacy) => {
          const { server, wins, instead } = candidacy
          const name = formatServerName(server)
          return (
            <li key={server}>
              <span className={wins ? 'ask-panel-mark good' : 'ask-panel-mark'}>
                {wins ? <Check aria-hidden="true" /> : <X aria-hidden="true" />}
              </span>
              <span>
                <b>{name}</b> {describeCandidacy(candidacy)}
              </span>
              {(instead === null || instead === 'waits') && isSlotFilled('comparisonView') && (
                <Button
                  small
                  variant="quiet"
                  label={`Watch ${name}`}
                  onClick={() => void compareWithElection(run, server)}
                >
                  <Play aria-hidden="true" />
                </Button>
              )}
            </li>
          )
        })}
      </ul>
      <p className="ask-panel-footer">
        <span>{formatFuturesTried(tried.length)}</span>
      </p>
    </div>
  )
}

/** In a short panel, the answer may appear below the visible area. */
const revealQuestion = (element: Element | null) =>
  element?.closest('.ask-panel-question')?.scrollIntoView({ block: 'nearest' })
