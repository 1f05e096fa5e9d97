import { ByteReader, ByteWriter, DecodeError } from './bytes.ts'
import { decodeUrlFragment, encodeUrlFragment, type FragmentDecodeFailure } from './envelope.ts'
import {
  LECTURE_FIELD_CODECS,
  type Lecture,
  type LectureValidationResult,
  validateLecture,
} from './lecture.ts'
import { objectCodec } from './part.ts'

const lectureCodec = objectCodec<Lecture>(LECTURE_FIELD_CODECS)

const LINK_ERRORS: Readonly<Record<FragmentDecodeFailure, string>> = {
  'cut short': 'This link was cut short: its end is missing. Ask for it again, or for a file.',
  'newer version': 'This link was made by a newer version of the program. Reload the page to get it.',
  damaged: 'This link does not hold a lecture.',
  'too long': 'This link does not hold a lecture. It is too long.',
}

/** Encodes a lecture, without its speaker notes, as URL-safe text such as `l1.…`. There is no leading `#`. */
export async function encodeLectureLink(lecture: Lecture): Promise<string> {
  const to = new ByteWriter()
  lectureCodec.write(to, lecture)
  return (await encodeUrlFragment('l', to.toBytes())).slice(1)
}

/** Decodes and validates the output of `encodeLectureLink`. Errors are returned, not thrown. */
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
