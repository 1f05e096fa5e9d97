import { Mail } from 'lucide-react'
import { type CSSProperties, useRef } from 'react'
import type { DecisionAnswer } from '#analysis/decisions/answers.ts'
import type { Decision } from '#analysis/decisions/decision.ts'
import { clamp } from '#core/base/clamp.ts'
import { t } from '#core/i18n/translate.ts'
import { getOmittedDetails, isPredictionStep } from '#services/lesson-player/current-step.ts'
import { chooseAnswer, submitAnswer } from '#services/lesson-player/questions.ts'
import { useElementSize, useIsSmallScreen } from '../../components/hooks/browser.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { StaticLogs } from '../logs/StaticLogs.tsx'
import type { StaticEntry } from '../logs/static-scene.ts'
import { fitStaticFontSize } from '../logs/static-scene.ts'
import { getAnswerForm } from './answer-form.ts'
import { type Board, buildBoard, countColumns, listOptions } from './board.ts'
import { useDecision } from './use-decision.ts'
import type { Verdict } from './verdict.ts'
import './decision.css'
import '../logs/log-matrix.css'
import '../../components/question-option.css'

interface Props {
  /** Whether a lecturer enters the answer for a class, which then sees it before the solution. */
  readonly hasAudience: boolean
  /** In present mode, the smallest font size in CSS pixels. Otherwise `undefined`. */
  readonly minFontSize: number | undefined
}

/** The space that the board needs, in ems. Present mode picks the largest font at which this fits. */
const SLIDE_EM = { width: 26, height: 16 } as const
/** The largest font in present mode, as a multiple of the smallest. */
const MAX_ENLARGEMENT = 1.4
/** A board whose width is more than this many times its height has the answers beside the logs, not below. */
const MIN_WIDE_ASPECT = 2
/** Logs with more entries than this need the full width, whatever the board's shape. */
const MAX_COLUMNS_BESIDE_ANSWER = 6

/**
 * Shows the board of the current step's decision with its possible answers, in a font size and layout that suit the
 * available space.
 */
export function DecisionBoard(props: Props) {
  const decision = useDecision()
  const box = useRef<HTMLElement>(null)
  const { width, height } = useElementSize(box, {})
  const { minFontSize } = props
  const fittingFontSize = Math.min(width / SLIDE_EM.width, height / SLIDE_EM.height)
  // Outside present mode, the style sheet sets the font size.
  const fontSize = minFontSize && clamp(fittingFontSize, minFontSize, MAX_ENLARGEMENT * minFontSize)
  const isWide =
    width > MIN_WIDE_ASPECT * height &&
    decision !== null &&
    countColumns(decision) <= MAX_COLUMNS_BESIDE_ANSWER
  return (
    <section
      className="logs decision"
      aria-label={t('Your decision')}
      ref={box}
      style={{ fontSize }}
      data-wide={isWide || undefined}
    >
      {decision === null ? (
        <p>{t('The message for this step no longer arrives.')}</p>
      ) : (
        <Contents decision={decision} {...props} />
      )}
    </section>
  )
}

