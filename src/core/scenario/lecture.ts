import { cleanName, revealed } from '../base/visible.ts'
import { fault, sentenceOf } from './fault.ts'
import { type Fields, faultInFields, list, type Part, text, union } from './part.ts'
import { readPayload, writePayload } from './payload.ts'
import { LONGEST_NAME, type Scenario } from './scenario.ts'
import { validate } from './validate.ts'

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

export const MOST_PARTS = 40
/** In UTF-16 units. */
export const LONGEST_ABOUT = 300
export const LONGEST_NOTES = 2000

const isShown = (value: string): boolean => value.split('\n').every((line) => revealed(line) === line)
const wordsUpTo = (most: number) =>
  text(
    (value) => value.length <= most && isShown(value),
    `must be a text of at most ${most} visible characters`,
  )

/** Only the speaker reads them: they are in files, and never in links. */
const notes: Part<string> = { ...wordsUpTo(LONGEST_NOTES), write: () => undefined, read: () => '' }
const id = text((value) => /^[\w-]{1,60}$/.test(value), 'must be the name of a part')

const scenario: Part<Scenario> = {
  faultIn(value) {
    const checked = validate(value)
    return checked.ok ? null : fault(`cannot be played. ${checked.sentence.replace(/\.$/, '')}`)
  },
  write(to, value) {
    const bytes = writePayload(value, null)
    to.varint(bytes.length)
    for (const byte of bytes) to.byte(byte)
  },
  read(from) {
    const length = from.varint()
    const bytes: number[] = []
    while (bytes.length < length) bytes.push(from.byte())
    return readPayload(Uint8Array.from(bytes)).scenario
  },
  serversIn: () => [],
}

/** What each field may be, and how links hold it. */
export const LECTURE: Fields<Lecture> = {
  name: text((value) => value.length <= LONGEST_NAME, `must be a text of at most ${LONGEST_NAME} characters`),
  about: wordsUpTo(LONGEST_ABOUT),
  parts: list(
    union<LecturePart>('part', {
      lesson: [1, { id, notes }],
      library: [2, { id, notes }],
      own: [3, { scenario, notes }],
    }),
    MOST_PARTS,
  ),
}
export type CheckedLecture =
  { readonly ok: true; readonly lecture: Lecture } | { readonly ok: false; readonly sentence: string }

/** `what` says what the value is from: it stands before the sentence of a fault. */
export function checkLecture(value: unknown, what: string): CheckedLecture {
  const found = faultInFields(value, LECTURE, Object.keys(LECTURE))
  if (found !== null) {
    const [field, i, ...rest] = found.path
    const isInPart = field === 'parts' && typeof i === 'number'
    const place = isInPart ? `Part ${i + 1}: ` : ''
    const sentence = sentenceOf({ ...found, path: isInPart ? rest : found.path })
    return { ok: false, sentence: `${what} ${place}${sentence}` }
  }
  const lecture = value as Lecture
  return { ok: true, lecture: { ...lecture, name: cleanName(lecture.name) } }
}
