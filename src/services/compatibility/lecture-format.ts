// Reads the lectures that earlier versions saved as JSON files and shared as binary links. Lessons have
// replaced this format, so a lecture is read only to be converted.
//
// Each field has a codec, which validates the field's value and reads and writes its binary form.

import { isJsonObject } from '#core/base/json.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { ByteReader, DecodeError } from '#core/scenario/encoding/bytes.ts'
import {
  arrayCodec,
  type Codec,
  createValidationIssue,
  type FieldCodecs,
  formatValidationIssue,
  objectCodec,
  stringCodec,
  taggedUnionCodec,
  textCodec,
  validateFields,
  visibleTextCodec,
} from '#core/scenario/encoding/codec.ts'
import { decodeUrlFragment, type UrlFragmentDecodeFailure } from '#core/scenario/encoding/url-fragment.ts'
import { MAX_SCENARIO_FILE_LENGTH, scenarioFromJson } from '#core/scenario/file.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { MAX_SCENARIO_NAME_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import { decodeScenarioBytes, encodeScenarioBytes } from '#core/scenario/scenario-codec.ts'
import { validateScenario } from '#core/scenario/validate.ts'

/** A sequence of lessons, scenarios and experiments as earlier versions saved and shared it. */
export interface Lecture {
  readonly name: string
  /** A short description shown to people who open the lecture's link. */
  readonly about: string
  readonly parts: readonly LecturePart[]
}

/** One lesson, scenario or experiment in a lecture. Built-in content is referenced by ID to keep links short. */
export type LecturePart =
  | { readonly kind: 'lesson'; readonly id: string; readonly notes: string }
  | { readonly kind: 'library'; readonly id: string; readonly notes: string }
  | { readonly kind: 'own'; readonly scenario: Scenario; readonly notes: string }
  /** A copy of a lesson that the user wrote. It may have mistakes, because it is parsed only when it is shown. */
  | { readonly kind: 'markdown'; readonly text: string; readonly notes: string }
  | {
      readonly kind: 'experiment'
      /** What follows `#/experiments/` in its link: a built-in experiment's ID, or an encoded experiment. */
      readonly source: string
      /** The title of an encoded experiment. Empty for a built-in one. */
      readonly title: string
      readonly notes: string
    }

/** The maximum number of parts in one lecture. */
const MAX_LECTURE_PARTS = 40
/** The maximum length of `Lecture.about`, in UTF-16 code units. */
const MAX_LECTURE_DESCRIPTION_LENGTH = 300
/** The maximum length of a lecture part's speaker notes, in UTF-16 code units. */
const MAX_LECTURE_NOTES_LENGTH = 2000

/** The codec for speaker notes. It validates them but encodes nothing, so that share URLs never contain them. */
const notes: Codec<string> = {
  ...visibleTextCodec(MAX_LECTURE_NOTES_LENGTH),
  write: () => undefined,
  read: () => '',
}
const id = stringCodec(
  (value) => /^[\w-]{1,60}$/.test(value),
  (field) => t('{field} must be the ID of a lesson or scenario.', { field }),
)
const source = stringCodec(
  (value) => /^[\w.-]{1,16384}$/.test(value),
  (field) => t('{field} must be the ID or link of an experiment.', { field }),
)

/** The codec for a user's own scenario, which is stored as its length in bytes followed by its usual encoding. */
const scenario: Codec<Scenario> = {
  validate(value) {
    const checked = validateScenario(value)
    return checked.ok
      ? null
      : createValidationIssue(() => joinSentences(t('The scenario is invalid.'), checked.sentence))
  },
  write(writer, value) {
    const bytes = encodeScenarioBytes(value, null)
    writer.varint(bytes.length)
    for (const byte of bytes) writer.byte(byte)
  },
  read(reader) {
    const length = reader.varint()
    const bytes: number[] = []
    while (bytes.length < length) bytes.push(reader.byte())
    return decodeScenarioBytes(Uint8Array.from(bytes)).scenario
  },
  referencedServers: () => [],
}

