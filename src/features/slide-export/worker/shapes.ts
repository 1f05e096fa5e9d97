// What a PowerPoint slide is made of. All lengths are CSS pixels on a slide of 1280 × 720.

export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** A piece of text in one style. */
export interface TextRun {
  readonly text: string
  readonly fontSize: number
  /** As `#rrggbb`. It defaults to the text color of the presentation's theme. */
  readonly color?: string | undefined
  readonly isBold?: boolean
  readonly isItalic?: boolean
  readonly isCode?: boolean
  readonly url?: string | undefined
}

export interface Paragraph {
  readonly runs: readonly TextRun[]
  /** Set for a list item. The outermost list is at level 0, and `indent` is where the item's text starts. */
  readonly list?: {
    /** A number is the one from which the item's list counts. */
    readonly marker: number | 'bullet' | 'none'
    readonly level: number
    readonly indent: number
  }
  readonly spaceBefore?: number
  readonly isCentered?: boolean
}

/**
 * Editable text. `title` and `body` are placeholders: boxes that a slide inherits from its layout. PowerPoint's outline
 * view and screen readers rely on them.
 */
export interface TextShape {
  /** An `option` is one of a question's possible answers, and `position` says where the slide is in the lesson. */
  readonly kind: 'title' | 'body' | 'text' | 'code' | 'option' | 'correct option' | 'position'
  readonly box: Box
  readonly paragraphs: readonly Paragraph[]
}

/** A table whose first row is its header. */
export interface TableShape {
  readonly kind: 'table'
  readonly box: Box
  readonly columnWidths: readonly number[]
  readonly rows: readonly { readonly height: number; readonly cells: readonly (readonly TextRun[])[] }[]
}

interface PictureShape<Diagram> {
  readonly kind: 'picture'
  readonly box: Box
  /** A diagram, or the data URL of a lesson's PNG, JPEG or GIF image. */
  readonly image: Diagram | string
  /** Empty if the picture only decorates. */
  readonly altText: string
}

/** A `Diagram` is a bitmap on the page, and the bytes of a PNG file once the worker has compressed it. */
export type Shape<Diagram = Uint8Array> = TextShape | TableShape | PictureShape<Diagram>

export interface PowerPointSlide<Diagram = Uint8Array> {
  /** In reading order. There is one title and at most one body. */
  readonly shapes: readonly Shape<Diagram>[]
  /** The title of the slide's section. */
  readonly section: string
  readonly notes: string
}

/** What the page sends to the worker: each slide in order, and then the options of `writePowerPoint`. */
export type PowerPointRequest =
  | { readonly kind: 'slide'; readonly slide: PowerPointSlide<ImageBitmap> }
  | { readonly kind: 'write'; readonly title: string; readonly language: string }
