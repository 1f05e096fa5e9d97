import { revealInvisibleChars, sanitizeName } from '../base/visible.ts'
import { createValidationIssue, formatValidationIssue } from './fault.ts'
import {
  arrayCodec,
  type Codec,
  type FieldCodecs,
  stringCodec,
  taggedUnionCodec,
  validateFields,
} from './part.ts'
import { decodeScenarioBytes, encodeScenarioBytes } from './payload.ts'
import { MAX_SCENARIO_NAME_LENGTH, type Scenario } from './scenario.ts'
import { validateScenario } from './validate.ts'

/** What is told to an audience, one after the other. */
export interface Lecture {
  readonly name: string
  /** A sentence or two for those who open its link. */
  readonly about: string
  readonly parts: readonly LecturePart[]
}

/** Lessons and scenarios of the library are named, so that a link to a whole lecture stays short. */
export type LecturePart =
  | { readonly kind: 'lesson'; readonly id: string; readonly notes: string }
  | { readonly kind: 'library'; readonly id: string; readonly notes: string }
  | { readonly kind: 'own'; readonly scenario: Scenario; readonly notes: string }

export const MAX_LECTURE_PARTS = 40
/** In UTF-16 units. */
export const MAX_LECTURE_DESCRIPTION_LENGTH = 300
export const MAX_LECTURE_NOTES_LENGTH = 2000

const isVisible = (value: string): boolean =>
  value.split('\n').every((line) => revealInvisibleChars(line) === line)
const visibleText = (maxLength: number) =>
  stringCodec(
    (value) => value.length <= maxLength && isVisible(value),
    `must be a text of at most ${maxLength} visible characters`,
  )

/** Only the speaker reads them: they are in files, and never in links. */
const notes: Codec<string> = {
  ...visibleText(MAX_LECTURE_NOTES_LENGTH),
  write: () => undefined,
  read: () => '',
}
const id = stringCodec((value) => /^[\w-]{1,60}$/.test(value), 'must be the name of a part')

const scenario: Codec<Scenario> = {
  validate(value) {
    const checked = validateScenario(value)
    return checked.ok
      ? null
      : createValidationIssue(`cannot be played. ${checked.sentence.replace(/\.$/, '')}`)
  },
  write(to, value) {
    const bytes = encodeScenarioBytes(value, null)
    to.varint(bytes.length)
    for (const byte of bytes) to.byte(byte)
  },
  read(from) {
    const length = from.varint()
    const bytes: number[] = []
    while (bytes.length < length) bytes.push(from.byte())
    return decodeScenarioBytes(Uint8Array.from(bytes)).scenario
  },
  referencedServers: () => [],
}

/** What each field may be, and how links hold it. */
export const LECTURE_FIELD_CODECS: FieldCodecs<Lecture> = {
  name: stringCodec(
    (value) => value.length <= MAX_SCENARIO_NAME_LENGTH,
    `must be a text of at most ${MAX_SCENARIO_NAME_LENGTH} characters`,
  ),
  about: visibleText(MAX_LECTURE_DESCRIPTION_LENGTH),
  parts: arrayCodec(
    taggedUnionCodec<LecturePart>('part', {
      lesson: [1, { id, notes }],
      library: [2, { id, notes }],
      own: [3, { scenario, notes }],
    }),
    MAX_LECTURE_PARTS,
  ),
}
export type LectureValidationResult =
  { readonly ok: true; readonly lecture: Lecture } | { readonly ok: false; readonly sentence: string }

/** `what` says what the value is from: it stands before the sentence of a fault. */
export function validateLecture(value: unknown, errorPrefix: string): LectureValidationResult {
  const found = validateFields(value, LECTURE_FIELD_CODECS, Object.keys(LECTURE_FIELD_CODECS))
  if (found !== null) {
    const [field, i, ...rest] = found.path
    const isInPart = field === 'parts' && typeof i === 'number'
    const location = isInPart ? `Part ${i + 1}: ` : ''
    const sentence = formatValidationIssue({ ...found, path: isInPart ? rest : found.path })
    return { ok: false, sentence: `${errorPrefix} ${location}${sentence}` }
  }
  const lecture = value as Lecture
  return { ok: true, lecture: { ...lecture, name: sanitizeName(lecture.name) } }
}
