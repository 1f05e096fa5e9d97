import { useEffect, useState } from 'react'
import type { Episode } from '#analysis/episodes/episode.ts'
import { formatEpisodeLabel } from '#content/narration/episodes.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { AUTO_RATES } from '#engine/client/run/state.ts'
import { listEpisodes } from '#services/actions/replay.ts'
import { formatMillisWithoutUnit, formatPlaybackSpeed } from '#ui/components/format.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { EXPORT_LOG_WINDOW } from './image-renderer.tsx'
import {
  getEpisodeRange,
  getVideoDurationSeconds,
  type VideoRange,
  validateVideoRange,
} from './video-range.ts'

interface Props {
  readonly range: VideoRange
  readonly onChange: (range: VideoRange) => void
}

const MAX_LISTED_EPISODES = 40

/** Form fields for a video's episode or times and its speed, with the resulting duration or a validation error. */
export function VideoRangeFields({ range, onChange }: Props) {
  const run = useRun()

  const { schedule } = run.player
  const [episodes] = useState(() => listEpisodes(run).slice(-MAX_LISTED_EPISODES))
  const [chosen, setChosen] = useState(-1)
  // The time fields keep what the user types, so only a new key can replace their text.
  const [fieldsKey, setFieldsKey] = useState(0)
  const chooseEpisode = (index: number) => {
    setChosen(index)
    const episode = episodes[index]
    if (episode === undefined) return
    setFieldsKey(fieldsKey + 1)
    onChange({ ...range, ...getEpisodeRange(episode, schedule) })
  }
  const error = validateVideoRange(range, schedule)
  const field = (name: 'from' | 'to', label: string) => (
    <label key={`${name} ${fieldsKey}`}>
      {label}
      <input
        className="field"
        type="number"
        min={0}
        step="any"
        defaultValue={Math.round(range[name] / 100) / 10}
        aria-invalid={error !== null}
        onChange={({ currentTarget }) => {
          setChosen(-1)
          onChange({ ...range, [name]: currentTarget.valueAsNumber * 1000 })
        }}
      />
    </label>
  )
  return (
    <div className="export-option">
      <div className="export-range">
        {episodes.length > 0 && (
          <label className="export-episode">
            {t('Episode')}
            <select
              className="field"
              value={chosen}
              onChange={({ currentTarget }) => chooseEpisode(Number(currentTarget.value))}
            >
              <option value={-1}>{t('Custom range')}</option>
              {episodes.map((episode, i) => (
                <option key={i} value={i}>
                  {formatEpisodeOption(episode)}
                </option>
              ))}
            </select>
          </label>
        )}
        {field('from', t('From (ms)'))}
        {field('to', t('To (ms)'))}
        <SpeedField range={range} onChange={onChange} />
      </div>
      <p className="export-note" role="status">
        {error ??
          t('The video will be {seconds, plural, one {# second} other {# seconds}} long.', {
            seconds: Math.round(getVideoDurationSeconds(range, schedule)),
          })}
      </p>
    </div>
  )
}

const formatEpisodeOption = (episode: Episode): string =>
  t('{name}, {time} ms', {
    name: formatEpisodeLabel(episode, 0),
    time: formatMillisWithoutUnit(episode.start.at),
  })

/** Offers the speeds of the playback bar. */
function SpeedField({ range, onChange }: Props) {
  return (
    <label>
      {t('Speed')}
      <select
        className="field"
        value={range.autoRate}
        onChange={({ currentTarget }) => onChange({ ...range, autoRate: Number(currentTarget.value) })}
      >
        {AUTO_RATES.map((rate) => (
          <option key={rate} value={rate}>
            {formatPlaybackSpeed(rate)}
          </option>
        ))}
      </select>
    </label>
  )
}

/**
 * Simulates to the end of a valid range, and renders again once that is done. Until then the playback schedule lacks
 * the holds that lie ahead, so the video's duration is an underestimate.
 */
export function useSimulateRange(range: VideoRange | null): void {
  const run = useRun()
  const [, setSimulatedTo] = useState(0)
  const to = range !== null && validateVideoRange(range, run.player.schedule) === null ? range.to : 0
  useEffect(() => {
    if (to <= run.player.now) return
    const end = { kind: 'time', at: micros(Math.floor(to)) } as const
    let isCancelled = false
    void run.frameAt(end, EXPORT_LOG_WINDOW, () => isCancelled).then((frame) => frame && setSimulatedTo(to))
    return () => {
      isCancelled = true
    }
  }, [run, to])
}
