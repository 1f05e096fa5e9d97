// A question in which the user picks two majorities of the servers, one after the other, to see that they always
// overlap. Servers are picked with the buttons here, or on the ring.

import { Play } from 'lucide-react'
import { splitPicks } from '#analysis/decisions/majority-picks.ts'
import { buildSharedVoterScenario } from '#content/decisions/shared-voter.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { MajoritiesQuestion } from '#core/scenario/step.ts'
import { startDetour } from '#services/lesson-player/detour.ts'
import { chooseAnswer, clearMajorityPicks } from '#services/lesson-player/questions.ts'
import { formatServerName } from '../../components/format.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import './majority-picker.css'
import '../../components/question-option.css'
import './step-content.css'

/** The labels of the first and the second majority, by what the question says that they stand for. */
const GROUP_NAMES: Readonly<Record<MajoritiesQuestion['subject'], readonly [string, string]>> = {
  any: [t('One majority'), t('Another majority')],
  entry: [t('Stores the entry'), t('Elects the next leader')],
}

/** The smallest cluster for which `buildSharedVoterScenario` works. */
const MIN_SERVERS_TO_FOLLOW = 3

interface Props {
  readonly question: MajoritiesQuestion
  /** Plays a scenario in which the server in both majorities keeps a committed entry from being lost (§5.4.3). */
  readonly onFollow: (lesson: Lesson) => void
}

/** Shows the majorities so far, and a button for each server until both are complete. */
export function MajorityPicker({ question }: Pick<Props, 'question'>) {
  const run = useRun()
  const { serverCount, isComplete, activeGroup } = useMajorityPicks()
  return (
    <>
      <MajorityLegend question={question} />
      <div className="question-options">
        {!isComplete &&
          Array.from({ length: serverCount }, (_, i) => (
            <button
              key={i}
              type="button"
              className="question-option"
              aria-pressed={activeGroup.includes(i + 1)}
              onClick={() => chooseAnswer(run, i + 1)}
            >
              {formatServerName(i + 1)}
            </button>
          ))}
        <MajorityFollowUps question={question} onFollow={(lesson) => startDetour(run, lesson)} />
      </div>
    </>
  )
}

/** Once both majorities are picked, offers to follow the server that they share, or to pick again. */
export function MajorityFollowUps({ question, onFollow }: Props) {
  const run = useRun()
  const { serverCount, isComplete, first, second, shared } = useMajorityPicks()
  if (!isComplete) return null
  const follow = () =>
    onFollow(toLesson(buildSharedVoterScenario({ serverCount, holders: first, voters: second })))
  return (
    <>
      {question.subject === 'entry' && serverCount >= MIN_SERVERS_TO_FOLLOW && (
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
  const { isComplete, majoritySize, first, second, shared, activeGroup } = useMajorityPicks()
  return (
    <ul className="majority-legend">
      {[first, second].map((group, i) => (
        <li key={i} aria-current={!isComplete && group === activeGroup}>
          <b>{GROUP_NAMES[subject][i]}</b>
          <span>{group.map(formatServerName).join(' ')}</span>
          {!isComplete && group === activeGroup && (
            <em>
              {t('Pick {count, plural, one {# server} other {# servers}}', {
                count: majoritySize - group.length,
              })}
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

/** Returns the IDs of the servers in the `first` and `second` majority, and of those that are in both (`shared`). */
function useMajorityPicks() {
  const serverCount = useRunState(({ scenario }) => scenario.servers)
  const picks = useLessonState((state) => state.chosenAnswers)
  const isComplete = useLessonState((state) => state.isAnswerRevealed)
  const { size: majoritySize, first, second, shared } = splitPicks(picks, serverCount)
  /** The majority to which the next pick is added. */
  const activeGroup = first.length < majoritySize ? first : second
  return { serverCount, isComplete, majoritySize, first, second, shared, activeGroup }
}
