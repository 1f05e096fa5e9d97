/** How large the parts of the log matrix are, in CSS pixels. */
export interface LogMatrixSizes {
  /** The width of one entry's column. */
  readonly column: number
  /** The width of the servers' names. */
  readonly names: number
  /** From row to row, and the part of it that a cell takes: between rows stand the leader's marks. */
  readonly pitch: number
  readonly cell: number
  /** How much larger than usual words and marks are. */
  readonly scale: number
}

const NARROW_WIDTH_PX = 460
/** More servers share a height, between a least and a most for each. */
const ROWS = { height: 252, least: 28, most: 39 } as const
/** On a low screen there must be room for what stands below. */
const SHORT_SCREEN_ROWS = { height: 200, least: 24, most: 33 } as const
/**
 * For a projector, words are as large as the back row needs them. There is room for six commands beside each other, or
 * for the terms of Figure 7.
 */
const LARGE = { width: 296, column: 38, names: 48, terms: 13, gap: 6, height: 0.72, most: 5.5 } as const

/** How many commands stand beside each other there. */
export const PRESENTATION_LOG_COLUMNS = 6

interface SizeOptions {
  /** For a projector. */
  readonly large: boolean
  /** The terms of the entries matter, not what they say. */
  readonly terms?: boolean
  /** On a low screen. */
  readonly low?: boolean
}

export function computeLogSizes(
  width: number,
  servers: number,
  { large, terms = false, low = false }: SizeOptions,
): LogMatrixSizes {
  if (large) return largeSizes(width, servers, terms)
  const { height, least, most } = low ? SHORT_SCREEN_ROWS : ROWS
  const pitch = Math.max(least, Math.min(most, Math.floor(height / servers)))
  const narrow = width < NARROW_WIDTH_PX
  return { column: narrow ? 40 : 47, names: narrow ? 46 : 52, pitch, cell: pitch - 8, scale: 1 }
}

function largeSizes(width: number, servers: number, terms: boolean): LogMatrixSizes {
  const scale = Math.max(1, Math.min(LARGE.most, width / LARGE.width))
  const scaled = (size: number) => Math.round(size * scale)
  const names = scaled(LARGE.names)
  const pitch = Math.min(scaled(ROWS.most), Math.floor((LARGE.height * width) / servers))
  const columns = terms ? LARGE.terms : Math.max(1, Math.floor((width - names) / scaled(LARGE.column)))
  return {
    column: Math.floor((width - names) / columns),
    names,
    pitch,
    cell: pitch - scaled(LARGE.gap),
    scale,
  }
}

/** As many columns as Figure 7 has, and a free one. */
const TERMS_ONLY_COLUMNS = 13
/** On a phone, a lesson’s words need the room. */
const PHONE_ROWS = { height: 140, least: 24, most: 28 } as const

/** With the whole log in view: a long one has room for the terms only, as in Figure 7. */
export function computeFittedLogSizes(width: number, servers: number, longest: number, low = false) {
  const defaults = computeLogSizes(width, servers, { large: false, low })
  const available = width - defaults.names
  const termsOnly = (longest + 1) * defaults.column > available
  const column = termsOnly
    ? Math.floor(available / Math.max(TERMS_ONLY_COLUMNS, longest + 1))
    : defaults.column
  if (width >= NARROW_WIDTH_PX) return { ...defaults, column, termsOnly }
  const { height, least, most } = PHONE_ROWS
  const pitch = Math.max(least, Math.min(most, Math.floor(height / servers)))
  return { ...defaults, column, termsOnly, pitch, cell: pitch - 4 }
}

/** Whether a cell is too low to have the term of its entry above what the entry says. */
export const hasSingleLineCells = ({ cell, scale }: LogMatrixSizes): boolean => cell < 28 * scale

/** Columns drawn beyond the edges, so that scrolling does not uncover emptiness. */
export const OVERSCAN_COLUMNS = 3

/** How many columns it takes to fill a width; the last one may be cut off. */
export const countVisibleLogColumns = (width: number, { column, names }: LogMatrixSizes): number =>
  Math.max(1, Math.ceil((width - names) / column))

/** How many columns there are: one for each entry of the longest log and a free one, or as many as there is room for. */
export const countLogColumns = (longest: number, width: number, { column, names }: LogMatrixSizes): number =>
  Math.max(longest + 1, Math.floor((width - names) / column))

/** The sizes as the style sheets read them. */
export const logSizesToCssVariables = ({ names, column, cell, pitch, scale }: LogMatrixSizes) => ({
  '--logs-names': `${names}px`,
  '--logs-column': `${column}px`,
  '--logs-cell': `${cell}px`,
  '--logs-pitch': `${pitch}px`,
  '--logs-scale': `${scale}`,
})
