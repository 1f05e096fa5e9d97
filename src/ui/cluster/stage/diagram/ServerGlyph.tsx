import { Fragment, type KeyboardEvent, memo } from 'react'
import { joinPhrases } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { PeerViewModel, ServerViewModel } from '#engine/protocol/protocol.ts'
import { candidateColor, formatServerName, termColor } from '../../../components/format.ts'
import { estimateTextWidthEm } from '../../../components/text-width.ts'
import { getLastIndexOnDisk } from '../../selectors/storage.ts'
import {
  MIN_FONT_SIZE_PX,
  SERVER_DISC_RADIUS,
  type StagePoint,
  serverLabelMetrics,
} from '../layout/glyph-metrics.ts'
import { formatSvgTransform } from '../layout/stage-layout.ts'
import {
  describeServerForScreenReader,
  listServerBacklogLabels,
  listServerStatusLabels,
  type ServerLabelSource,
} from './server-labels.ts'
import './server-variants.css'

interface Props extends ServerLabelSource {
  position: StagePoint
  scale: number
  selected: boolean
  /** Whether this server is highlighted, or dimmed because another one is. */
  emphasis: 'plain' | 'highlighted' | 'dimmed'
  /** The letter of the server's group while the user builds a partition, otherwise `null`. */
  group: string | null
  /** Maximum number of log entries to show. */
  tail: number
  /** The smallest font size for labels, in CSS pixels. */
  minFontSize: number
  /** A prefix that keeps DOM IDs unique when a page has several cluster diagrams. */
  stageId?: string | undefined
  /** Prints term numbers in the log cells, for output without color. */
  isMonochrome: boolean
  onPick: (id: number) => void
}

/**
 * Draws one server in SVG, with its role, term, votes and latest log entries. Its timers are drawn
 * separately, on the canvas.
 */
export const ServerGlyph = memo(function ServerGlyph(props: Props) {
  const {
    server,
    position,
    scale,
    membership,
    selected,
    emphasis,
    vote,
    group,
    tail,
    minFontSize,
    stageId,
    isMonochrome,
    onPick,
  } = props
  const { id, state, role, currentTerm } = server
  const color = termColor(currentTerm)
  const { name, term, role: line } = serverLabelMetrics(scale, minFontSize)
  const isLeader = role === 'leader' && state !== 'down'
  const discText =
    state === 'down'
      ? t('crashed')
      : t('term {term}', { term: server.unknown?.includes('term') ? '?' : currentTerm })
  // Omit the text inside the disc if the minimum font size is too large for it.
  const isLabeledBelow = state === 'down' && minFontSize > MIN_FONT_SIZE_PX
  const hasRoom =
    !isLabeledBelow && estimateTextWidthEm(discText, 0.55) * term.size < 1.7 * SERVER_DISC_RADIUS
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    event.stopPropagation()
    onPick(id)
  }
  return (
    <g
      className={`server ${state} ${isLeader ? 'leads' : role} ${membership} ${emphasis}`}
      transform={formatSvgTransform(position, scale)}
      role="button"
      tabIndex={0}
      aria-pressed={selected}
      aria-label={describeServerForScreenReader(props)}
      data-server-id={id}
      onClick={(event) => {
        event.stopPropagation()
        onPick(id)
      }}
      onKeyDown={onKey}
    >
      <circle className="server-hit-area" r={SERVER_DISC_RADIUS + 14} />
      <circle className="server-halo" r={SERVER_DISC_RADIUS + 7.5} data-on={selected} />
      {membership === 'learner' ? (
        <rect className="server-disc" {...LEARNER_SQUARE} />
      ) : (
        <circle
          className="server-disc"
          r={SERVER_DISC_RADIUS}
          style={isLeader ? { fill: color, stroke: color } : undefined}
        />
      )}
      {isLeader && <Crown color={color} />}
      {role.endsWith('candidate') && state !== 'down' && (
        <VoteDots votes={votesOf(server)} color={candidateColor(id)} />
      )}
      {vote !== null && <VoteDots votes={[{ id: vote, vote: 'granted' }]} color={candidateColor(vote)} />}
      <text className="server-name" y={hasRoom ? name.y : 0.36 * name.size} style={{ fontSize: name.size }}>
        {formatServerName(id)}
      </text>
      {hasRoom && (
        <text className="server-term" y={term.y} style={{ fontSize: term.size }}>
          {discText}
        </text>
      )}
      {!server.unknown?.includes('log') && (
        <LogTail server={server} maxEntries={tail} isMonochrome={isMonochrome} />
      )}
      {(membership === 'old' || membership === 'both') && <VoterSetBadge set="old" size={line.size} />}
      {(membership === 'new' || membership === 'both') && <VoterSetBadge set="new" size={line.size} />}
      <text
        id={roleLabelElementId(id, stageId)}
        className="server-role"
        y={line.y}
        style={{ fill: roleColor(props), fontSize: line.size }}
      >
        {roleText(props)}
      </text>
      {group !== null && <GroupBadge letter={group} />}
    </g>
  )
}, arePropsEqual)

