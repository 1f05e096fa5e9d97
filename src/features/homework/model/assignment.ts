import { PRACTICE_GENERATOR_VERSION, PRACTICE_KINDS, type PracticeKind } from '#analysis/practice/practice.ts'
import { COURSE_CHALLENGES, type CourseChallenge } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { ByteReader, ByteWriter, DecodeError } from '#core/scenario/encoding/bytes.ts'
import {
  arrayCodec,
  enumCodec,
  integerCodec,
  isJsonObject,
  objectCodec,
  textCodec,
} from '#core/scenario/encoding/codec.ts'
import { crc32, decodeUrlFragment, encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'

/** The maximum length of an assignment's title or a student's name, in UTF-16 code units. */
export const MAX_NAME_LENGTH = 80
/** The maximum number of practice questions of one kind in an assignment. */
export const MAX_PRACTICE_COUNT = 20

/** What a teacher has picked, as stored in an assignment link. Lessons and challenges are given by ID. */
export interface AssignmentDefinition {
  readonly title: string
  readonly lessons: readonly string[]
  readonly practice: readonly { readonly kind: PracticeKind; readonly count: number }[]
  readonly challenges: readonly string[]
  /** The version of the practice generator, and of the rules for students’ names. Defaults to the latest. */
  readonly version?: number
}

/** An assignment with its lessons and challenges looked up. */
export interface Assignment {
  /** A checksum of the definition. The same title, choices and version always give the same ID. */
  readonly id: string
  readonly title: string
  readonly lessons: readonly Lesson[]
  readonly practice: AssignmentDefinition['practice']
  readonly challenges: readonly CourseChallenge[]
  readonly version: number
}

/** Why an assignment link cannot be opened. */
export type AssignmentLinkProblem = 'truncated' | 'damaged' | 'otherVersion'

const LINK_PREFIX = 'h'
const MAX_ITEMS = 200

/** Validates and encodes text of up to `MAX_NAME_LENGTH` characters. */
export const shortTextCodec = textCodec(MAX_NAME_LENGTH)

const versionCodec = integerCodec<number>(1, PRACTICE_GENERATOR_VERSION)
const choicesCodec = objectCodec<Omit<AssignmentDefinition, 'version'>>({
  title: shortTextCodec,
  lessons: arrayCodec(shortTextCodec, MAX_ITEMS),
  practice: arrayCodec(
    objectCodec({ kind: enumCodec(PRACTICE_KINDS), count: integerCodec<number>(1, MAX_PRACTICE_COUNT) }),
    PRACTICE_KINDS.length,
  ),
  challenges: arrayCodec(shortTextCodec, MAX_ITEMS),
})

/** Whether untrusted data has the shape of an assignment definition. */
export function isAssignmentDefinition(value: unknown): value is AssignmentDefinition {
  if (!isJsonObject(value)) return false
  const { version = PRACTICE_GENERATOR_VERSION, ...choices } = value
  return versionCodec.validate(version) === null && choicesCodec.validate(choices) === null
}

function toBytes({
  version = PRACTICE_GENERATOR_VERSION,
  ...choices
}: AssignmentDefinition): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter()
  choicesCodec.write(writer, { ...choices, title: sanitizeDisplayName(choices.title) })
  // Links of version 1 end here, and their IDs must not change.
  if (version > 1) versionCodec.write(writer, version)
  return writer.toBytes()
}

/** Looks up a definition's lessons and challenges, in course order. Unknown and repeated items are left out. */
export const resolveAssignment = (definition: AssignmentDefinition): Assignment => ({
  id: crc32(toBytes(definition)).toString(36),
  title: sanitizeDisplayName(definition.title),
  lessons: COURSE_LESSONS.filter(({ id }) => definition.lessons.includes(id)),
  practice: PRACTICE_KINDS.flatMap((kind) => definition.practice.find((set) => set.kind === kind) ?? []),
  challenges: COURSE_CHALLENGES.filter(({ id }) => definition.challenges.includes(id)),
  version: definition.version ?? PRACTICE_GENERATOR_VERSION,
})

/** Encodes an assignment as URL-safe text such as `h1.…`. */
export const encodeAssignmentLink = async (definition: AssignmentDefinition): Promise<string> =>
  (await encodeUrlFragment(LINK_PREFIX, toBytes(definition))).slice(1)

/** Reverses `encodeAssignmentLink`. Problems are returned, not thrown. */
export async function decodeAssignmentLink(encoded: string): Promise<Assignment | AssignmentLinkProblem> {
  const payload = await decodeUrlFragment(LINK_PREFIX, encoded)
  if (payload === 'cut short') return 'truncated'
  if (payload === 'newer version') return 'otherVersion'
  if (typeof payload === 'string') return 'damaged'
  try {
    const reader = new ByteReader(payload)
    const choices = choicesCodec.read(reader) as object
    const version = reader.atEnd ? 1 : (versionCodec.read(reader) as number)
    if (version > PRACTICE_GENERATOR_VERSION) return 'otherVersion'
    const definition: unknown = { ...choices, version }
    if (!isAssignmentDefinition(definition)) return 'damaged'
    const assignment = resolveAssignment(definition)
    const isComplete =
      reader.atEnd &&
      assignment.lessons.length === definition.lessons.length &&
      assignment.challenges.length === definition.challenges.length
    return isComplete ? assignment : 'otherVersion'
  } catch (error) {
    if (error instanceof DecodeError) return 'damaged'
    throw error
  }
}