const LECTURE_FIELD_CODECS: FieldCodecs<Lecture> = {
  name: textCodec(MAX_SCENARIO_NAME_LENGTH),
  about: visibleTextCodec(MAX_LECTURE_DESCRIPTION_LENGTH),
  parts: arrayCodec(
    // Each kind of part has the number that stands for it in a link, and the codecs of its fields.
    taggedUnionCodec<LecturePart>('part', {
      lesson: [1, { id, notes }],
      library: [2, { id, notes }],
      own: [3, { scenario, notes }],
      experiment: [4, { source, title: visibleTextCodec(MAX_SCENARIO_NAME_LENGTH), notes }],
      markdown: [5, { text: textCodec(MAX_LESSON_FILE_LENGTH), notes }],
    }),
    MAX_LECTURE_PARTS,
  ),
}

/** A valid lecture, or an error message to show to the user. */
export type LectureValidationResult =
  { readonly ok: true; readonly lecture: Lecture } | { readonly ok: false; readonly sentence: string }

/** Validates untrusted data as a lecture and sanitizes its name. Any error message starts with `errorPrefix`. */
function validateLecture(value: unknown, errorPrefix: string): LectureValidationResult {
  const issue = validateFields(value, LECTURE_FIELD_CODECS, Object.keys(LECTURE_FIELD_CODECS))
  if (issue !== null) return failure(joinSentences(errorPrefix, formatValidationIssue(issue)))
  const lecture = value as Lecture
  return { ok: true, lecture: { ...lecture, name: sanitizeDisplayName(lecture.name) } }
}

/** The JSON field that holds the format version and distinguishes a lecture file from a scenario file. */
const VERSION_FIELD = 'whitewaterLecture'

const LAST_FILE_VERSION = 3

/** Parses and validates a lecture file. Errors are returned, not thrown. */
export function parseLectureFile(text: string): LectureValidationResult {
  if (text.length > MAX_SCENARIO_FILE_LENGTH) return failure(t('This file is too large to be a lecture.'))
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return failure(t('This file is not a lecture: it is not valid JSON.'))
  }
  if (!isJsonObject(json) || typeof json[VERSION_FIELD] !== 'number')
    return failure(t('This file is not a lecture.'))
  const { [VERSION_FIELD]: version, ...fields } = json
  if (version > LAST_FILE_VERSION)
    return failure(t('This file is from a newer version of Whitewater. Reload the page to update.'))
  const lecture = { name: '', about: '', parts: [], ...fields }
  // A list that is malformed or too long is passed on as it is, for `validateLecture` to reject.
  const parts =
    Array.isArray(lecture.parts) && lecture.parts.length <= MAX_LECTURE_PARTS
      ? lecture.parts.map(readPart)
      : lecture.parts
  return validateLecture({ ...lecture, parts }, t('This file cannot be read as a lecture.'))
}

/**
 * Fills in the omitted fields of a parsed lecture part. An invalid scenario is left for `validateLecture` to
 * report.
 */
function readPart(part: unknown): unknown {
  if (!isJsonObject(part)) return part
  const withNotes = { notes: '', ...part }
  if (part['kind'] !== 'own') return withNotes
  const parsed = scenarioFromJson(part['scenario'])
  return parsed.ok ? { ...withNotes, scenario: parsed.scenario } : withNotes
}

const failure = (sentence: string): LectureValidationResult => ({ ok: false, sentence })

/** The binary form of a lecture in a link. */
export const lectureCodec = objectCodec<Lecture>(LECTURE_FIELD_CODECS)

const LINK_ERRORS: Readonly<Record<UrlFragmentDecodeFailure, string>> = {
  'cut short': t('This link is incomplete. Ask the sender to resend it, or to send a file.'),
  'newer version': t('This link is from a newer version of Whitewater. Reload the page to update.'),
  damaged: t('This link does not contain a valid lecture.'),
  'too long': t('This link is too long to be a lecture link.'),
}

/** Decodes and validates an encoded lecture, such as `l1.…`. Errors are returned, not thrown. */
export async function decodeLectureLink(text: string): Promise<LectureValidationResult> {
  const payload = await decodeUrlFragment('l', text)
  if (typeof payload === 'string') return { ok: false, sentence: LINK_ERRORS[payload] }
  try {
    return validateLecture(lectureCodec.read(new ByteReader(payload)), LINK_ERRORS.damaged)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    return { ok: false, sentence: LINK_ERRORS[error.reason === 'newer' ? 'newer version' : 'damaged'] }
  }
}
