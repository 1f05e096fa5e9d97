import { useId } from 'react'
import { t } from '#core/i18n/translate.ts'
import { Segments } from '#ui/components/Segments.tsx'
import { EXPORT_IMAGE_THEMES, type ExportImageTheme } from '#ui/sharing/svg-export/offscreen.ts'
import type { SvgImage } from '#ui/sharing/svg-export/svg-image.ts'
import { EXPORT_IMAGE_SECTIONS, type ExportImageSection } from './image-renderer.tsx'
import { canEncodeVideo } from './video.ts'
import './export-panel.css'

const SUBJECTS = ['cluster', 'summary'] as const
const SUBJECT_LABELS = { cluster: t('Cluster'), summary: t('Summary') } as const
const CONTENT_LABELS = {
  ring: t('Servers'),
  logs: t('Logs'),
  captions: t('Captions'),
  answer: t('Why?'),
} as const
const THEME_LABELS = { light: t('Light'), dark: t('Dark'), black: t('Black on white') } as const
const FORMATS = ['svg', 'png', 'video', 'gif'] as const
const FORMAT_LABELS = { svg: 'SVG', png: 'PNG', video: t('Video'), gif: 'GIF' } as const
const SCALES = [1, 2, 4] as const

/** What to export, and in which form. */
export interface ExportOptions {
  /** A summary has no video, and ignores the options for the contents. */
  readonly subject: (typeof SUBJECTS)[number]
  /** Which pictures to include: the ring, the logs, or both. Never empty. */
  readonly sections: readonly ExportImageSection[]
  readonly theme: ExportImageTheme
  readonly format: (typeof FORMATS)[number]
  /** PNG pixels per SVG unit. */
  readonly scale: (typeof SCALES)[number]
  readonly hasCaptions: boolean
  /** Whether an image includes the answer to "Why?", if that is open. */
  readonly hasAnswer: boolean
}

/** Whether a format shows a range of time, and not one moment. */
export const isVideoFormat = (format: ExportOptions['format']) => format === 'video' || format === 'gif'

interface Props {
  readonly options: ExportOptions
  /** The preview, which determines a PNG's sizes. It is `null` until it has been rendered. */
  readonly image: SvgImage | null
  /** Whether there is an answer that the chosen format can include. */
  readonly offersAnswer: boolean
  readonly offersSummary: boolean
  readonly onChange: (change: Partial<ExportOptions>) => void
}

/** The fields for an export's contents, colors, format and size. */
export function ExportOptionFields({ options, image, offersAnswer, offersSummary, onChange }: Props) {
  const { subject, sections, theme, format, scale, hasCaptions, hasAnswer } = options
  const chooseContents = (chosen: readonly (keyof typeof CONTENT_LABELS)[]) => {
    const pictures = chosen.filter((content) => content !== 'captions' && content !== 'answer')
    if (pictures.length === 0) return
    onChange({
      sections: pictures,
      hasCaptions: chosen.includes('captions'),
      hasAnswer: offersAnswer ? chosen.includes('answer') : hasAnswer,
    })
  }
  return (
    <>
      {offersSummary && (
        <RadioGroupField
          title={t('Picture')}
          options={SUBJECTS}
          labels={SUBJECT_LABELS}
          value={subject}
          onChange={(value) => onChange({ subject: value })}
        />
      )}
      {subject === 'cluster' && (
        <CheckboxGroupField
          title={t('Show')}
          options={[...EXPORT_IMAGE_SECTIONS, 'captions', ...(offersAnswer ? (['answer'] as const) : [])]}
          labels={CONTENT_LABELS}
          value={[
            ...sections,
            ...(hasCaptions ? (['captions'] as const) : []),
            ...(hasAnswer ? (['answer'] as const) : []),
          ]}
          onChange={chooseContents}
        />
      )}
      <RadioGroupField
        title={t('Colors')}
        options={EXPORT_IMAGE_THEMES}
        labels={THEME_LABELS}
        value={theme}
        onChange={(value) => onChange({ theme: value })}
      />
      <RadioGroupField
        title={t('Format')}
        options={FORMATS.filter((value) =>
          subject === 'summary' ? !isVideoFormat(value) : value !== 'video' || canEncodeVideo(),
        )}
        labels={FORMAT_LABELS}
        value={format}
        onChange={(value) => onChange({ format: value })}
      />
      {format === 'png' && image !== null && (
        <RadioGroupField
          title={t('Size in pixels')}
          options={SCALES}
          labels={formatSizeLabels(image)}
          value={scale}
          onChange={(value) => onChange({ scale: value })}
        />
      )}
    </>
  )
}

const formatSizeLabels = ({ width, height }: SvgImage): Readonly<Record<(typeof SCALES)[number], string>> => {
  const size = (scale: number) => `${width * scale} × ${height * scale}`
  return { 1: size(1), 2: size(2), 4: size(4) }
}

interface OptionGroupProps<T extends string | number> {
  readonly title: string
  readonly options: readonly T[]
  readonly labels: Readonly<Record<T, string>>
}

/** A labeled group of radio buttons, styled as a segmented control. */
function RadioGroupField<T extends string | number>({
  title,
  options,
  labels,
  value,
  onChange,
}: OptionGroupProps<T> & { readonly value: T; readonly onChange: (option: T) => void }) {
  const id = useId()
  const choices = options.map((option) => ({ value: option, label: labels[option] }))
  return (
    <div className="export-option">
      <b id={id}>{title}</b>
      <Segments aria-labelledby={id} options={choices} value={value} onChange={onChange} />
    </div>
  )
}

/** A labeled group of checkboxes. Reports the checked values in the order of `options`. */
function CheckboxGroupField<T extends string | number>({
  title,
  options,
  labels,
  value,
  onChange,
}: OptionGroupProps<T> & {
  readonly value: readonly T[]
  readonly onChange: (values: readonly T[]) => void
}) {
  const setChecked = (changed: T, isChecked: boolean) =>
    onChange(options.filter((option) => (option === changed ? isChecked : value.includes(option))))
  return (
    <fieldset className="export-option">
      <legend>{title}</legend>
      <div className="export-checkboxes">
        {options.map((option) => (
          <label key={option}>
            <input
              type="checkbox"
              checked={value.includes(option)}
              onChange={({ currentTarget }) => setChecked(option, currentTarget.checked)}
            />
            {labels[option]}
          </label>
        ))}
      </div>
    </fieldset>
  )
}
