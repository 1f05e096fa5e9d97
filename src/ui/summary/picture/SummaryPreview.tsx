import type { RunSummary } from '#narrator/summary/summary.ts'

/** Shows a summary as it is exported. */
export function SummaryPreview({
  title,
}: {
  readonly summary: RunSummary
  readonly title: string
  readonly note: string
}) {
  return <img alt={title} />
}
