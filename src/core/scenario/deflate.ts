/** The part used here of the streams that browsers and Node have in common. */
interface Transform {
  readonly writable: {
    getWriter(): { write(chunk: Uint8Array): Promise<void>; close(): Promise<void> }
  }
  readonly readable: {
    getReader(): {
      read(): Promise<{ readonly done: boolean; readonly value?: Uint8Array }>
      cancel(): Promise<void>
    }
  }
}
declare const CompressionStream: new (format: 'deflate-raw') => Transform
declare const DecompressionStream: new (format: 'deflate-raw') => Transform

/** RFC 1951. */
export const deflate = (bytes: Uint8Array): Promise<Uint8Array | null> =>
  pipeThrough(new CompressionStream('deflate-raw'), bytes, Infinity)

/** The original bytes; `null` if these are damaged, or inflate to more than `most`. */
export const inflate = (bytes: Uint8Array, maxBytes: number): Promise<Uint8Array | null> =>
  pipeThrough(new DecompressionStream('deflate-raw'), bytes, maxBytes)

/** Stops at `most` bytes, so a small link cannot fill the memory. */
async function pipeThrough(
  stream: Transform,
  bytes: Uint8Array,
  maxBytes: number,
): Promise<Uint8Array | null> {
  const writer = stream.writable.getWriter()
  const reader = stream.readable.getReader()
  const written = writer.write(bytes).then(() => writer.close())
  written.catch(() => {}) // the reader meets the same error
  const chunks: Uint8Array[] = []
  let length = 0
  try {
    for (;;) {
      const { done, value } = await reader.read()
      if (done || value === undefined) return concatenate(chunks, length)
      length += value.length
      if (length > maxBytes) {
        await reader.cancel()
        return null
      }
      chunks.push(value)
    }
  } catch {
    return null
  }
}

function concatenate(chunks: readonly Uint8Array[], length: number): Uint8Array {
  const all = new Uint8Array(length)
  let at = 0
  for (const chunk of chunks) {
    all.set(chunk, at)
    at += chunk.length
  }
  return all
}
