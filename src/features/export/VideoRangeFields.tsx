// The fields show simulated milliseconds, while a `VideoRange` holds microseconds.

import { dequal } from 'dequal'
import { useEffect, useState } from 'react'
import type { Episode } from '#analysis/episodes/episode.ts'
import { formatEpisodeLabel } from '#content/narration/episodes.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { AUTO_RATES } from '#engine/client/run/state.ts'
import { findReplayEndTime, listEpisodes } from '#services/actions/replay.ts'
import { formatMillisWithoutUnit, formatPlaybackSpeed } from '#ui/components/format.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { EXPORT_LOG_WINDOW } from './image-renderer.tsx'
import {
  getEpisodeRange,
  getVideoDurationSeconds,
  getVideoSchedule,
  getWholeRunRange,
  type VideoRange,
  validateVideoRange,
} from './video-range.ts'
import './export-panel.css'

interface Props {
  readonly range: VideoRange
  readonly onChange: (range: VideoRange) => void
}

const MAX_LISTED_EPISODES = 40

/** The values of the menu's first two options. The others' are indexes of episodes. */
const CUSTOM_RANGE = -1
const WHOLE_RUN = -2

/** Form fields for a video's episode or times and its speed, with the resulting duration or a validation error. */
export function VideoRangeFields({ range, onChange }: Props) {
  const run = useRun()
  const schedule = getVideoSchedule(range, run.player)
  const [episodes] = useState(() => listEpisodes(run).slice(-MAX_LISTED_EPISODES))
  // The time inputs are uncontrolled, so that they keep what the user types. Choosing an episode changes this key,
  // which remounts them with the episode's times.
  const [fieldsKey, setFieldsKey] = useState(0)
  const [wholeRun] = useState(() =>
    getWholeRunRange(run.state.getState().scenario, run.player.schedule, run.player.now),
  )
  const isWholeRun = dequal(range, { ...range, ...wholeRun })
  const chooseEpisode = (index: number) => {
    setFieldsKey(fieldsKey + 1)
    if (index === WHOLE_RUN) return onChange({ ...range, ...wholeRun })
    const episode = episodes[index]
    if (episode === undefined) return onChange({ ...range, episode })
    const to = findReplayEndTime(run, episode)
    onChange({ ...range, ...getEpisodeRange(episode, to, run.player.steppingSchedule) })
  }
  const error = validateVideoRange(range, schedule)
  const renderTimeField = (name: 'from' | 'to', label: string) => (
    <label key={`${name} ${fieldsKey}`}>
      {label}
      <input
        className="field"
        type="number"
        min={0}
        step="any"
        defaultValue={toRoundedMillis(range[name])}
        aria-invalid={error !== null}
        onChange={({ currentTarget }) =>
          onChange({ ...range, episode: undefined, [name]: currentTarget.valueAsNumber * 1000 })
        }
      />
    </label>
  )
  return (
    <div className="export-option">
      <div className="export-range">
        <label className="export-episode">
          {t('Episode')}
          <select
            className="field"
            value={isWholeRun ? WHOLE_RUN : episodes.findIndex((episode) => dequal(episode, range.episode))}
            onChange={({ currentTarget }) => chooseEpisode(Number(currentTarget.value))}
          >
            <option value={CUSTOM_RANGE}>{t('Custom range')}</option>
            <option value={WHOLE_RUN}>{t('Whole run')}</option>
            {episodes.map((episode, i) => (
              <option key={i} value={i}>
                {formatEpisodeOption(episode)}
              </option>
            ))}
          </select>
        </label>
        {renderTimeField('from', t('From (ms)'))}
        {renderTimeField('to', t('To (ms)'))}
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

/** Converts microseconds to milliseconds with one decimal place. */
const toRoundedMillis = (timeMicros: number): number => Math.round(timeMicros / 100) / 10

function formatEpisodeOption(episode: Episode): string {
  // The seek bar can give several episodes one label, but this menu lists each separately.
  const othersSharingLabel = 0
  return t('{name}, {time} ms', {
    name: formatEpisodeLabel(episode, othersSharingLabel),
    time: formatMillisWithoutUnit(episode.start.at),
  })
}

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
 * Simulates ahead to the end of a valid range, and then re-renders the calling component. The schedule knows only the
 * holds of events that have been simulated, so until this is done, the video's duration is an underestimate.
 */
export function useSimulateRange(range: VideoRange | null): void {
  const run = useRun()
  // This state exists only to trigger the re-render.
  const [, setSimulatedTo] = useState(0)
  const to =
    range !== null && validateVideoRange(range, getVideoSchedule(range, run.player)) === null
      ? range.to
      : null
  useEffect(() => {
    if (to === null || to <= run.player.now) return
    const end = { kind: 'time', at: micros(Math.floor(to)) } as const
    let isCancelled = false
    void run.frameAt(end, EXPORT_LOG_WINDOW, () => isCancelled).then((frame) => frame && setSimulatedTo(to))
    return () => {
      isCancelled = true
    }
  }, [run, to])
}
