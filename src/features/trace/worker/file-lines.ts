/** So much of a file is in memory as text at a time. */
const CHUNK_BYTES = 1_000_000
/** A line can hold a whole log. Of such a line only the beginning is shown. */
const MAX_LINE_LENGTH = 2000
const NEWLINE = 10

/** A text file whose lines can be read again, each by its number. */
export class LineIndexedFile {
  private readonly file: Blob | ArrayBuffer
  private readonly size: number
  /** Where the lines begin, in bytes: the first one at 0. */
  private readonly starts: number[] = [0]

  constructor(file: Blob | ArrayBuffer) {
    this.file = file
    this.size = file instanceof Blob ? file.size : file.byteLength
  }

  /** Reads the file piece by piece, so that a long one never has to be in memory as text. */
  async *chunks(): AsyncGenerator<{ readonly readLine: string; readonly share: number }> {
    const decoder = new TextDecoder()
    const read = (start: number) => this.bytes(start, start + CHUNK_BYTES)
    let nextChunk = read(0)
    for (let start = 0; start < this.size; start += CHUNK_BYTES) {
      const end = Math.min(start + CHUNK_BYTES, this.size)
      const bytes = new Uint8Array(await nextChunk)
      // The disk works while this piece is read.
      if (end < this.size) nextChunk = read(end)
      for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1))
        this.starts.push(start + at + 1)
      // A piece can end within a letter.
      yield { readLine: decoder.decode(bytes, { stream: end < this.size }), share: end / this.size }
    }
  }

  /** The texts of lines, which count from 1. Those that the file does not have are left out. */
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
    // A letter has at most three bytes to each of its units.
    const text = new TextDecoder().decode(await this.bytes(start, Math.min(end, start + 3 * MAX_LINE_LENGTH)))
    return text.slice(0, MAX_LINE_LENGTH).replace(/\r$/, '')
  }
}
