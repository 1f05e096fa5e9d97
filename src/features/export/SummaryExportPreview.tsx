import { useLayoutEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { findSummaryEnd } from '#services/summary/summary-end.ts'
import { getSummaryHeading } from '#services/summary/summary-heading.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import type { ExportImageTheme } from '#ui/sharing/svg-export/offscreen.ts'
import { type SvgImage, svgToDataUrl } from '#ui/sharing/svg-export/svg-image.ts'
import { useSummaryImage } from '#ui/summary/picture/summary-image.tsx'
import { useSummary } from '#ui/summary/use-summary.ts'

interface Props {
  readonly theme: ExportImageTheme
  /** Gets the image once it is up to date, and `null` while it is not. */
  readonly onImage: (image: SvgImage | null) => void
}

/** Summarizes the paused run and shows the picture. It is a component so that the replay starts only when it is wanted. */
export function SummaryExportPreview({ theme, onImage }: Props) {
  const run = useRun()
  const [{ end, ...texts }] = useState(() => ({ end: findSummaryEnd(run), ...getSummaryHeading(run) }))
  const { summary, progress } = useSummary(run, end)
  const { image, isOutdated } = useSummaryImage({ summary, ...texts }, theme)
  useLayoutEffect(() => {
    onImage(isOutdated ? null : image)
    return () => onImage(null)
  }, [onImage, image, isOutdated])
  if (image === null) return <progress value={progress} aria-label={t('Summary')} />
  return <img src={svgToDataUrl(image.svg)} alt={t('Export preview')} />
}
