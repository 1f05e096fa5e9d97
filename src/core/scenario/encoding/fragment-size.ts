// The sizes of the fragments that url-fragment.ts encodes. The home page needs these, but not the codec.

import { fromBase64url } from './base64url.ts'
import { ByteReader, ByteWriter } from './bytes.ts'

/** How large a fragment `decodeUrlFragment` accepts. */
export interface FragmentLimits {
  /** The maximum length of the fragment, in characters. */
  readonly length: number
  /** The maximum size of the data after decompression. */
  readonly payloadBytes: number
}

/** The limits of a link that is sent to someone. Version 1.0 of the app cannot open a larger link. */
export const LINK_LIMITS: FragmentLimits = { length: 16_384, payloadBytes: 65_536 }
/**
 * The limits for opening a scenario, lesson or assignment. They are higher than `LINK_LIMITS` because the fragment may
 * come from a saved web page. They fit the longest lesson, and stay within Firefox's limit of 1 MiB for a URL.
 */
export const WEB_PAGE_LIMITS: FragmentLimits = { length: 1_000_000, payloadBytes: 1_000_000 }

/**
 * Returns how many characters the `data` of a fragment has when it is complete, according to the length in its header.
 * Returns `Infinity` if that length is unreadable.
 */
export function getEncodedDataLength(data: string): number {
  try {
    // Eight characters are six bytes, which is enough for the varint of any valid length.
    const bodyLength = new ByteReader(fromBase64url(data.slice(0, 8))?.bytes ?? new Uint8Array()).varint()
    const headerLength = new ByteWriter().varint(bodyLength).uint32(0).toBytes().length
    // A byte has 8 bits, and a character holds 6.
    return Math.ceil(((headerLength + bodyLength) * 8) / 6)
  } catch {
    return Infinity
  }
}