function Contents({ decision, hasAudience, minFontSize }: Props & { readonly decision: Decision }) {
  const run = useRun()
  // A step for beginners leaves out term numbers, and the names of Figure 2 such as prevLogIndex.
  const isPlain = useLessonState(getOmittedDetails).includes('names')
  const chosen = useLessonState((state) => state.chosenAnswers[0])
  const isRevealed = useLessonState((state) => state.isAnswerRevealed)
  const isPrediction = useLessonState(isPredictionStep)
  const board = buildBoard(decision, { chosen, isRevealed, isPlain, hasAudience })
  const { formatAnswer, entryPicker } = getAnswerForm(decision, isPlain)
  // Some answers are given by selecting an entry in the user's own log, which makes those entries buttons.
  const getEntryButton = (entry: StaticEntry, row: number) => {
    if (entryPicker === null || isRevealed || row !== board.ownRow) return null
    const answer = entryPicker.getAnswer(entry)
    if (answer === null) return null
    return {
      title: formatAnswer(answer),
      'aria-pressed': chosen === answer,
      onClick: () => chooseAnswer(run, chosen === answer ? entryPicker.deselectedAnswer : answer),
    }
  }
  // A prediction is not graded, so selecting an answer submits it at once, unless a class should see it
  // first.
  const select = (answer: DecisionAnswer) =>
    isPrediction && !hasAudience ? submitAnswer(run, [answer]) : chooseAnswer(run, answer)
  // A class is not shown the hint that entries can be clicked, so it gets buttons for the likeliest entries.
  const needsButtonsForEntries = hasAudience && entryPicker !== null
  const options = listOptions(decision, chosen, needsButtonsForEntries)
  return (
    <>
      <Heading {...board} />
      {board.logs.length > 0 && (
        <Logs
          logs={board.logs}
          opensAt={board.firstIndex}
          minFontSize={minFontSize}
          getEntryButton={getEntryButton}
        />
      )}
      {board.note !== '' && <p className="decision-note">{board.note}</p>}
      <div className="decision-answer">
        {board.verdict !== null ? (
          <VerdictCard
            {...board.verdict}
            action={formatAnswer(decision.rightAnswer)}
            isAnswered={chosen !== undefined}
          />
        ) : (
          <>
            {entryPicker !== null && !hasAudience && <p>{entryPicker.hint}</p>}
            {options.map((answer, position) => (
              <button
                key={position}
                type="button"
                className="question-option"
                aria-pressed={answer === chosen}
                onClick={() => select(answer)}
              >
                {formatAnswer(answer)}
              </button>
            ))}
          </>
        )}
      </div>
    </>
  )
}

const Values = ({ values }: { readonly values: Board['fields'] }) => (
  <dl>
    {values.map(([name, value]) => (
      <div key={name}>
        <dt>{name}</dt>
        <dd>{value}</dd>
      </div>
    ))}
  </dl>
)

const Heading = ({ title, fields }: Board) => (
  <div className="decision-heading">
    <h2>
      <Mail aria-hidden="true" /> {title}
    </h2>
    <Values values={fields} />
  </div>
)

/**
 * The logs' smallest font size, as a share of their width. If the logs are all empty, the answer depends only on
 * the term numbers beside the servers' names, so those are drawn larger.
 */
const FONT_SIZE_PER_WIDTH = { withEntries: 1 / 40, empty: 1 / 26 } as const
/** In present mode, the logs' largest font as a multiple of the smallest. */
const MAX_LOGS_ENLARGEMENT = { withEntries: MAX_ENLARGEMENT, empty: 2.2 } as const
const FONT_SIZE_PX = { min: 12, max: 24 } as const
/** A small screen fits five rows only with cells as small as WCAG 2.2 allows a target to be. */
const MIN_TOUCH_CELL_PX = 24

/**
 * The logs, as large as fits in the space that the rest of the board leaves them. Logs that are too long start out
 * scrolled to the index `opensAt`.
 */
function Logs(props: Parameters<typeof StaticLogs>[0]) {
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useElementSize(box, {})
  const isSmallScreen = useIsSmallScreen()
  const { logs, minFontSize: slideFontSize } = props
  const isOnSlide = slideFontSize !== undefined
  const contents = logs.some(({ entries }) => entries.length > 0) ? 'withEntries' : 'empty'
  const fittedFontSize = isOnSlide
    ? fitStaticFontSize(
        logs,
        { width, height },
        { min: slideFontSize, max: MAX_LOGS_ENLARGEMENT[contents] * slideFontSize },
      )
    : clamp(Math.round(FONT_SIZE_PER_WIDTH[contents] * width), FONT_SIZE_PX.min, FONT_SIZE_PX.max)
  return (
    <div className="decision-logs" ref={box} style={{ '--rows': logs.length } as CSSProperties}>
      <StaticLogs
        {...props}
        minFontSize={fittedFontSize}
        maxHeight={height || undefined}
        minCellSize={isSmallScreen && !isOnSlide ? MIN_TOUCH_CELL_PX : undefined}
      />
    </div>
  )
}

interface VerdictCardProps extends Verdict {
  readonly action: string
  /** After an answer, the card is neither green nor red, since that would read as the answer's grade. */
  readonly isAnswered: boolean
}

const VerdictCard = ({ checks, reason, isPassed, action, isAnswered }: VerdictCardProps) => (
  <div className="decision-verdict" data-passed={isAnswered ? undefined : isPassed}>
    {checks.length > 0 && <Values values={checks} />}
    <p>
      {reason} <b>{action}</b>
    </p>
  </div>
)
