/**
 * The subset of `TransformStream` used here. It is declared locally so that this module needs no DOM or Node
 * types.
 */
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

/** Compresses bytes with raw DEFLATE (RFC 1951). Resolves to `null` if compression fails. */
export const deflate = (bytes: Uint8Array): Promise<Uint8Array | null> =>
  pipeThrough(new CompressionStream('deflate-raw'), bytes, Infinity)

/** Decompresses raw DEFLATE data. Resolves to `null` if it is corrupt or expands beyond `maxBytes`. */
export const inflate = (bytes: Uint8Array, maxBytes: number): Promise<Uint8Array | null> =>
  pipeThrough(new DecompressionStream('deflate-raw'), bytes, maxBytes)

/** Stops after `maxBytes` of output to guard against decompression bombs. */
async function pipeThrough(
  stream: Transform,
  bytes: Uint8Array,
  maxBytes: number,
): Promise<Uint8Array | null> {
  const writer = stream.writable.getWriter()
  const reader = stream.readable.getReader()
  const written = writer.write(bytes).then(() => writer.close())
  written.catch(() => {}) // The reader gets the same error.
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
