import { EntryGlyph } from '#ui/pictures/common/EntryGlyph.tsx'
import { COMMIT_STATUS_LOOKS } from './board-logs.ts'
import type { CommitStatus } from './model/analyze.ts'

/** The width and height of a swatch, in CSS pixels. */
export const SWATCH_PX = 18

/**
 * Draws the sample log entry that a legend shows for one commit status, as SVG with its top left corner at the origin.
 * Term 0 makes the entry gray, and the infinite minimum font size keeps it from drawing any text.
 */
export const CommitSwatch = ({ status }: { readonly status: CommitStatus }) => (
  <EntryGlyph
    look={COMMIT_STATUS_LOOKS[status]}
    term={0}
    label=""
    width={SWATCH_PX}
    height={SWATCH_PX}
    minFontSize={Infinity}
  />
)
