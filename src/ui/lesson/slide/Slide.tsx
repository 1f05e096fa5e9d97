import { sum } from 'd3-array'
import { Check, X } from 'lucide-react'
import { type CSSProperties, type PointerEvent, type ReactNode, use, useMemo, useRef } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { getStepSources, isPredictionStep } from '#services/lesson-player/current-step.ts'
import { getCurrentStep, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { chooseAnswer, hasUnrevealedAnswer } from '#services/lesson-player/questions.ts'
import { FeatureSlot } from '../../components/extensions/registry.ts'
import { useElementSize } from '../../components/hooks/browser.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useAnnouncedText } from '../../components/hooks/use-announced-text.ts'
import { OffSlideContext, useCurrentStep, useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { useShrinkTextToFit } from '../../components/hooks/use-shrink-text-to-fit.ts'
import { useCloseUp } from '../../pictures/close-up/use-close-up.ts'
import { getSlideFontSize } from '../../pictures/ring/layout/ring-layout.ts'
import { StepPicture, usePictureSubject } from '../layout/StepPicture.tsx'
import { TextSlide } from '../layout/TextSlide.tsx'
import { MajorityLegend } from '../question/MajorityPicker.tsx'
import { OptionLetter } from '../question/OptionLetter.tsx'
import { LessonSources } from '../step/LessonSources.tsx'
import { StepRules } from '../step/StepRules.tsx'
import { MarkupLine, MarkupText } from '../text/MarkupText.tsx'
import { getSlideText, type SlideOption, type SlideText } from './slide-text.ts'
import '../question/step-content.css'
import './slide.css'

/** A part of a slide that its author writes or chooses. */
export type SlidePart = 'title' | 'text' | 'image'

interface Props {
  /** The size in CSS pixels below which text does not go, however small the slide is. */
  readonly minFontSize?: number
  /** Replaces the step's title and text without moving the picture, such as while playback has left the step. */
  readonly replacement?: { readonly title: ReactNode; readonly text: ReactNode } | undefined
  /** Takes the place of the step's picture, such as a live experiment in place of a still one. */
  readonly picture?: ReactNode
  /**
   * Called with the part that is clicked or tapped. The margins count as the text. Clicks on a cluster, an experiment
   * or `picture` are not reported.
   */
  readonly onPartClick?: ((part: SlidePart) => void) | undefined
  /** The answer to "Why?", below the text. */
  readonly why?: ReactNode
  /** Further parts of the picture, such as the debugger. */
  readonly children?: ReactNode
}

/** A long title shrinks to no less than this fraction of its size, so that it stays the largest text. */
const MIN_TITLE_SCALE = 0.7

/**
 * Shows the current step as a slide: a title, a picture, a line of text and any answer buttons. It fills its container,
 * which must give it a size, and scales with it. The picture is the element `.slide-picture`, and holds the cluster, an
 * experiment's plot, or else the step's text and image.
 */
export function Slide({ minFontSize = 0, replacement, picture, onPartClick, why, children }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const fontSize = Math.max(minFontSize, getSlideFontSize(useElementSize(box, { width: 1280, height: 720 })))
  const titleBox = useRef<HTMLDivElement>(null)
  const pictureBox = useRef<HTMLDivElement>(null)
  const wordsBox = useRef<HTMLElement>(null)
  // While the words are replaced, `ScreenReaderAnnouncer` reads out the events.
  useAnnouncedText(wordsBox, !replacement)
  useShrinkTextToFit(titleBox, MIN_TITLE_SCALE)
  const step = useCurrentStep()
  const { words, possibleWords } = useSlideText()
  const isAsking = useLessonState(hasUnrevealedAnswer)
  const isSimulationPlaying = useLessonState(({ isPlayingToStep, attempt }) => {
    const isPlayingSolution = attempt?.phase === 'showing'
    return isPlayingToStep || isPlayingSolution
  })
  const panes = usePictureSubject({ isSlide: true })
  const reportClick = ({ target }: PointerEvent) => {
    if (pictureBox.current?.contains(target as Node)) return
    onPartClick?.(titleBox.current?.contains(target as Node) ? 'title' : 'text')
  }
  return (
    <div
      className="slide"
      ref={box}
      style={{ '--presentation-font-size': `${fontSize}px` } as CSSProperties}
      data-has-step={step !== undefined || undefined}
      data-off-slide={use(OffSlideContext) !== null || undefined}
      data-animating={isSimulationPlaying || undefined}
      data-asking={isAsking || undefined}
      data-title-only={(!replacement && step && hasOnlyTitle(step)) || undefined}
      onPointerUp={reportClick}
    >
      <div className="slide-layout">
        <section
          className="slide-words"
          aria-label={step === undefined ? t('What happened') : t('Current step')}
          ref={wordsBox}
        >
          <div className="slide-heading" ref={titleBox}>
            {replacement?.title ??
              (words.title !== '' && (
                <h2>
                  <MarkupLine text={words.title} />
                </h2>
              ))}
          </div>
          {/* The key makes a long caption start at its top. */}
          {replacement ? (
            <Replacement>{replacement.text}</Replacement>
          ) : (
            <Caption key={words.text} {...words} />
          )}
        </section>
        <div className="slide-picture" ref={pictureBox} data-subject={panes}>
          {picture ?? <Picture fontSize={fontSize} onPartClick={onPartClick} />}
          {children}
        </div>
        {why}
        {/* Invisible captions reserve space for the longest text, so that the picture never moves within a step. */}
        {possibleWords.map((reservedWords, i) => (
          <div key={i} className="slide-spacer" aria-hidden="true">
            <Caption {...reservedWords} />
          </div>
        ))}
        {/* Screen readers get the slide's number from the presenter's controls or the editor's list instead. */}
        <p className="slide-position" aria-hidden="true">
          {words.position}
        </p>
      </div>
    </div>
  )
}

const hasOnlyTitle = (step: LessonStep): boolean =>
  isTextStep(step) && step.image === undefined && step.text === '' && !step.question?.text

/**
 * Returns the words to show now. `possibleWords` has the step's words before and after any question is answered, so
 * that the slide can reserve space for both.
 */
function useSlideText(): { words: SlideText; possibleWords: readonly SlideText[] } {
  const { lesson, index, chosenAnswers, electionForecasts, isPlayingToStep, showsExplanation } =
    useLessonState(
      useShallow((state) => ({
        lesson: state.lesson,
        index: state.index,
        chosenAnswers: state.chosenAnswers,
        electionForecasts: state.electionForecasts,
        isPlayingToStep: state.isPlayingToStep,
        showsExplanation: shouldShowExplanation(state),
      })),
    )
  const { whilePlaying, unanswered, answered } = useMemo(() => {
    const state = { lesson, index, chosenAnswers, electionForecasts }
    return {
      whilePlaying: getSlideText({ ...state, isPlayingToStep: true }),
      unanswered: getSlideText(state),
      answered: getSlideText({ ...state, isAnswerRevealed: true }),
    }
  }, [lesson, index, chosenAnswers, electionForecasts])
  if (!getCurrentStep({ lesson, index })?.question) return { words: unanswered, possibleWords: [unanswered] }
  const possibleWords = [unanswered, answered]
  if (isPlayingToStep) return { words: whilePlaying, possibleWords }
  return { words: showsExplanation ? answered : unanswered, possibleWords }
}

/** Whether to explain the answer. If the question sets a goal for the cluster, wait until the `attempt` is over. */
function shouldShowExplanation({ isAnswerRevealed, attempt }: LessonState): boolean {
  if (!isAnswerRevealed) return false
  if (attempt === null) return true
  const hasSolutionPlayed = attempt.phase === 'shown'
  return attempt.phase === 'reached' || hasSolutionPlayed
}

function Picture({ fontSize, onPartClick }: Pick<Props, 'onPartClick'> & { readonly fontSize: number }) {
  const step = useCurrentStep()
  // A close-up that replaces the ring also needs the space beside it, where Raft's rules normally go.
  const { ring: closeUpInPlaceOfRing } = useCloseUp()
  // The rules belong to the slide's text. Away from it, the logs need their space.
  const needsLogs = use(OffSlideContext)?.needsLogs
  const hasRules = closeUpInPlaceOfRing === undefined && !needsLogs
  if (step?.experiment !== undefined)
    return <FeatureSlot key={step.experiment} name="experimentFigure" source={step.experiment} />
  // The title of a step without a scene is already in the slide's heading.
  if (step?.scene === null)
    return <TextSlide key={step.id} step={{ ...step, title: '' }} onPartClick={onPartClick} />
  // `isLesson={false}` lets the presenter edit the cluster freely, not only as the step allows.
  return (
    <>
      <StepPicture isLesson={false} minFontSize={fontSize} hasAudience />
      {hasRules && <StepRules reservesRoom />}
    </>
  )
}

/** Replacement text shrinks to no less than this fraction of its normal size. */
const MIN_TEXT_SCALE = 0.85

function Replacement({ children }: { readonly children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box, MIN_TEXT_SCALE)
  return (
    <div className="slide-replacement" ref={box}>
      {children}
    </div>
  )
}

/** Words that are wider than this many Latin letters would not fit on two lines, and get a smaller font. */
const MAX_SHORT_TEXT_WIDTH = 150
/** The width of an option's frame and its letter, in letters. */
const OPTION_PADDING = 7
/** An option wraps as a whole, so a long one leaves the end of a line empty. */
const OPTION_SLACK = 1.25

/** Returns the width of a text in Latin letters. A Chinese character counts as two. */
const estimateWidth = (text: string): number => text.replace(/\p{Script=Han}/gu, '..').length

/** The text below the picture, with the answer buttons and, on a lesson's first step, its sources. */
function Caption({ text, question: answeredQuestion = '', options }: SlideText) {
  const question = useCurrentStep()?.question
  const sources = useLessonState((state) => {
    // A step that is included from another lesson has its number in that lesson.
    const stepNumber = getCurrentStep(state)?.origin?.stepNumber ?? state.index + 1
    return stepNumber === 1 ? getStepSources(state) : undefined
  })
  const width =
    estimateWidth(text + answeredQuestion) +
    sum(options, (option) => OPTION_SLACK * estimateWidth(option.text) + OPTION_PADDING)
  return (
    <div className="slide-caption" data-long={width > MAX_SHORT_TEXT_WIDTH || undefined}>
      {text !== '' && (
        <p className="slide-text">
          <MarkupText text={text} />
        </p>
      )}
      {options.length > 0 && (
        <div className="slide-options">
          {answeredQuestion !== '' && (
            <p className="slide-question">
              <MarkupLine text={answeredQuestion} />
            </p>
          )}
          {options.map((option) => (
            <Option key={option.answer} {...option} />
          ))}
        </div>
      )}
      {question?.kind === 'majorities' && <MajorityLegend question={question} />}
      <LessonSources sources={sources} isBrief />
    </div>
  )
}

function Option({ letter, text, isCorrect, answer }: SlideOption) {
  const run = useRun()
  const isChosen = useLessonState(({ chosenAnswers }) => chosenAnswers.includes(answer))
  const isRevealed = useLessonState((state) => state.isAnswerRevealed)
  const canBeWrong = useLessonState((state) => {
    const question = getCurrentStep(state)?.question
    // A prediction is never marked as wrong.
    const hasNoRightAnswer = question?.kind === 'choice' && question.right === null
    return !isPredictionStep(state) && !hasNoRightAnswer
  })
  const isWrong = isRevealed && isChosen && !isCorrect && canBeWrong
  return (
    <button
      type="button"
      className="slide-option"
      aria-pressed={isChosen}
      data-correct={isCorrect || undefined}
      data-wrong={isWrong || undefined}
      disabled={isRevealed}
      onClick={() => chooseAnswer(run, answer)}
    >
      {isCorrect && <Check role="img" aria-label={t('Correct answer:')} />}
      {isWrong && <X role="img" aria-label={t('Incorrect answer:')} />}
      <OptionLetter letter={letter} />
      {text}
    </button>
  )
}
