import { type ReactNode, useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { waitForScenarioToExport } from '#engine/client/run/view-state.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { SummaryPreview } from '#ui/summary/picture/SummaryPreview.tsx'
import { useSummary } from '#ui/summary/use-summary.ts'

interface Props {
  readonly title: string
  readonly note: string
}

/** Shows the summary of the run up to the position that its link holds. */
export function LinkSummaryPreview(props: Props): ReactNode {
  const run = useRun()
  const [position, setPosition] = useState<StoredPosition>()
  useEffect(() => void trackWork(waitForScenarioToExport(run)).then(({ view }) => setPosition(view)), [run])
  return position && <PreviewAt position={position} {...props} />
}

function PreviewAt({ position, ...text }: Props & { readonly position: StoredPosition }) {
  const { summary, progress } = useSummary(useRun(), position)
  return summary ? (
    <SummaryPreview summary={summary} {...text} />
  ) : (
    <progress aria-label={t('Preview')} value={progress} />
  )
}
