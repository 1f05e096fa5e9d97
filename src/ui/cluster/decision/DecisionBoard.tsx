import { ArrowRight, Check, Mail, X } from 'lucide-react'
import { type CSSProperties, type ReactNode, useMemo } from 'react'
import {
  APPEND_ANSWERS,
  acceptAndErase,
  type DecisionAnswer,
  getFirstErasedIndex,
  SNAPSHOT_ANSWERS,
} from '#analysis/decisions/answers.ts'
import type { Decision } from '#analysis/decisions/decision.ts'
import { DECISION_OPTIONS, formatDecisionAnswer } from '#content/decisions/answer-text.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { chooseTourAnswer, submitTourAnswer } from '#services/tour/questions.ts'
import { getOmittedDetails, isPredictionStep } from '#services/tour/step-details.ts'
import { termColor } from '../../components/format.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useTour } from '../../hooks/use-tour.ts'
import { ROLE_NAMES } from '../selectors/roles.ts'
import { type Board, type BoardEntry, type BoardField, buildBoard, omitNames } from './board.ts'
import { useDecision } from './use-decision.ts'
import './decision.css'

interface BoardProps {
  readonly hasAudience: boolean
}

/** Shows a message above the state of the server that receives it, and lets the user answer in its place. */
export function DecisionBoard({ hasAudience }: BoardProps) {
  const decision = useDecision()
  return (
    <section className="logs decision" aria-label={t('Your decision')}>
      {decision === null ? (
        <p>{t('The message for this step no longer arrives.')}</p>
      ) : (
        <Cards decision={decision} hasAudience={hasAudience} />
      )}
    </section>
  )
}

function Cards({ decision, hasAudience }: BoardProps & { readonly decision: Decision }) {
  const isPlain = useTour(getOmittedDetails).includes('names')
  const board = useMemo(() => {
    const full = buildBoard(decision)
    return isPlain ? omitNames(full, decision) : full
  }, [decision, isPlain])
  const { server, kind } = decision
  // Erasing for a request without entries is a classic mistake, but it would only distract a beginner.
  const offersErasing = !isPlain || board.messageEntries.some(({ look }) => look !== 'probe')
  const hint = offersErasing ? HINTS[kind] : undefined
  return (
    <>
      <div
        className="decision-cards"
        data-roomy={isRoomy(board) || undefined}
        style={{ '--columns': Math.max(1, board.indexes.length) } as CSSProperties}
      >
        <div className="decision-card incoming">
          <Heading fields={board.messageFields}>
            <Mail aria-hidden="true" /> {board.title}
          </Heading>
          {board.messageEntries.length > 0 && (
            <Row label={getMessageRowLabel(decision)}>
              {board.messageEntries.map((entry) => (
                <Entry key={entry.index} entry={entry} board={board} />
              ))}
            </Row>
          )}
        </div>
        {board.indexes.length > 0 && (
          <div className="decision-row indexes" aria-hidden="true">
            <span>{t('index')}</span>
            {board.indexes.map((index) => (
              <span key={index}>{index}</span>
            ))}
          </div>
        )}
        <div className="decision-card">
          {kind !== 'reply' && <OwnLog decision={decision} board={board} offersErasing={offersErasing} />}
          {board.followers.length > 0 && (
            <p className="decision-note">{t('Confirmed by each follower (matchIndex):')}</p>
          )}
          {board.followers.map((follower) => (
            <FollowerRow key={follower.id} {...follower} board={board} />
          ))}
          <Heading fields={board.ownFields}>
            <b className="decision-you">{tInContext('marks a server', 'You')}</b>{' '}
            {t('{server}, {role}', { server: formatNodeName(server.id), role: ROLE_NAMES[server.role] })}
          </Heading>
        </div>
      </div>
      <div className="decision-options">
        <Options decision={decision} hasAudience={hasAudience} offersErasing={offersErasing} />
        {hint !== undefined && <p>{hint}</p>}
      </div>
    </>
  )
}

/** Whether the entries are few enough to be spelled out, even on a phone. */
const isRoomy = ({ indexes }: Board): boolean => indexes.length <= 5

const HINTS: Partial<Record<Decision['kind'], string>> = {
  append: t('Click one of your entries to erase from there.'),
  commit: t('Or click an entry in your log to commit up to it.'),
}

function getMessageRowLabel({ kind }: Decision): string {
  return kind === 'snapshot' ? t('snapshot') : tInContext('the sender’s', 'its log')
}