/** A permanent learner is drawn as a rounded square that stays inside the halo of a disc. */
const LEARNER_SQUARE = {
  x: -0.9 * SERVER_DISC_RADIUS,
  y: -0.9 * SERVER_DISC_RADIUS,
  width: 1.8 * SERVER_DISC_RADIUS,
  height: 1.8 * SERVER_DISC_RADIUS,
  rx: 0.38 * SERVER_DISC_RADIUS,
}

/** Returns the DOM ID of a server's role label, for reference from an SVG `<use>` element. */
export const roleLabelElementId = (server: number, stageId = 'role'): string => `${stageId}-${server}`

/** Whether two sets of props draw the same server glyph. Ignores server state that is not displayed. */
function arePropsEqual(a: Props, b: Props): boolean {
  return (
    a.position === b.position &&
    a.scale === b.scale &&
    a.membership === b.membership &&
    a.countedBy.join() === b.countedBy.join() &&
    a.round === b.round &&
    a.selected === b.selected &&
    a.emphasis === b.emphasis &&
    a.vote === b.vote &&
    a.group === b.group &&
    a.tail === b.tail &&
    a.minFontSize === b.minFontSize &&
    (a.server === b.server || signature(a.server) === signature(b.server))
  )
}

function signature(server: ServerViewModel): string {
  const { id, state, role, currentTerm, commitIndex, lastIndex, tail, peers, snapshot, writing, members } =
    server
  const votes = role === 'follower' || role === 'leader' ? '' : peers.map((peer) => peer.vote).join()
  const disk = writing === null ? '' : writing.durableTerm
  const base = snapshot?.lastCompactedIndex
  return `${id} ${state} ${role} ${currentTerm} ${commitIndex} ${lastIndex} ${tail.join()} ${votes} ${base} ${disk} ${getLastIndexOnDisk(server)} ${listServerBacklogLabels(server).join()} ${members.index} ${server.unknown}`
}

/**
 * Returns the color of a server's role label. A leader uses its term's color; a candidate and its voters use
 * the candidate's color. Undefined for other servers.
 */
function roleColor({ server: { id, state, role, currentTerm }, vote }: Props): string | undefined {
  if (state === 'down') return undefined
  if (role === 'leader') return termColor(currentTerm)
  if (role === 'candidate') return candidateColor(id)
  return vote === null ? undefined : candidateColor(vote)
}

/** Returns the label below a server: its two most important statuses, or only one if the text is enlarged. */
const roleText = (props: Props): string =>
  joinPhrases(...listServerStatusLabels(props).slice(0, props.minFontSize > MIN_FONT_SIZE_PX ? 1 : 2))

/** SVG path data for the leader's crown, in a 26 × 16 box. */
export const CROWN_SVG_PATH = 'M1 16 3 3l6 6.5L13 0l4 9.5L23 3l2 13z'

function Crown({ color }: { color: string }) {
  return (
    <path
      className="server-crown"
      transform={`translate(-13 ${-SERVER_DISC_RADIUS - 25})`}
      d={CROWN_SVG_PATH}
      style={{ fill: color, stroke: color }}
    />
  )
}

/** Marks a server as part of the old (left) or new (right) voter set during joint consensus. */
function VoterSetBadge({ set, size }: { set: 'old' | 'new'; size: number }) {
  const width = 2.5 * size
  const x = (set === 'old' ? -1 : 1) * (SERVER_DISC_RADIUS * 0.96 + width / 2)
  return (
    <g className={`server-ballot ${set}`} transform={`translate(${x} ${SERVER_DISC_RADIUS * 0.5})`}>
      <rect x={-width / 2} y={-0.75 * size} width={width} height={1.5 * size} rx={0.75 * size} />
      <text y={0.35 * size} style={{ fontSize: size }}>
        {set === 'old' ? tInContext('voter set', 'old') : tInContext('voter set', 'new')}
      </text>
    </g>
  )
}

/**
 * Returns the status of a candidate's vote for itself: `granted`, or `awaited` until it is on disk. Returns
 * `null` if the server is not a voter.
 */
