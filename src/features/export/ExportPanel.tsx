import { Copy, Download } from 'lucide-react'
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { formatScenarioTitle, toScenarioFileName } from '#services/persistence/names.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useIsAtRest, useSubject } from '#ui/cluster/scene/use-subject.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { Segments } from '#ui/components/Segments.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { rasterizeToPng, type SvgImage, svgToDataUrl } from '#ui/images/svg-image.ts'
import { loadExportFonts } from '#ui/images/svg-text.ts'
import {
  copyImageToClipboard,
  EXPORT_IMAGE_SECTIONS,
  EXPORT_IMAGE_THEMES,
  EXPORT_LOG_WINDOW,
  type ExportImageSection,
  type ExportImageTheme,
  ImageRenderer,
  layOutExportImage,
} from './image-renderer.tsx'
import { useSimulateRange, VideoRangeFields } from './VideoRangeFields.tsx'
import { canEncodeVideo, renderVideo, type VideoExportOptions } from './video.ts'
import { getDefaultVideoRange, type VideoRange, validateVideoRange } from './video-range.ts'
import './export-panel.css'

const SECTION_LABELS = { ring: t('Servers'), logs: t('Logs') } as const
const THEME_LABELS = { light: t('Light'), dark: t('Dark'), black: t('Black on white') } as const
const FORMATS = ['svg', 'png', 'video', 'gif'] as const
const FORMAT_LABELS = { svg: 'SVG', png: 'PNG', video: t('Video'), gif: 'GIF' } as const
const SCALES = [1, 2, 4] as const

interface ExportOptions {
  readonly sections: readonly ExportImageSection[]
  readonly theme: ExportImageTheme
  readonly format: (typeof FORMATS)[number]
  /** PNG pixels per SVG unit. */
  readonly scale: (typeof SCALES)[number]
}

/** The most recently chosen export options, restored when the dialog reopens. */
let lastOptions: ExportOptions = { sections: ['ring', 'logs'], theme: 'light', format: 'svg', scale: 2 }

/** The part of the Share dialog that exports the current state as SVG or PNG, or a time range as a video or GIF. */
export function ExportPanel() {
  const run = useRun()
  const source = usePausedState(run)
  const [options, setOptions] = useState(lastOptions)
  const [chosenRange, setRange] = useState<VideoRange | null>(null)
  const { sections, theme, format, scale } = options
  const updateOptions = (change: Partial<ExportOptions>) => {
    lastOptions = { ...options, ...change }
    setOptions(lastOptions)
  }
  const { image, isOutdated } = useRenderedImage(run, source?.moment ?? null, sections, theme)
  const { progress, exportVideo } = useVideoExport(run)
  const name = toScenarioFileName(run.state.getState().scenario.name).replace('.whitewater.json', '')
  const isVideo = format === 'video' || format === 'gif'
  const { schedule } = run.player
  const range = chosenRange ?? source?.defaultRange ?? null
  useSimulateRange(isVideo ? range : null)
  const rangeError = isVideo && progress === null ? range && validateVideoRange(range, schedule) : null
  const save = () => {
    if (image === null || range === null) return
    if (isVideo) void exportVideo({ ...range, sections, theme, format }, name)
    else void downloadImage(image, `${name}.${format}`, format === 'png' ? scale : null)
  }
  // One button both starts and cancels a video export, so that it keeps the focus.
  const actions = (
    <div className="dialog-footer export-actions">
      {progress !== null && <progress value={progress.done} aria-label={t('Rendering the video')} />}
      {!isVideo && (
        <Button
          disabled={isOutdated}
          onClick={() => image !== null && void copyImageToClipboard(image, scale)}
        >
          <Copy aria-hidden="true" /> {t('Copy')}
        </Button>
      )}
      <Button
        key="main"
        variant={progress === null ? 'primary' : 'plain'}
        disabledReason={rangeError}
        disabled={isOutdated || rangeError !== null}
        onClick={progress?.cancel ?? save}
      >
        {progress === null && <Download aria-hidden="true" />}
        {progress === null ? t('Save') : t('Cancel')}
      </Button>
    </div>
  )
  return (
    <>
      <div className="export-layout">
        <div className="export-preview" aria-busy={isOutdated}>
          {progress !== null ? (
            <VideoPreview canvas={progress.canvas} />
          ) : (
            image !== null && <img src={svgToDataUrl(image.svg)} alt={t('Export preview')} />
          )}
        </div>
        <fieldset className="export-options" disabled={progress !== null}>
          <CheckboxGroupField
            title={t('Show')}
            options={EXPORT_IMAGE_SECTIONS}
            labels={SECTION_LABELS}
            value={sections}
            onChange={(chosen) => chosen.length > 0 && updateOptions({ sections: chosen })}
          />
          <RadioGroupField
            title={t('Colors')}
            options={EXPORT_IMAGE_THEMES}
            labels={THEME_LABELS}
            value={theme}
            onChange={(value) => updateOptions({ theme: value })}
          />
          <RadioGroupField
            title={t('Format')}
            options={FORMATS.filter((value) => value !== 'video' || canEncodeVideo())}
            labels={FORMAT_LABELS}
            value={format}
            onChange={(value) => updateOptions({ format: value })}
          />
          {format === 'png' && image !== null && (
            <RadioGroupField
              title={t('Size in pixels')}
              options={SCALES}
              labels={formatSizeLabels(image)}
              value={scale}
              onChange={(value) => updateOptions({ scale: value })}
            />
          )}
          {isVideo && range !== null && <VideoRangeFields range={range} onChange={setRange} />}
        </fieldset>
      </div>
      {actions}
    </>
  )
}