const Heading = ({ fields, children }: { fields: readonly BoardField[]; children: ReactNode }) => (
  <div className="decision-heading">
    <h2>{children}</h2>
    <dl>
      {fields.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  </div>
)

const Row = ({ label, children }: { label: string; children: ReactNode }) => (
  <div className="decision-row">
    <span>{label}</span>
    {children}
  </div>
)

const getColumn = ({ indexes }: Board, index: number): number => Math.max(0, index - (indexes[0] ?? 1)) + 2

interface EntryProps {
  readonly entry: BoardEntry
  readonly board: Board
  readonly isErased?: boolean
  /** Makes the entry a toggle button. */
  readonly choice?: { readonly label: string; readonly isChosen: boolean; readonly toggle: () => void } | null
}

function Entry({
  entry: { index, term, command, look },
  board,
  isErased = false,
  choice = null,
}: EntryProps) {
  const column = getColumn(board, index)
  const termText = isRoomy(board) ? t('term {term}', { term: term ?? 0 }) : `${term}`
  const shared = {
    className: `decision-entry ${term === null ? 'unknown' : look}${isErased ? ' erased' : ''}`,
    style: {
      gridColumn: look === 'snapshot' ? `2 / ${column + 1}` : column,
      ...(term !== null && { '--term': termColor(term) }),
    },
    children: term !== null && (
      <>
        {look === 'probe' ? `${termText}?` : termText}
        {isRoomy(board) && command !== undefined && <small>{command}</small>}
      </>
    ),
  }
  const name =
    term === null ? t('index {index}', { index }) : t('index {index}, term {term}', { index, term })
  if (choice === null) return <span role="img" aria-label={name} aria-hidden={term === null} {...shared} />
  return (
    <button
      type="button"
      aria-label={name}
      title={choice.label}
      aria-pressed={choice.isChosen}
      onClick={choice.toggle}
      {...shared}
    />
  )
}

interface AnswerProps {
  readonly decision: Decision
  readonly offersErasing: boolean
}

/** The server's log, as the chosen answer would leave it. */
function OwnLog({ decision, board, offersErasing }: AnswerProps & { readonly board: Board }) {
  const run = useRun()
  const chosen = useTour((tour) => tour.chosenAnswers[0])
  const { kind, server } = decision
  const offer = (answer: DecisionAnswer, instead: DecisionAnswer) => ({
    label: formatDecisionAnswer(kind, answer),
    isChosen: chosen === answer,
    toggle: () => chooseTourAnswer(run, chosen === answer ? instead : answer),
  })
  const draw = (entry: BoardEntry) => {
    const { index, look } = entry
    if (kind === 'commit') {
      const isCommitted = index <= (chosen ?? server.commitIndex)
      const shown = look === 'snapshot' ? look : isCommitted ? 'committed' : 'stored'
      return { entry: { ...entry, look: shown } as const, choice: offer(index, server.commitIndex) }
    }
    if (kind !== 'append' || look === 'snapshot' || !offersErasing)
      return { entry, isErased: kind === 'snapshot' && chosen === SNAPSHOT_ANSWERS.discard }
    return {
      entry,
      isErased: index >= (getFirstErasedIndex(chosen ?? APPEND_ANSWERS.reject) ?? Infinity),
      choice: offer(acceptAndErase(index), APPEND_ANSWERS.accept),
    }
  }
  // A follower can commit entries that arrive with the same request.
  const arriving = kind === 'commit' ? board.indexes.filter((index) => index > server.log.length) : []
  const entries = [
    ...board.ownEntries,
    ...arriving.map((index) => ({ index, term: null, look: 'stored' }) as const),
  ]
  return (
    <Row label={t('your log')}>
      {entries.map((entry) => (
        <Entry key={entry.index} board={board} {...draw(entry)} />
      ))}
      {entries.length === 0 && <span className="decision-empty">{t('no entries')}</span>}
    </Row>
  )
}

/** A bar as long as a follower's matchIndex. What the reply would add to it is dashed. */
function FollowerRow({ id, matchIndex, claimed, board }: Board['followers'][number] & { board: Board }) {
  const first = board.indexes[0] ?? 1
  const bar = (from: number, to: number, className: string) =>
    to >= Math.max(from, first) && (
      <i
        className={className}
        style={{ gridColumn: `${getColumn(board, from)} / ${getColumn(board, to) + 1}` }}
      />
    )
  const server = formatNodeName(id)
  return (
    <div className="decision-row follower" role="img" aria-label={`matchIndex[${server}] = ${matchIndex}`}>
      <span>
        {server}: {matchIndex}
      </span>
      {bar(first, matchIndex, 'known')}
      {bar(matchIndex + 1, Math.min(claimed, board.indexes.at(-1) ?? 0), 'claimed')}
    </div>
  )
}

function Options({
  decision: { kind, server, answer: right },
  offersErasing,
  hasAudience,
}: AnswerProps & BoardProps) {
  const run = useRun()
  const chosen = useTour((tour) => tour.chosenAnswers[0])
  const isRevealed = useTour((tour) => tour.isAnswerRevealed)
  const isPrediction = useTour(isPredictionStep)
  const formatAnswer = (answer: DecisionAnswer) => {
    if (kind === 'commit') return t('Leave commitIndex at {index}', { index: answer })
    const isPlainAccept = kind === 'append' && answer === APPEND_ANSWERS.accept && !offersErasing
    return isPlainAccept
      ? tInContext('an AppendEntries request', 'Accept')
      : formatDecisionAnswer(kind, answer)
  }
  // A prediction is not graded, so it needs no confirmation.
  const select = (answer: DecisionAnswer) =>
    isPrediction && !hasAudience ? submitTourAnswer(run, [answer]) : chooseTourAnswer(run, answer)
  const options = kind === 'commit' ? [server.commitIndex] : DECISION_OPTIONS[kind]
  return options.map((option, position) => {
    // The button that accepts a request also stands for the entries that have been selected for erasing.
    const erases =
      kind === 'append' && option === APPEND_ANSWERS.accept && getFirstErasedIndex(chosen ?? 0) !== null
    const answer = erases ? (chosen ?? option) : option
    const isSolution = isRevealed && answer === right
    const isCorrect = isSolution && !isPrediction
    const isOutcome = isSolution && isPrediction
    const isWrong = isRevealed && answer === chosen && !isSolution && !isPrediction
    return (
      <button
        key={position}
        type="button"
        className="question-option"
        aria-pressed={answer === chosen}
        data-correct={isCorrect ? '' : undefined}
        data-outcome={isOutcome ? '' : undefined}
        data-wrong={isWrong ? '' : undefined}
        disabled={isRevealed}
        onClick={() => select(answer)}
      >
        {isCorrect && <Check role="img" aria-label={t('Correct answer:')} />}
        {isOutcome && <ArrowRight role="img" aria-label={t('Answer:')} />}
        {isWrong && <X role="img" aria-label={t('Incorrect answer:')} />}
        {formatAnswer(answer)}
      </button>
    )
  })
}
