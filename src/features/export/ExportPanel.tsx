import { Copy, Download } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { WhySubject } from '#core/scenario/why-subject.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { getFrameAfterStage } from '#engine/client/playback/partial-frame.ts'
import type { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { getWhyStore } from '#services/actions/why.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { formatScenarioTitle, toScenarioFileName } from '#services/persistence/names.ts'
import { getEnteredIntroduction } from '#services/persistence/open-scenario.ts'
import { getSharedName } from '#services/sharing/shared-name.ts'
import { canSummarize } from '#services/summary/open-summary.ts'
import { getSummaryHeading } from '#services/summary/summary-heading.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { getAnswerText } from '#ui/caption/why/shown-answer.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useIsAtRest, useSubject } from '#ui/pictures/common/use-subject.ts'
import { rasterizeToPng, type SvgImage, svgToDataUrl } from '#ui/sharing/svg-export/svg-image.ts'
import { loadExportFonts } from '#ui/sharing/svg-export/svg-text.ts'
import { isExportOpenedFromSummary } from '#ui/summary/picture/open-summary-export.ts'
import { type ExportCaption, getExportCaption } from './caption-band.ts'
import { ExportOptionFields, type ExportOptions, isVideoFormat } from './ExportOptionFields.tsx'
import {
  copyImageToClipboard,
  getImageLogWindow,
  ImageRenderer,
  layOutExportImage,
} from './image-renderer.tsx'
import { SummaryExportPreview } from './SummaryExportPreview.tsx'
import { useSimulateRange, VideoRangeFields } from './VideoRangeFields.tsx'
import { renderVideo, type VideoExportOptions } from './video.ts'
import { getDefaultVideoRange, getVideoSchedule, type VideoRange, validateVideoRange } from './video-range.ts'
import './export-panel.css'
import '#ui/components/dialog.css'

/** The most recently chosen export options, restored when the dialog reopens. */
let lastOptions: ExportOptions = {
  subject: 'cluster',
  sections: ['ring', 'logs'],
  theme: 'light',
  format: 'svg',
  scale: 2,
  hasCaptions: true,
  hasAnswer: true,
}

/**
 * The content of the Export dialog. Opening it pauses playback and captures the displayed moment. The preview
 * and an SVG or PNG show that moment. A video or GIF shows a range of time, which by default ends or starts there.
 * A summary ends where the one on the page does.
 */
export function ExportPanel() {
  const run = useRun()
  const paused = usePausedState(run)
  const offersSummary = canSummarize(run)
  const [options, updateOptions] = useExportOptions(run, offersSummary)
  const [chosenRange, setRange] = useState<VideoRange | null>(null)
  const { sections, theme, format, scale, hasCaptions } = options
  const isSummary = options.subject === 'summary'
  const cluster = useRenderedImage(run, isSummary ? null : paused, options)
  const [summaryImage, setSummaryImage] = useState<SvgImage | null>(null)
  const { image, isOutdated } = isSummary
    ? { image: summaryImage, isOutdated: summaryImage === null }
    : cluster
  const { progress, exportVideo } = useVideoExport(run)
  const isVideo = isVideoFormat(format)
  const range = chosenRange ?? paused?.defaultRange ?? null
  useSimulateRange(isVideo ? range : null)
  const isChoosingRange = isVideo && progress === null && range !== null
  const rangeError = isChoosingRange ? validateVideoRange(range, getVideoSchedule(range, run.player)) : null
  const save = () => {
    const baseName = toScenarioFileName(
      isSummary ? getSummaryHeading(run).title : getSharedName(run),
    ).replace('.whitewater.json', '')
    if (image === null || range === null) return
    if (isVideo) void exportVideo({ ...range, sections, theme, format, hasCaptions }, baseName)
    else
      void downloadImage(
        image,
        `${baseName}${isSummary ? '-summary' : ''}.${format}`,
        format === 'png' ? scale : null,
      )
  }
  return (
    <>
      <div className="export-layout">
        <div className="export-preview" aria-busy={isOutdated}>
          {isSummary ? (
            paused !== null && <SummaryExportPreview theme={theme} onImage={setSummaryImage} />
          ) : (
            <ClusterPreview image={image} progress={progress} />
          )}
        </div>
        <fieldset className="export-options" disabled={progress !== null}>
          <ExportOptionFields
            options={options}
            image={image}
            offersAnswer={!isVideo && Boolean(paused?.answer)}
            offersSummary={offersSummary}
            onChange={updateOptions}
          />
          {isVideo && range !== null && <VideoRangeFields range={range} onChange={setRange} />}
        </fieldset>
      </div>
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
        <SaveOrCancelButton
          progress={progress}
          isOutdated={isOutdated}
          rangeError={rangeError}
          onSave={save}
        />
      </div>
    </>
  )
}

/** Returns the options in effect. A choice that is not available now is kept for when it is. */
function useExportOptions(run: Run, offersSummary: boolean) {
  const [chosen, setChosen] = useState<ExportOptions>(() =>
    isExportOpenedFromSummary() || getEnteredIntroduction(run)?.opening === 'summary'
      ? { ...lastOptions, subject: 'summary' }
      : lastOptions,
  )
  const updateOptions = (change: Partial<ExportOptions>) => {
    lastOptions = { ...lastOptions, ...change }
    setChosen({ ...chosen, ...change })
  }
  const subject = offersSummary ? chosen.subject : 'cluster'
  const format = subject === 'summary' && isVideoFormat(chosen.format) ? 'png' : chosen.format
  return [{ ...chosen, subject, format } satisfies ExportOptions, updateOptions] as const
}

interface SaveButtonProps {
  readonly progress: VideoExportProgress | null
  /** Whether the preview for the current options is still to be rendered. */
  readonly isOutdated: boolean
  readonly rangeError: string | null
  readonly onSave: () => void
}

/** One button both starts and cancels a video export, so that it keeps the focus. */
function SaveOrCancelButton({ progress, isOutdated, rangeError, onSave }: SaveButtonProps) {
  if (progress !== null)
    return (
      <Button disabled={isOutdated} onClick={progress.cancel}>
        {t('Cancel')}
      </Button>
    )
  return (
    <Button
      variant="primary"
      disabledReason={rangeError}
      disabled={isOutdated || rangeError !== null}
      onClick={onSave}
    >
      <Download aria-hidden="true" />
      {t('Save')}
    </Button>
  )
}

function ClusterPreview({
  image,
  progress,
}: {
  image: SvgImage | null
  progress: VideoExportProgress | null
}) {
  if (progress !== null) return <VideoPreview canvas={progress.canvas} />
  return image && <img src={svgToDataUrl(image.svg)} alt={t('Export preview')} />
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
  /** The answer to "Why?" and its subject, while that is open. */
  readonly answer: ExportCaption | null
  readonly asked: WhySubject | null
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
      // The page's frame has only the log entries that the page draws, so fetch the same position again for the export.
      const pageFrame = run.state.getState().frame
      const { isOpen, subject } = getWhyStore(run).getState()
      const asked = isOpen ? subject : null
      const exportFrame =
        pageFrame &&
        (await run.frameAt(toRunPosition(player.currentPosition(pageFrame)), getImageLogWindow(asked)))
      const moment = player.getMoment()
      if (isCanceled || moment === null) return
      const defaultRange = getDefaultVideoRange(run.state.getState(), player.schedule, moment.now)
      // Playback can pause partway through an event, such as after a follower has deleted entries but before it appends
      // new ones. Roll the fetched frame back to that stage.
      const frame =
        exportFrame === null ? moment.frame : getFrameAfterStage(exportFrame, moment.position.stage)
      const shown = isOpen ? getAnswerText(run, moment) : null
      const answer = shown && { headline: shown.headline, detail: shown.text }
      setState({ moment: { ...moment, frame }, defaultRange, answer, asked })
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
  paused: PausedState | null,
  { sections, theme, format, hasCaptions, hasAnswer }: ExportOptions,
): { image: SvgImage | null; isOutdated: boolean } {
  const [image, setImage] = useState<SvgImage | null>(null)
  const [isOutdated, setOutdated] = useState(true)
  // The image emphasizes the same subject as the page, and in the same way.
  const subject = useSubject()
  const isAtRest = useIsAtRest()
  const selection = useRunState((state) => state.selection)
  const showsAnswer = hasAnswer && !isVideoFormat(format)
  useLayoutEffect(() => {
    if (paused === null) return
    const { moment, asked } = paused
    setOutdated(true)
    // Deferred, because the renderer calls `flushSync`, which is not allowed inside an effect.
    const timer = setTimeout(() => {
      const renderer = new ImageRenderer(run, theme)
      const title = t('{name}, {time} ms', {
        name: formatScenarioTitle(getSharedName(run)),
        time: formatMillisWithoutUnit(moment.now),
      })
      const layout = layOutExportImage(sections, moment.frame)
      const caption = hasCaptions ? getExportCaption(run, moment) : null
      const answer = showsAnswer ? paused.answer : null
      setImage(
        renderer.render(layout, moment, {
          title,
          focus: { subject, isAtRest, selection, asked },
          caption,
          answer,
        }),
      )
      setOutdated(false)
      renderer.dispose()
    })
    return () => clearTimeout(timer)
  }, [run, paused, sections, theme, hasCaptions, showsAnswer, subject, isAtRest, selection])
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
  const exportVideo = async (options: VideoExportOptions, baseName: string) => {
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
      const name = baseName + file.extension
      downloadFile(name, file.blob, file.blob.type)
      showToast(t('Saved as {name}', { name }))
    } catch {
      if (!signal.aborted)
        showToast(t('The video could not be created. Try a GIF or a shorter time range.'), 'bad')
    } finally {
      setProgress(null)
    }
  }
  return { progress, exportVideo }
}
