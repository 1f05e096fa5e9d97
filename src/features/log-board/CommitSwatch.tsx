import { EntryGlyph } from '#ui/cluster/scene/EntryGlyph.tsx'
import { COMMIT_STATUS_LOOKS } from './board-logs.ts'
import type { CommitStatus } from './model/analyze.ts'

/** The width and height of a swatch, in CSS pixels. */
export const SWATCH_PX = 18

/** Draws a gray entry for a legend, with its top left corner at the origin. No text fits into it. */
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
