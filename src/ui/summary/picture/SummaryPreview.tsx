import { t } from '#core/i18n/translate.ts'
import { svgToDataUrl } from '../../sharing/svg-export/svg-image.ts'
import { useSummaryImage } from './summary-image.tsx'
import type { SheetContents } from './summary-sheet.ts'

/** Shows a summary as it is exported in light colors, or nothing until that has been rendered. */
export function SummaryPreview(contents: SheetContents) {
  const { image } = useSummaryImage(contents, 'light')
  return image && <img src={svgToDataUrl(image.svg)} alt={t('Preview of the summary')} />
}
