/** So much of a file is in memory as text at a time. */
const PIECE = 1_000_000
/** A line can hold a whole log. Of such a line only the beginning is shown. */
const LONGEST_TEXT = 2000
const NEWLINE = 10

/** A text file whose lines can be read again, each by its number. */
export class FileLines {
  private readonly file: Blob | ArrayBuffer
  private readonly size: number
  /** Where the lines begin, in bytes: the first one at 0. */
  private readonly starts: number[] = [0]

  constructor(file: Blob | ArrayBuffer) {
    this.file = file
    this.size = file instanceof Blob ? file.size : file.byteLength
  }

  /** Reads the file piece by piece, so that a long one never has to be in memory as text. */
  async *pieces(): AsyncGenerator<{ readonly text: string; readonly share: number }> {
    const decoder = new TextDecoder()
    const read = (start: number) => this.bytes(start, start + PIECE)
    let coming = read(0)
    for (let start = 0; start < this.size; start += PIECE) {
      const end = Math.min(start + PIECE, this.size)
      const bytes = new Uint8Array(await coming)
      // The disk works while this piece is read.
      if (end < this.size) coming = read(end)
      for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1))
        this.starts.push(start + at + 1)
      // A piece can end within a letter.
      yield { text: decoder.decode(bytes, { stream: end < this.size }), share: end / this.size }
    }
  }

  /** The texts of lines, which count from 1. Those that the file does not have are left out. */
  async texts(lines: Iterable<number>): Promise<Map<number, string>> {
    const wanted = [...new Set(lines)].filter((line) => (this.starts[line - 1] ?? Infinity) < this.size)
    const texts = await Promise.all(wanted.map((line) => this.text(line)))
    return new Map(wanted.map((line, i) => [line, texts[i] ?? '']))
  }

  private async bytes(start: number, end: number): Promise<ArrayBuffer> {
    const part = this.file.slice(start, end)
    return part instanceof Blob ? part.arrayBuffer() : part
  }

  private async text(line: number): Promise<string> {
    const start = this.starts[line - 1] ?? 0
    const end = (this.starts[line] ?? this.size + 1) - 1
    // A letter has at most three bytes to each of its units.
    const text = new TextDecoder().decode(await this.bytes(start, Math.min(end, start + 3 * LONGEST_TEXT)))
    return text.slice(0, LONGEST_TEXT).replace(/\r$/, '')
  }
}
