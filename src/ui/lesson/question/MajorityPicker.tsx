import { Play } from 'lucide-react'
import { splitPicks } from '#analysis/decisions/majority-picks.ts'
import { buildSharedVoterScenario } from '#content/decisions/shared-voter.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { MajoritiesQuestion } from '#core/scenario/step.ts'
import { startDetour } from '#services/lesson-player/lesson-state.ts'
import { chooseAnswer, clearMajorityPicks } from '#services/lesson-player/questions.ts'
import { formatServerName } from '../../components/format.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useLessonState } from '../../hooks/use-lesson-state.ts'
import './majority-picker.css'

const GROUP_NAMES: Readonly<Record<MajoritiesQuestion['subject'], readonly [string, string]>> = {
  any: [t('One majority'), t('Another majority')],
  entry: [t('Stores the entry'), t('Elects the next leader')],
}

interface Props {
  readonly question: MajoritiesQuestion
  /** Plays the run of the shared server. */
  readonly onFollow: (scenario: Scenario) => void
}

/** The legend of the two majorities that the user picks on the ring. Its buttons pick servers too. */
export function MajorityPicker({ question }: Pick<Props, 'question'>) {
  const run = useRun()
  const { count, isComplete, current } = useMajorityPicks()
  return (
    <>
      <MajorityLegend question={question} />
      <div className="question-options">
        {!isComplete &&
          Array.from({ length: count }, (_, i) => (
            <button
              key={i}
              type="button"
              className="question-option"
              aria-pressed={current.includes(i + 1)}
              onClick={() => chooseAnswer(run, i + 1)}
            >
              {formatServerName(i + 1)}
            </button>
          ))}
        <MajorityFollowUps question={question} onFollow={(scenario) => startDetour(run, scenario)} />
      </div>
    </>
  )
}

/** Once both majorities are picked, offers to follow the server that they share, or to pick again. */
export function MajorityFollowUps({ question, onFollow }: Props) {
  const run = useRun()
  const { count, isComplete, first, second, shared } = useMajorityPicks()
  if (!isComplete) return null
  const follow = () =>
    onFollow(buildSharedVoterScenario({ serverCount: count, holders: first, voters: second }))
  return (
    <>
      {question.subject === 'entry' && count >= 3 && (
        <button type="button" className="question-option" onClick={follow}>
          <Play aria-hidden="true" /> {t('Follow {server}', { server: formatServerName(shared[0] ?? 1) })}
        </button>
      )}
      <button type="button" className="question-option" onClick={() => clearMajorityPicks(run)}>
        {t('Pick again')}
      </button>
    </>
  )
}

/** Names the two majorities on the ring, and lists their servers. */
export function MajorityLegend({ question: { subject } }: Pick<Props, 'question'>) {
  const { isComplete, size, first, second, shared, current } = useMajorityPicks()
  return (
    <ul className="majority-legend">
      {[first, second].map((group, i) => (
        <li key={i} aria-current={!isComplete && group === current}>
          <b>{GROUP_NAMES[subject][i]}</b>
          <span>{group.map(formatServerName).join(' ')}</span>
          {!isComplete && group === current && (
            <em>
              {t('Pick {count, plural, one {# server} other {# servers}}', { count: size - group.length })}
            </em>
          )}
        </li>
      ))}
      {isComplete && (
        <li className="visually-hidden">
          {t('In both: {servers}', { servers: formatList(shared.map(formatServerName)) })}
        </li>
      )}
    </ul>
  )
}

function useMajorityPicks() {
  const count = useRunState(({ scenario }) => scenario.servers)
  const picks = useLessonState((state) => state.chosenAnswers)
  const isComplete = useLessonState((state) => state.isAnswerRevealed)
  const { size, first, second, shared } = splitPicks(picks, count)
  const current = first.length < size ? first : second
  return { count, isComplete, size, first, second, shared, current }
}
