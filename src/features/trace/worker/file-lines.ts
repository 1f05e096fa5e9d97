const CHUNK_BYTES = 1_000_000
/** A line can contain an entire log, so it is truncated for display. */
const MAX_LINE_LENGTH = 2000
const NEWLINE = 10

/** Streams a text file and indexes its line offsets, so that lines can be reread by number afterward. */
export class LineIndexedFile {
  private readonly file: Blob | ArrayBuffer
  private readonly size: number
  /** The byte offset at which each line starts. */
  private readonly starts: number[] = [0]

  constructor(file: Blob | ArrayBuffer) {
    this.file = file
    this.size = file instanceof Blob ? file.size : file.byteLength
  }

  /** Yields the text in chunks, with the fraction read so far, and builds the line index. */
  async *chunks(): AsyncGenerator<{ readonly readLine: string; readonly share: number }> {
    const decoder = new TextDecoder()
    const read = (start: number) => this.bytes(start, start + CHUNK_BYTES)
    let nextChunk = read(0)
    for (let start = 0; start < this.size; start += CHUNK_BYTES) {
      const end = Math.min(start + CHUNK_BYTES, this.size)
      const bytes = new Uint8Array(await nextChunk)
      // Prefetch the next chunk while this one is processed.
      if (end < this.size) nextChunk = read(end)
      for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1))
        this.starts.push(start + at + 1)
      // A chunk can end inside a multibyte character.
      yield { readLine: decoder.decode(bytes, { stream: end < this.size }), share: end / this.size }
    }
  }

  /** Returns the text of each requested line (1-based), omitting lines that do not exist. */
  async readLines(lines: Iterable<number>): Promise<Map<number, string>> {
    const wanted = [...new Set(lines)].filter((line) => (this.starts[line - 1] ?? Infinity) < this.size)
    const texts = await Promise.all(wanted.map((line) => this.readLine(line)))
    return new Map(wanted.map((line, i) => [line, texts[i] ?? '']))
  }

  private async bytes(start: number, end: number): Promise<ArrayBuffer> {
    const part = this.file.slice(start, end)
    return part instanceof Blob ? part.arrayBuffer() : part
  }

  private async readLine(line: number): Promise<string> {
    const start = this.starts[line - 1] ?? 0
    const end = (this.starts[line] ?? this.size + 1) - 1
    // UTF-8 needs at most three bytes per UTF-16 code unit.
    const text = new TextDecoder().decode(await this.bytes(start, Math.min(end, start + 3 * MAX_LINE_LENGTH)))
    return text.slice(0, MAX_LINE_LENGTH).replace(/\r$/, '')
  }
}
