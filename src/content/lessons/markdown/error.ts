/** A mistake in a Markdown file. Its message is a translated sentence for the author. */
export class MarkdownError extends Error {
  /** The 1-based line of the mistake. */
  readonly line: number

  constructor(line: number, sentence: string) {
    super(sentence)
    this.line = line
  }
}
