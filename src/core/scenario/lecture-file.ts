import { MAX_SCENARIO_FILE_LENGTH, scenarioFromJson, serializeScenario } from './file.ts'
import { type Lecture, type LectureValidationResult, MAX_LECTURE_PARTS, validateLecture } from './lecture.ts'
import { VERSION_FIELD as MARK } from './lecture-mark.ts'
import { isJsonObject } from './part.ts'

/** Increment when older versions of the app can no longer read new files. */
const FILE_VERSION = 1

/** Formats a lecture as a JSON file, including the speaker notes. */
export function serializeLecture({ name, about, parts }: Lecture): string {
  const written = parts.map((part) =>
    part.kind === 'own' ? { ...part, scenario: JSON.parse(serializeScenario(part.scenario)) } : part,
  )
  return `${JSON.stringify({ [MARK]: FILE_VERSION, name, about, parts: written }, null, 1)}\n`
}

/** Parses and validates a lecture file. Errors are returned, not thrown. */
export function parseLectureFile(text: string): LectureValidationResult {
  if (text.length > MAX_SCENARIO_FILE_LENGTH) return failure('This file is too long for a lecture.')
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return failure('This file is not a lecture: it is not JSON.')
  }
  if (!isJsonObject(json) || typeof json[MARK] !== 'number') return failure('This file is not a lecture.')
  const { [MARK]: version, ...fields } = json
  if (version > FILE_VERSION)
    return failure('This file was made by a newer version of the program. Reload the page to get it.')
  const lecture = { name: '', about: '', parts: [], ...fields }
  const parts =
    Array.isArray(lecture.parts) && lecture.parts.length <= MAX_LECTURE_PARTS
      ? lecture.parts.map(readPart)
      : lecture.parts
  return validateLecture({ ...lecture, parts }, 'This file cannot be read as a lecture.')
}

/** Fills in a part's defaults. An invalid scenario is left unchanged for `validateLecture` to report. */
function readPart(part: unknown): unknown {
  if (!isJsonObject(part)) return part
  const read = part['kind'] === 'own' ? scenarioFromJson(part['scenario']) : null
  return { notes: '', ...part, ...(read?.ok === true ? { scenario: read.scenario } : {}) }
}

const failure = (sentence: string): LectureValidationResult => ({ ok: false, sentence })
