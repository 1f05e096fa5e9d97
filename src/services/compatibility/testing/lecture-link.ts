import { ByteWriter } from '#core/scenario/encoding/bytes.ts'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { type Lecture, lectureCodec } from '../lecture-format.ts'

/** Encodes a lecture as earlier versions did, as URL-safe text such as `l1.…`. */
export async function encodeLectureLink(lecture: Lecture): Promise<string> {
  const writer = new ByteWriter()
  lectureCodec.write(writer, lecture)
  return (await encodeUrlFragment('l', writer.toBytes())).slice(1)
}
