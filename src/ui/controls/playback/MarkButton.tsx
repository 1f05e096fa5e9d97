import {
  Camera,
  ChevronsRight,
  Crown,
  type LucideIcon,
  RotateCcw,
  SendHorizontal,
  Users,
  Vote,
  Wrench,
} from 'lucide-react'
import type { Episode } from '#analysis/episodes/episode.ts'
import { describeEpisode, formatEpisodeLabel } from '#content/narration/episodes.ts'
import { t } from '#core/i18n/translate.ts'
import { findRepairToReplay } from '#services/actions/replay.ts'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import type { EpisodeMark } from './seek-bar-layout.ts'
import './seek-bar.css'

/** A wider mark has space for a few words. */
const WIDE_MARK_PX = 180

interface MarkButtonProps {
  readonly mark: EpisodeMark
  readonly isCurrent: boolean
  /** Whether it is the last mark that playback has entered. */
  readonly isLatest: boolean
  readonly isTabStop: boolean
  /** Whether the mark is in the right half of the bar, where its tooltip extends to the left. */
  readonly isOnRight: boolean
  readonly onFocus: () => void
  readonly onClick: () => void
}

/** The button that replays the episodes of one mark on the seek bar. A repair that has just ended invites that. */
export function MarkButton(props: MarkButtonProps) {
  const { mark, isCurrent, isLatest, isTabStop, isOnRight, onFocus, onClick } = props
  const { episode, count, left, right } = mark
  const run = useRun()
  const invitesReplay = useThrottledRunState(
    ({ frame }) =>
      isLatest && episode.kind === 'repair' && frame !== null && findRepairToReplay(run, frame) !== null,
  )
  const Icon = invitesReplay ? RotateCcw : chooseIcon(episode)
  const invitation = right - left > WIDE_MARK_PX ? t('Replay the repair') : t('Replay')
  const otherCount = count - 1
  const name = describeEpisode(episode, otherCount)
  const label = invitesReplay ? invitation : formatEpisodeLabel(episode, otherCount)
  return (
    <button
      type="button"
      className="episode-mark"
      style={{ left: Math.round(left), width: Math.round(right) - Math.round(left) }}
      tabIndex={isTabStop ? 0 : -1}
      // Voice control finds a button by its visible text (WCAG 2.5.3).
      aria-label={name.toLowerCase().includes(label.toLowerCase()) ? name : `${label}: ${name}`}
      aria-current={isCurrent}
      data-invites-replay={invitesReplay || undefined}
      data-on-right={isOnRight}
      onFocus={onFocus}
      // A click leaves the focus alone, so that the arrow keys go on stepping through the run.
      onMouseDown={(event) => event.preventDefault()}
      onClick={onClick}
    >
      <span className="episode-mark-label">
        <Icon aria-hidden="true" />
        <span>{label}</span>
      </span>
      <span className="seek-bar-tooltip" aria-hidden="true">
        {name}
      </span>
    </button>
  )
}

function chooseIcon(episode: Episode): LucideIcon {
  if (episode.kind === 'election' && episode.winner === null) return Vote
  return ICONS[episode.kind]
}

const ICONS: Readonly<Record<Episode['kind'], LucideIcon>> = {
  election: Crown,
  command: SendHorizontal,
  catchUp: ChevronsRight,
  repair: Wrench,
  snapshot: Camera,
  membership: Users,
}
