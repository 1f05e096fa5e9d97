import { ByteReader, ByteWriter, Unreadable } from './bytes.ts'
import { seal, type Torn, unseal } from './envelope.ts'
import { type CheckedLecture, checkLecture, LECTURE, type Lecture } from './lecture.ts'
import { record } from './part.ts'

const part = record<Lecture>(LECTURE)

const SENTENCES: Readonly<Record<Torn, string>> = {
  'cut short': 'This link was cut short: its end is missing. Ask for it again, or for a file.',
  'newer version': 'This link was made by a newer version of the program. Reload the page to get it.',
  damaged: 'This link does not hold a lecture.',
  'too long': 'This link does not hold a lecture. It is too long.',
}

/** A lecture as a part of an address, `l1.…`. */
export async function encodeLecture(lecture: Lecture): Promise<string> {
  const to = new ByteWriter()
  part.write(to, lecture)
  return (await seal('l', to.done())).slice(1)
}

export async function decodeLecture(text: string): Promise<CheckedLecture> {
  const payload = await unseal('l', text)
  if (typeof payload === 'string') return { ok: false, sentence: SENTENCES[payload] }
  try {
    return checkLecture(part.read(new ByteReader(payload)), SENTENCES.damaged)
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
    return { ok: false, sentence: SENTENCES[error.why === 'newer' ? 'newer version' : 'damaged'] }
  }
}
