/** Dimensions of the log matrix, in CSS pixels. */
export interface LogMatrixSizes {
  /** The width of one entry's column. */
  readonly column: number
  /** The width of the server name column. */
  readonly names: number
  /** Row height: the `cell` height plus space for the markers below it. */
  readonly pitch: number
  readonly cell: number
  /** Scale factor for text and markers. */
  readonly scale: number
}

const NARROW_WIDTH_PX = 460
/** The total height that rows share, and the limits on each row's height. */
const ROWS = { height: 252, min: 28, max: 39 } as const
const SHORT_SCREEN_ROWS = { height: 200, min: 24, max: 33 } as const
/** Base sizes for presentation mode, which fits six commands per row or the terms of Figure 7. */
const LARGE = { width: 296, column: 38, names: 48, terms: 13, gap: 6, height: 0.72, max: 5.5 } as const

/** Number of log entries that fit in a row in presentation mode. */
export const PRESENTATION_LOG_COLUMNS = 6

interface SizeOptions {
  /** Presentation mode. */
  readonly large: boolean
  /** Cells show only their term. */
  readonly terms?: boolean
  /** The window is short. */
  readonly low?: boolean
}

/**
 * Computes the dimensions of a scrollable log matrix that is `width` CSS pixels wide and has `servers` rows.
 */
export function computeLogSizes(
  width: number,
  servers: number,
  { large, terms = false, low = false }: SizeOptions,
): LogMatrixSizes {
  if (large) return largeSizes(width, servers, terms)
  const { height, min, max } = low ? SHORT_SCREEN_ROWS : ROWS
  const pitch = Math.max(min, Math.min(max, Math.floor(height / servers)))
  const narrow = width < NARROW_WIDTH_PX
  return { column: narrow ? 40 : 47, names: narrow ? 46 : 52, pitch, cell: pitch - 8, scale: 1 }
}

function largeSizes(width: number, servers: number, terms: boolean): LogMatrixSizes {
  const scale = Math.max(1, Math.min(LARGE.max, width / LARGE.width))
  const scaled = (size: number) => Math.round(size * scale)
  const names = scaled(LARGE.names)
  const pitch = Math.min(scaled(ROWS.max), Math.floor((LARGE.height * width) / servers))
  const columns = terms ? LARGE.terms : Math.max(1, Math.floor((width - names) / scaled(LARGE.column)))
  return {
    column: Math.floor((width - names) / columns),
    names,
    pitch,
    cell: pitch - scaled(LARGE.gap),
    scale,
  }
}

/** The 12 columns of Figure 7, plus a free one. */
const TERMS_ONLY_COLUMNS = 13
/** Shorter rows leave room for the lesson text on a phone. */
const PHONE_ROWS = { height: 140, min: 24, max: 28 } as const

/**
 * Computes dimensions that fit a log of `longest` entries without scrolling. Sets `termsOnly` if the commands
 * do not fit.
 */
export function computeFittedLogSizes(width: number, servers: number, longest: number, low = false) {
  const defaults = computeLogSizes(width, servers, { large: false, low })
  const available = width - defaults.names
  const termsOnly = (longest + 1) * defaults.column > available
  const column = termsOnly
    ? Math.floor(available / Math.max(TERMS_ONLY_COLUMNS, longest + 1))
    : defaults.column
  if (width >= NARROW_WIDTH_PX) return { ...defaults, column, termsOnly }
  const { height, min, max } = PHONE_ROWS
  const pitch = Math.max(min, Math.min(max, Math.floor(height / servers)))
  return { ...defaults, column, termsOnly, pitch, cell: pitch - 4 }
}

/** Whether log cells are too short to show the term above the command. */
export const hasSingleLineCells = ({ cell, scale }: LogMatrixSizes): boolean => cell < 28 * scale

/** Log columns rendered beyond each edge of the viewport, so that scrolling reveals no blank space. */
export const OVERSCAN_COLUMNS = 3

/** Returns how many log columns are at least partly visible in `width` CSS pixels. */
export const countVisibleLogColumns = (width: number, { column, names }: LogMatrixSizes): number =>
  Math.max(1, Math.ceil((width - names) / column))

/**
 * Returns the total column count: the longest log plus one free column, or enough to fill `width` if that is
 * more.
 */
export const countLogColumns = (longest: number, width: number, { column, names }: LogMatrixSizes): number =>
  Math.max(longest + 1, Math.floor((width - names) / column))

/** Converts the log matrix dimensions to the custom properties that its stylesheets use. */
export const logSizesToCssVariables = ({ names, column, cell, pitch, scale }: LogMatrixSizes) => ({
  '--logs-names': `${names}px`,
  '--logs-column': `${column}px`,
  '--logs-cell': `${cell}px`,
  '--logs-pitch': `${pitch}px`,
  '--logs-scale': `${scale}`,
})
