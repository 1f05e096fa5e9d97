import { Check, Play, X } from 'lucide-react'
import type { ElectionForecast } from '../../analysis/search/elections.ts'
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
import { serverName } from '../../ui/components/format.ts'
import { Section } from '../../ui/components/Section.tsx'
import { isSlotFilled } from '../../ui/extensions/registry.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { type Answer, watch, watchElection } from './ask.ts'

/**
 * Shows an answer in the Ask panel, with the number of simulated futures and a button to watch one. `null`
 * shows a loading message.
 */
export function AnswerView({ answer }: { answer: Answer | null }) {
  switch (answer?.kind) {
    case 'winners':
      return <Winners candidacies={answer.candidacies} />
    case 'loss':
      return <Words words={describeEntryLossAnswer(answer)} answer={answer} />
    case 'commit':
      return <Words words={describeCommitAnswer(answer)} answer={answer} />
    case 'progress':
      return <Words words={describeProgressAnswer(answer)} answer={answer} />
    default:
      return <p className="asking-answer">Trying futures…</p>
  }
}

interface WordsProps {
  readonly words: ExplainedAnswer
  readonly answer: Exclude<Answer, { kind: 'winners' | 'election' }>
}

function Words({ words, answer }: WordsProps) {
  const run = useRun()
  const { tried, found } = answer
  const { reasons, rule } = words
  return (
    <div className="asking-answer" ref={bringIntoView}>
      <p>
        <b>{words.answer}</b> {reasons.join(' ')} {rule !== null && <Section rule={rule} />}
      </p>
      {tried > 0 && (
        <p className="asking-foot">
          {found !== null && isSlotFilled('comparisonView') && (
            <Button small onClick={() => watch(run, found.future, formatFutureTitle(answer))}>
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

function Winners({ candidacies }: { candidacies: readonly ElectionForecast[] }) {
  const run = useRun()
  const tried = candidacies.filter(({ instead }) => instead !== 'down' && instead !== 'paused')
  return (
    <div className="asking-answer" ref={bringIntoView}>
      <p>
        <b>{describeElectionWinners(candidacies)}</b>
      </p>
      <ul className="asking-servers">
        {candidacies.map((candidacy) => {
          const { server, wins, instead } = candidacy
          const name = serverName(server)
          return (
            <li key={server}>
              <span className={wins ? 'asking-mark good' : 'asking-mark'}>
                {wins ? <Check aria-hidden="true" /> : <X aria-hidden="true" />}
              </span>
              <span>
                <b>{name}</b> {describeCandidacy(candidacy)}
              </span>
              {(instead === null || instead === 'waits') && isSlotFilled('comparisonView') && (
                <Button
                  small
                  look="quiet"
                  label={`Watch ${name}`}
                  onClick={() => void watchElection(run, server)}
                >
                  <Play aria-hidden="true" />
                </Button>
              )}
            </li>
          )
        })}
      </ul>
      <p className="asking-foot">
        <span>{formatFuturesTried(tried.length)}</span>
      </p>
    </div>
  )
}

/** In a short panel, the answer may appear below the visible area. */
const bringIntoView = (element: Element | null) =>
  element?.closest('.asking-question')?.scrollIntoView({ block: 'nearest' })
