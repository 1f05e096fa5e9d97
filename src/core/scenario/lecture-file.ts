import { fromParsedFile, LONGEST_FILE, toFile } from './file.ts'
import { type CheckedLecture, checkLecture, type Lecture, MOST_PARTS } from './lecture.ts'
import { LECTURE_MARK as MARK } from './lecture-mark.ts'
import { isObject } from './part.ts'

/** Rises when old programs could not read new files. */
const FILE_VERSION = 1

/** A lecture as a text file: all of it, with the speaker’s notes. */
export function toLectureFile({ name, about, parts }: Lecture): string {
  const written = parts.map((part) =>
    part.kind === 'own' ? { ...part, scenario: JSON.parse(toFile(part.scenario)) } : part,
  )
  return `${JSON.stringify({ [MARK]: FILE_VERSION, name, about, parts: written }, null, 1)}\n`
}

export function fromLectureFile(text: string): CheckedLecture {
  if (text.length > LONGEST_FILE) return no('This file is too long for a lecture.')
  let given: unknown
  try {
    given = JSON.parse(text)
  } catch {
    return no('This file is not a lecture: it is not JSON.')
  }
  if (!isObject(given) || typeof given[MARK] !== 'number') return no('This file is not a lecture.')
  const { [MARK]: version, ...fields } = given
  if (version > FILE_VERSION)
    return no('This file was made by a newer version of the program. Reload the page to get it.')
  const whole = { name: '', about: '', parts: [], ...fields }
  const parts =
    Array.isArray(whole.parts) && whole.parts.length <= MOST_PARTS ? whole.parts.map(readPart) : whole.parts
  return checkLecture({ ...whole, parts }, 'This file cannot be read as a lecture.')
}

/** With its scenario as it is simulated; left as it is where it cannot be read, to be refused with a sentence. */
function readPart(part: unknown): unknown {
  if (!isObject(part)) return part
  const read = part['kind'] === 'own' ? fromParsedFile(part['scenario']) : null
  return { notes: '', ...part, ...(read?.ok === true ? { scenario: read.scenario } : {}) }
}

const no = (sentence: string): CheckedLecture => ({ ok: false, sentence })