const ownVote = ({
  id,
  members,
  writing,
  currentTerm,
  role,
}: ServerViewModel): PeerViewModel['vote'] | null => {
  if (!members.voters.includes(id) && members.next?.includes(id) !== true) return null
  return role === 'candidate' && writing !== null && writing.durableTerm < currentTerm ? 'awaited' : 'granted'
}

type Votes = readonly Pick<PeerViewModel, 'id' | 'vote'>[]

/** Lists a candidate's votes, its own first. */
function votesOf(server: ServerViewModel): Votes {
  const own = ownVote(server)
  return own === null ? server.peers : [{ id: server.id, vote: own }, ...server.peers]
}

/** One dot per vote: filled if granted, crossed if refused, hollow if pending. */
function VoteDots({ votes, color }: { votes: Votes; color: string }) {
  const gap = 13
  return votes.map(({ id, vote }, i) => {
    const angle = ((i - (votes.length - 1) / 2) * gap) / (SERVER_DISC_RADIUS + 14)
    const x = (SERVER_DISC_RADIUS + 14) * Math.sin(angle)
    const y = -(SERVER_DISC_RADIUS + 14) * Math.cos(angle)
    return (
      <g key={id} className="server-pip" transform={`translate(${x} ${y})`}>
        <circle
          r={4.6}
          style={{ fill: vote === 'granted' ? color : 'var(--surface)', stroke: color }}
          strokeWidth={1.6}
        />
        {vote === 'refused' && <path d="M-2-2l4 4M2-2l-4 4" stroke="var(--bad)" strokeWidth={1.8} />}
      </g>
    )
  })
}

/** The last log entries as small cells, filled if known to be committed. An empty log is drawn as a dash. */
function LogTail({ server, maxEntries, isMonochrome }: LogTailProps) {
  const { tail, snapshot, lastIndex, commitIndex } = server
  const terms = snapshot === null ? tail.slice(-maxEntries) : tail.slice(1 - maxEntries)
  const first = lastIndex - terms.length + 1
  const width = 13
  const base = snapshot?.lastCompactedIndex ?? 0
  const gap = snapshot !== null && first > base + 1 ? width : 0
  const left = (-terms.length * width + (snapshot === null ? 0 : width + gap)) / 2
  return (
    <g className="server-tail">
      {snapshot !== null && (
        <SnapshotBlock x={left - width - gap} color={termColor(snapshot.lastIncludedTerm)} />
      )}
      {terms.length === 0 && snapshot === null && (
        <path className="server-empty" d={`M-11 ${SERVER_DISC_RADIUS + 18.5}h22`} />
      )}
      {first > base + 1 && (
        <text className="server-more" x={left - 4} y={SERVER_DISC_RADIUS + 23}>
          …
        </text>
      )}
      {terms.map((term, i) => {
        const committed = first + i <= commitIndex
        const isWritten = first + i <= getLastIndexOnDisk(server)
        const x = left + i * width + 1
        const [ink, background] = committed
          ? ['var(--surface)', termColor(term)]
          : [termColor(term), 'var(--surface)']
        return (
          <Fragment key={i}>
            <rect
              className={isWritten ? undefined : 'unwritten'}
              x={x}
              y={SERVER_DISC_RADIUS + 13}
              width={width - 2}
              height={width - 2}
              rx={2.5}
              style={{ fill: background, stroke: termColor(term) }}
            />
            {isMonochrome && (
              <text
                x={x + width / 2 - 1}
                y={SERVER_DISC_RADIUS + 21.8}
                style={{ fill: ink, fontSize: term < 10 ? 9 : 7, fontWeight: 650 }}
              >
                {term}
              </text>
            )}
          </Fragment>
        )
      })}
    </g>
  )
}

interface LogTailProps {
  server: ServerViewModel
  maxEntries: number
  isMonochrome: boolean
}

const SnapshotBlock = ({ x, color }: { x: number; color: string }) => (
  <g
    className="server-snapshot"
    transform={`translate(${x} ${SERVER_DISC_RADIUS + 13})`}
    style={{ stroke: color }}
  >
    <rect width={11} height={11} rx={2} style={{ fill: 'var(--surface)' }} />
    <path d="M2.5 3.2h6M2.5 5.5h6M2.5 7.8h6" />
  </g>
)

function GroupBadge({ letter }: { letter: string }) {
  return (
    <g
      className="server-group"
      transform={`translate(${SERVER_DISC_RADIUS * 0.97} ${-SERVER_DISC_RADIUS * 0.97})`}
    >
      <circle r={12} />
      <text y={4.5}>{letter}</text>
    </g>
  )
}
