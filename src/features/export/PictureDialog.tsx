import { Copy, Download } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { downloadFile } from '../../services/persistence/files.ts'
import { formatScenarioTitle, toScenarioFileName } from '../../services/persistence/names.ts'
import { showToast } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'
import { DialogFrame } from '../../ui/components/DialogFrame.tsx'
import { msText } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { Choice, Choices } from './Choices.tsx'
import { arrange, Easel, INKS, type Ink, type Moment, PARTS, type Part, type Picture } from './draw.tsx'
import { addressOf, asPng, copyPicture } from './files.ts'
import { fontsAreHere } from './letters.ts'
import { canMakeVideo } from './reels.ts'
import { type Span, SpanFields, usualSpan, whyNoFilm } from './SpanFields.tsx'
import { useFilm } from './use-film.ts'
import './picture-dialog.css'

const PART_NAMES = { stage: 'Servers', logs: 'Logs', timeline: 'Timeline' } as const
const INK_NAMES = { light: 'Light', dark: 'Dark', black: 'Black on white' } as const
const FORMS = ['svg', 'png', 'video', 'gif'] as const
const FORM_NAMES = { svg: 'SVG', png: 'PNG', video: 'Video', gif: 'GIF' } as const
const SCALES = [1, 2, 4] as const

interface Wanted {
  readonly parts: readonly Part[]
  readonly ink: Ink
  readonly form: (typeof FORMS)[number]
  /** PNG pixels per SVG unit. */
  readonly scale: (typeof SCALES)[number]
}

/** Remembered between openings of the dialog, so that a series of exports looks consistent. */
let last: Wanted = { parts: ['stage', 'logs'], ink: 'light', form: 'svg', scale: 2 }

const COLUMNS = 24

/** Dialog that exports the current state as SVG or PNG, or a time range as a video or GIF. */
export function PictureDialog() {
  const run = useRun()
  const moment = useMoment(run)
  const [wanted, setWanted] = useState(last)
  const [chosenSpan, setSpan] = useState<Span | null>(null)
  const { parts, ink, form, scale } = wanted
  const want = (change: Partial<Wanted>) => {
    last = { ...wanted, ...change }
    setWanted(last)
  }
  const picture = usePicture(run, moment, parts, ink)
  const { making, make } = useFilm(run, COLUMNS)
  const name = toScenarioFileName(run.state.getState().scenario.name).replace('.whitewater.json', '')
  const isFilm = form === 'video' || form === 'gif'
  const span = chosenSpan ?? usualSpan(run, moment?.now ?? 0)
  const save = () => {
    if (picture === null) return
    if (isFilm) void make({ ...span, parts, ink, form }, name)
    else void savePicture(picture, `${name}.${form}`, form === 'png' ? scale : null)
  }
  // One button both starts and cancels a video export, so that it keeps the focus.
  const ways = (
    <div className="picture-ways">
      {making !== null && <progress value={making.done} aria-label="Making the film" />}
      <Button
        key="main"
        look={making === null ? 'primary' : 'plain'}
        whyNot={isFilm && making === null ? whyNoFilm(span) : null}
        onClick={making?.cancel ?? save}
      >
        {making === null && <Download aria-hidden="true" />}
        {making === null ? 'Save' : 'Cancel'}
      </Button>
      {!isFilm && (
        <Button onClick={() => picture !== null && void copyPicture(picture, scale)}>
          <Copy aria-hidden="true" /> Copy
        </Button>
      )}
    </div>
  )
  return (
    <DialogFrame title="Save picture or film" shape="wide" foot={ways}>
      <div className="picture-desk">
        <div className="picture-preview">
          {making !== null ? (
            <Unfinished canvas={making.canvas} />
          ) : (
            picture !== null && <img src={addressOf(picture.svg)} alt="As it will be saved" />
          )}
        </div>
        <fieldset className="picture-choices" disabled={making !== null}>
          <Choices
            title="Show"
            all={PARTS}
            names={PART_NAMES}
            chosen={parts}
            onChoose={(chosen) => chosen.length > 0 && want({ parts: chosen })}
          />
          <Choice
            title="Colours"
            all={INKS}
            names={INK_NAMES}
            chosen={ink}
            onChoose={(one) => want({ ink: one })}
          />
          <Choice
            title="File"
            all={FORMS.filter((one) => one !== 'video' || canMakeVideo())}
            names={FORM_NAMES}
            chosen={form}
            onChoose={(one) => want({ form: one })}
          />
          {form === 'png' && picture !== null && (
            <Choice
              title="Size in pixels"
              all={SCALES}
              names={sizesOf(picture)}
              chosen={scale}
              onChoose={(one) => want({ scale: one })}
            />
          )}
          {isFilm && moment !== null && <SpanFields span={span} onChange={setSpan} />}
        </fieldset>
      </div>
    </DialogFrame>
  )
}

const sizesOf = ({ width, height }: Picture): Readonly<Record<(typeof SCALES)[number], string>> => {
  const size = (scale: number) => `${width * scale} × ${height * scale}`
  return { 1: size(1), 2: size(2), 4: size(4) }
}

/** Shows the video frame that is being encoded. */
function Unfinished({ canvas }: { canvas: HTMLCanvasElement }) {
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => box.current?.replaceChildren(canvas), [canvas])
  return <div ref={box} className="picture-unfinished" />
}

/** Downloads the image as a PNG at `scale`, or as SVG if `scale` is `null`. */
async function savePicture(picture: Picture, name: string, scale: number | null): Promise<void> {
  try {
    if (scale === null) downloadFile(name, picture.svg, 'image/svg+xml')
    else downloadFile(name, await asPng(picture, scale), 'image/png')
    showToast(`Saved as ${name}`)
  } catch {
    showToast('The picture could not be made. Try SVG instead.', 'bad')
  }
}

/**
 * Pauses playback and fetches the current frame with enough log entries for export. Returns `null` while
 * loading.
 */
function useMoment(run: Run): Moment | null {
  const [moment, setMoment] = useState<Moment | null>(null)
  useEffect(() => {
    let gone = false
    const look = async () => {
      pausePlayback(run)
      await Promise.all([run.player.settled(), fontsAreHere()])
      const { frame } = run.state.getState()
      const { now } = run.player
      if (frame === null) return
      const whole = await run.frameAt(run.player.currentPosition(frame), { first: 'head', columns: COLUMNS })
      if (!gone) setMoment({ frame: whole ?? frame, now })
    }
    void look()
    return () => {
      gone = true
    }
  }, [run])
  return moment
}

function usePicture(run: Run, moment: Moment | null, parts: readonly Part[], ink: Ink): Picture | null {
  const [picture, setPicture] = useState<Picture | null>(null)
  useEffect(() => {
    if (moment === null) return
    // Deferred, because the renderer calls `flushSync`, which is not allowed inside an effect.
    const timer = setTimeout(() => {
      const easel = new Easel(run, ink)
      const title = `${formatScenarioTitle(run.state.getState().scenario.name)}, ${msText(moment.now)} ms`
      setPicture(easel.draw(arrange(parts, moment.frame), moment, title))
      easel.remove()
    })
    return () => clearTimeout(timer)
  }, [run, moment, parts, ink])
  return picture
}
