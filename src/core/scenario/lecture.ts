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

/** A sequence of lessons and scenarios that a teacher presents or shares. */
export interface Lecture {
  readonly name: string
  /** A short description shown to people who open the lecture's link. */
  readonly about: string
  readonly parts: readonly LecturePart[]
}

/** One lesson or scenario in a lecture. Built-in content is referenced by ID to keep links short. */
export type LecturePart =
  | { readonly kind: 'lesson'; readonly id: string; readonly notes: string }
  | { readonly kind: 'library'; readonly id: string; readonly notes: string }
  | { readonly kind: 'own'; readonly scenario: Scenario; readonly notes: string }

/** The maximum number of lessons and scenarios in one lecture. */
export const MAX_LECTURE_PARTS = 40
/** The maximum length of `Lecture.about`, in UTF-16 code units. */
export const MAX_LECTURE_DESCRIPTION_LENGTH = 300
/** The maximum length of a lecture part's speaker notes, in UTF-16 code units. */
export const MAX_LECTURE_NOTES_LENGTH = 2000

const isVisible = (value: string): boolean =>
  value.split('\n').every((line) => revealInvisibleChars(line) === line)
const visibleText = (maxLength: number) =>
  stringCodec(
    (value) => value.length <= maxLength && isVisible(value),
    `must be a text of at most ${maxLength} visible characters`,
  )

/** Speaker notes are private, so they are stored in files but never in links. */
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
/** A valid lecture, or a user-facing error message in `sentence`. */
export type LectureValidationResult =
  { readonly ok: true; readonly lecture: Lecture } | { readonly ok: false; readonly sentence: string }

/**
 * Validates untrusted data as a lecture and sanitizes its name. Any error message starts with `errorPrefix`.
 */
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