const formatSizeLabels = ({ width, height }: SvgImage): Readonly<Record<(typeof SCALES)[number], string>> => {
  const size = (scale: number) => `${width * scale} × ${height * scale}`
  return { 1: size(1), 2: size(2), 4: size(4) }
}

/** Shows the video frame that is being encoded. */
function VideoPreview({ canvas }: { canvas: HTMLCanvasElement }) {
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => box.current?.replaceChildren(canvas), [canvas])
  return <div ref={box} className="export-unfinished" />
}

/** Downloads the image as a PNG at `scale`, or as SVG if `scale` is `null`. */
async function downloadImage(image: SvgImage, name: string, scale: number | null): Promise<void> {
  try {
    if (scale === null) downloadFile(name, image.svg, 'image/svg+xml')
    else downloadFile(name, await rasterizeToPng(image, scale), 'image/png')
    showToast(t('Saved as {name}', { name }))
  } catch {
    showToast(t('The image could not be created. Try SVG instead.'), 'bad')
  }
}

interface PausedState {
  /** The displayed moment, with enough log entries for an export. */
  readonly moment: PlaybackMoment
  readonly defaultRange: VideoRange
}

/** Pauses playback and returns what is to be exported, or `null` while that is loading. */
function usePausedState(run: Run): PausedState | null {
  const [state, setState] = useState<PausedState | null>(null)
  useEffect(() => {
    let isCanceled = false
    const load = async () => {
      const { player } = run
      pausePlayback(run)
      await Promise.all([player.settled(), loadExportFonts()])
      const shown = run.state.getState().frame
      const frame = shown && (await run.frameAt(player.currentPosition(shown), EXPORT_LOG_WINDOW))
      const moment = player.getMoment()
      if (isCanceled || moment === null) return
      const defaultRange = getDefaultVideoRange(run.state.getState(), player.schedule, moment.now)
      setState({ moment: { ...moment, frame: frame ?? moment.frame }, defaultRange })
    }
    void load()
    return () => {
      isCanceled = true
    }
  }, [run])
  return state
}

/** Returns the most recently rendered image, and whether the one for these arguments is still to come. */
function useRenderedImage(
  run: Run,
  moment: PlaybackMoment | null,
  sections: readonly ExportImageSection[],
  theme: ExportImageTheme,
): { image: SvgImage | null; isOutdated: boolean } {
  const [image, setImage] = useState<SvgImage | null>(null)
  const [isOutdated, setOutdated] = useState(true)
  const subject = useSubject()
  const isAtRest = useIsAtRest()
  useLayoutEffect(() => {
    if (moment === null) return
    setOutdated(true)
    // Deferred, because the renderer calls `flushSync`, which is not allowed inside an effect.
    const timer = setTimeout(() => {
      const renderer = new ImageRenderer(run, theme)
      const title = t('{name}, {time} ms', {
        name: formatScenarioTitle(run.state.getState().scenario.name),
        time: formatMillisWithoutUnit(moment.now),
      })
      setImage(
        renderer.render(layOutExportImage(sections, moment.frame), moment, title, { subject, isAtRest }),
      )
      setOutdated(false)
      renderer.dispose()
    })
    return () => clearTimeout(timer)
  }, [run, moment, sections, theme, subject, isAtRest])
  return { image, isOutdated }
}

interface VideoExportProgress {
  /** The completed fraction, from 0 to 1. */
  readonly done: number
  /** Holds the frame that is being encoded. */
  readonly canvas: HTMLCanvasElement
  cancel(): void
}

/**
 * Returns a function that renders and downloads a video, and its progress (`null` when idle). Unmounting
 * cancels the export.
 */
function useVideoExport(run: Run) {
  const [progress, setProgress] = useState<VideoExportProgress | null>(null)
  const activeController = useRef<AbortController | null>(null)
  useEffect(() => () => activeController.current?.abort(), [])
  const exportVideo = async (options: VideoExportOptions, name: string) => {
    const controller = new AbortController()
    const { signal } = controller
    activeController.current = controller
    const cancel = () => controller.abort()
    const canvas = document.createElement('canvas')
    const onProgress = (done: number) => !signal.aborted && setProgress({ done, canvas, cancel })
    onProgress(0)
    try {
      const file = await renderVideo(run, options, { canvas, signal, onProgress })
      if (file === null) return
      downloadFile(name + file.extension, file.blob, file.blob.type)
      showToast(t('Saved as {name}', { name: name + file.extension }))
    } catch {
      if (!signal.aborted)
        showToast(t('The video could not be created. Try a GIF or a shorter time range.'), 'bad')
    } finally {
      setProgress(null)
    }
  }
  return { progress, exportVideo }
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
  return (
    <fieldset className="export-option">
      <legend>{title}</legend>
      <div className="export-checkboxes">
        {options.map((option) => (
          <label key={option}>
            <input
              type="checkbox"
              checked={value.includes(option)}
              onChange={({ currentTarget: { checked } }) =>
                onChange(options.filter((other) => (other === option ? checked : value.includes(other))))
              }
            />
            {labels[option]}
          </label>
        ))}
      </div>
    </fieldset>
  )
}
