import type { LogIndex, ServerId } from '../base/ids.ts'
import { revealInvisibleChars } from '../base/visible.ts'
import {
  countCodec,
  interventionCodec,
  messageIdCodec,
  serverIdCodec,
  timestampCodec,
} from './intervention.ts'
import {
  arrayCodec,
  type Codec,
  enumCodec,
  integerCodec,
  nullableCodec,
  nullableIntegerCodec,
  objectCodec,
  stringCodec,
  taggedUnionCodec,
} from './part.ts'
import {
  type HighlightTarget,
  MAX_HIGHLIGHT_TARGETS,
  MAX_QUESTION_OPTIONS,
  MAX_STEP_NOTES_LENGTH,
  MAX_STEP_TEXT_LENGTH,
  MAX_TOUR_STEPS,
  type TourQuestion,
  type TourStep,
} from './stops.ts'

/** Accepts printable text and line breaks, but no invisible or bidirectional control characters. */
const visibleText = (maxLength: number) =>
  stringCodec(
    (value) =>
      value.length <= maxLength && value.split('\n').every((line) => revealInvisibleChars(line) === line),
    `must be a text of at most ${maxLength} visible characters`,
  )
const stepText = visibleText(MAX_STEP_TEXT_LENGTH)

/**
 * Speaker notes are private, so they take no bytes in a link. Encoding them would also break existing links.
 */
const notes: Codec<string> = { ...visibleText(MAX_STEP_NOTES_LENGTH), write: () => {}, read: () => '' }

const target = taggedUnionCodec<HighlightTarget>('target', {
  server: [1, { server: serverIdCodec }],
  entry: [
    2,
    { server: nullableIntegerCodec(serverIdCodec), index: integerCodec<LogIndex>(1, 1_000_000_000) },
  ],
  link: [3, { from: serverIdCodec, to: serverIdCodec }],
  message: [4, { message: messageIdCodec }],
})

const options = arrayCodec(objectCodec({ text: stepText, reply: stepText }), MAX_QUESTION_OPTIONS)
const servers: Codec<readonly ServerId[]> = arrayCodec(serverIdCodec, 9)

const question = taggedUnionCodec<TourQuestion>('question', {
  choice: [
    1,
    { text: stepText, options, right: nullableIntegerCodec(integerCodec(0, MAX_QUESTION_OPTIONS - 1)) },
  ],
  servers: [2, { text: stepText, right: servers, reply: stepText }],
  winners: [3, { text: stepText, reply: stepText }],
  number: [4, { text: stepText, right: integerCodec(0, 1_000_000_000), reply: stepText }],
  'what if': [6, { text: stepText, act: interventionCodec, until: timestampCodec, reply: stepText }],
  do: [5, { text: stepText, button: stepText, server: nullableIntegerCodec(serverIdCodec) }],
})

export const tourStepsCodec: Codec<readonly TourStep[]> = arrayCodec(
  objectCodec<TourStep>({
    at: timestampCodec,
    skip: nullableIntegerCodec(countCodec),
    text: stepText,
    targets: arrayCodec(target, MAX_HIGHLIGHT_TARGETS),
    shows: arrayCodec(enumCodec(['logs', 'timeline', 'clients']), 3),
    question: nullableCodec(question),
    notes,
  }),
  MAX_TOUR_STEPS,
)
