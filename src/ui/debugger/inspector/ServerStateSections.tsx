// The sections of the debugger's server panel. Each shows one part of a server's state as a list of named fields, and
// the sections for Raft's extensions render nothing unless they have something to show. Times are in simulated µs.

import { HardDrive, MemoryStick } from 'lucide-react'
import type { ComponentProps, ReactNode } from 'react'
import { listLeaders } from '#analysis/queries/cluster.ts'
import { formatEntryRange } from '#content/narration/sentence.ts'
import { formatNodeName, logIndex, type Micros, NEVER, type ServerId } from '#core/base/ids.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isLearner, isVoter, majoritySize } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk } from '#engine/protocol/storage.ts'
import { formatDurationMs, formatStore, termColor } from '../../components/format.ts'
import { tRich } from '../../components/rich-message.ts'
import { formatServerIdRanges } from '../../components/selectors/members.ts'
import { ROLE_NAMES } from '../../components/selectors/roles.ts'
import { EditableTimer, EditableVariable } from '../../controls/editing/EditableState.tsx'
import { Countdown, ElapsedTime } from '../panels/Countdown.tsx'
import { PanelSection } from '../panels/panel-parts.tsx'
import './inspector.css'

type SectionProps = { readonly frame: Frame; readonly server: ServerViewModel }

/** A clock rate is stored in thousandths of normal speed. */
const CLOCK_RATE_PER_PERCENT = 10

/** Shows the "Persistent state on all servers" from Figure 2 of the Raft paper. */
export function PersistentStateSection({ frame, server }: SectionProps) {
  const { currentTerm, votedFor, lastIndex, lastTerm, diskLatency, writing, cache, stalledUntil } = server
  const latency = diskLatency ?? frame.settings.diskLatency
  const isAllOnDisk = writing === null && cache === null
  const unsyncedTitle = cache === null ? t('On disk, or being written') : t('On disk, or in the page cache')
  const title = isAllOnDisk ? t('On disk') : unsyncedTitle
  const note = isAllOnDisk
    ? t('currentTerm, votedFor and log[] survive a crash')
    : t('only what is on disk survives a crash')
  return (
    <FieldSection
      title={
        <>
          <HardDrive aria-hidden="true" /> {title}
        </>
      }
      note={note}
    >
      <Field name="currentTerm">
        <EditableVariable variable={{ server, name: 'currentTerm' }} field="variables">
          <TermValue term={currentTerm} />
        </EditableVariable>
      </Field>
      <Field name="votedFor">
        <EditableVariable variable={{ server, name: 'votedFor' }}>{nameOrNone(votedFor)}</EditableVariable>
      </Field>
      <Field name="lastLogIndex">{lastIndex}</Field>
      <Field name="lastLogTerm">
        <TermValue term={lastTerm} />
      </Field>
      {latency > 0 && (
        <Field name={t('disk latency')}>
          {formatDurationMs(latency)}
          {diskLatency !== null && <small>{t('this disk only')}</small>}
        </Field>
      )}
      {stalledUntil !== null && (
        <Field name={t('disk stall')}>
          <Countdown at={stalledUntil} />
          <small>{t('remaining')}</small>
        </Field>
      )}
      {cache !== null && (
        <>
          <Field name={t('synced')}>
            {t('up to {index}', { index: cache.syncedIndex })}
            <small>{t('of {total}', { total: lastIndex })}</small>
          </Field>
          <Field name={t('flush in')}>
            {stalledUntil === null ? <Countdown at={cache.flushAt} /> : t('stalled')}
          </Field>
        </>
      )}
    </FieldSection>
  )
}

/** Shows the "Volatile state on all servers" from Figure 2 of the Raft paper, plus the role, timer and clock rate. */
export function VolatileStateSection({ frame, server }: SectionProps) {
  const { role, leaderId, commitIndex, lastApplied, clockRate, state } = server
  const note =
    state === 'down' ? t('lost in the crash; shown with the values used on restart') : t('lost in a crash')
  return (
    <FieldSection
      title={
        <>
          <MemoryStick aria-hidden="true" /> {t('In memory')}
        </>
      }
      note={note}
    >
      <Field name={t('role')}>{ROLE_NAMES[role]}</Field>
      <Field name="leaderId">{nameOrNone(leaderId)}</Field>
      <Field name="commitIndex">
        <EditableVariable variable={{ server, name: 'commitIndex' }}>{commitIndex}</EditableVariable>
      </Field>
      <Field name="lastApplied">
        <EditableVariable variable={{ server, name: 'lastApplied' }}>{lastApplied}</EditableVariable>
      </Field>
      <Field name={t('election timer')}>
        <ElectionTimer server={server} />
      </Field>
      <Field name={t('clock')}>{clockRate / CLOCK_RATE_PER_PERCENT}%</Field>
      <LeaderHeardField frame={frame} server={server} />
    </FieldSection>
  )
}

function ElectionTimer({ server }: { server: ServerViewModel }) {
  const { state, role, electionDue } = server
  if (state === 'down') return <span>{t('off')}</span>
  if (state === 'paused') return <span>{t('stopped')}</span>
  if (role === 'leader' || electionDue === NEVER) return <span>{t('none')}</span>
  return (
    <>
      <EditableTimer server={server}>
        <Countdown at={electionDue} />
      </EditableTimer>
      <small>{t('remaining')}</small>
    </>
  )
}

/** Shows the contents of the server's state machine. */
export function KeyValueStoreSection({ server: { store, lastApplied } }: { server: ServerViewModel }) {
  return (
    <PanelSection title={t('Key-value store')} note={t('the result of applying entries 1 to lastApplied')}>
      {store.length === 0 ? (
        <p className="inspector-empty">
          {lastApplied === 0 ? t('Empty: no entries have been applied yet.') : t('Empty.')}
        </p>
      ) : (
        <ul className="inspector-store">
          {store.map(([key, value]) => (
            <li key={key}>
              <b>{key}</b> = {value}
            </li>
          ))}
        </ul>
      )}
    </PanelSection>
  )
}

/** Shows a term in its color. Term 0, which precedes the first election, is shown plain. */
function TermValue({ term }: { term: number }) {
  return term === 0 ? <span>0</span> : <b style={{ color: termColor(term) }}>{term}</b>
}

const nameOrNone = (id: ServerId | null): string => (id === null ? t('none') : formatNodeName(id))

/** Shows the server's snapshot and any snapshot that it is receiving (Raft §7). */
export function SnapshotSection({ server: { snapshot, incomingSnapshot } }: { server: ServerViewModel }) {
  if (snapshot === null && incomingSnapshot === null) return null
  return (
    <FieldSection
      title={t('Snapshot')}
      note={
        snapshot === null
          ? t('incomplete, so still in memory')
          : t('on disk, covers the entries up to lastIncludedIndex')
      }
    >
      {snapshot !== null && (
        <>
          <Field name="lastIncludedIndex">{snapshot.lastIncludedIndex}</Field>
          <Field name="lastIncludedTerm">
            <b style={{ color: termColor(snapshot.lastIncludedTerm) }}>{snapshot.lastIncludedTerm}</b>
          </Field>
          {snapshot.lastCompactedIndex < snapshot.lastIncludedIndex && (
            <Field name={t('retained')}>
              {formatEntryRange(logIndex(snapshot.lastCompactedIndex + 1), snapshot.lastIncludedIndex)}
              <small>{t('still in the log')}</small>
            </Field>
          )}
          <Field name={t('size')}>{snapshot.bytes} B</Field>
          <Field name={t('store')}>{formatStore(snapshot.store)}</Field>
          <Field name={t('sessions')}>{snapshot.sessions}</Field>
          <Field name={t('voters')}>{formatServerIdRanges(snapshot.voters)}</Field>
        </>
      )}
      {incomingSnapshot !== null && (
        <Field name={t('received')}>
          {t('{received} of {bytes} B', {
            received: incomingSnapshot.received,
            bytes: incomingSnapshot.bytes,
          })}
          <small>
            {t('of the leader’s snapshot, up to entry {index}', {
              index: incomingSnapshot.lastIncludedIndex,
            })}
          </small>
        </Field>
      )}
    </FieldSection>
  )
}

/** Shows the disk write in progress, if any (Thesis §10.2.1). */
export function PendingDiskWriteSection({ server }: { server: ServerViewModel }) {
  const { writing, lastIndex, stalledUntil } = server
  if (writing === null) return null
  const { until, durableTerm, heldMessageCount } = writing
  return (
    <FieldSection title={t('Being written to disk')} note={t('a crash now would lose it')}>
      <Field name={t('done in')}>
        {stalledUntil === null ? <Deadline at={until} server={server} /> : t('stalled')}
      </Field>
      <Field name={t('log on disk')}>
        {t('up to {index}', { index: getLastIndexOnDisk(server) })}
        <small>{t('of {total}', { total: lastIndex })}</small>
      </Field>
      <Field name={t('term on disk')}>{durableTerm}</Field>
      <Field name={t('held')}>
        {heldMessageCount}
        <small>
          {t('{count, plural, one {message is} other {messages are}} waiting for this write', {
            count: heldMessageCount,
          })}
        </small>
      </Field>
    </FieldSection>
  )
}

/**
 * Shows the server's cluster configuration (Raft §6). Hidden while that is the initial one, every server is a voter,
 * and no change is pending.
 */
export function MembershipSection({ frame, server }: SectionProps) {
  const { members, leaderState, id } = server
  // `index` is that of the configuration's log entry, or 0 for the initial configuration. During joint consensus,
  // `voters` is C-old and `next` is C-new.
  const { index, voters, next, learners } = members
  const catchUpLeader = findCatchUpLeaderFor(frame, id)
  const isInitial = index === 0 && voters.length === frame.servers.length
  const hasPendingChange = leaderState?.change != null
  if (isInitial && !hasPendingChange) return null
  const source = describeConfigurationSource(members)
  return (
    <FieldSection
      title={t('Members')}
      note={
        next === null ? source : joinPhrases(source, t('decisions need majorities of both C-old and C-new'))
      }
    >
      {voters.length === 0 ? (
        <Field name={t('voters')}>{t('none known')}</Field>
      ) : (
        <VoterSetField name={next === null ? t('voters') : 'C-old'} set={voters} />
      )}
      {next !== null && <VoterSetField name="C-new" set={next} />}
      {learners !== undefined && (
        <Field name={t('learners')}>
          {formatServerIdRanges(learners)}
          <small>{t('not counted toward a majority')}</small>
        </Field>
      )}
      <Field name={t('its own vote')}>{describeOwnVote(server, catchUpLeader !== null)}</Field>
      {catchUpLeader !== null && (
        <Field name={t('catching up from')}>
          {formatNodeName(catchUpLeader.id)}
          <small>
            {t('round {round}, up to entry {index}', {
              round: catchUpLeader.round,
              index: catchUpLeader.upTo,
            })}
          </small>
        </Field>
      )}
      <PendingChangeFields server={server} />
    </FieldSection>
  )
}

/** Shows a leader's membership change while its new servers catch up, which they do in rounds (Thesis §4.2.1). */
function PendingChangeFields({ server }: { server: ServerViewModel }) {
  const change = server.leaderState?.change ?? null
  if (change === null) return null
  return (
    <>
      <Field name={t('catching up')}>
        {formatServerIdRanges(change.learners)}
        <small>{t('round {round}', { round: change.round })}</small>
      </Field>
      <Field name={t('round ends at')}>{t('entry {index}', { index: change.upTo })}</Field>
      <Field name={t('target')}>{formatServerIdRanges(change.target)}</Field>
      <Field name={t('gives up in')}>
        <Deadline at={change.due} server={server} />
      </Field>
    </>
  )
}

function describeConfigurationSource({ index, voters, committed }: ServerViewModel['members']): string {
  if (index === 0) return voters.length === 0 ? t('not known yet') : t('initial configuration')
  return committed
    ? t('set by entry {index}, committed', { index })
    : t('set by entry {index}, not known to be committed', { index })
}

function describeOwnVote({ id, members }: ServerViewModel, isCatchingUp: boolean): string {
  if (isVoter(members, id)) return t('counts')
  if (isLearner(members, id)) return t('none: a learner')
  return isCatchingUp ? t('none yet') : t('none: not a member')
}

const VoterSetField = ({ name, set }: { name: string; set: readonly ServerId[] }) => (
  <Field name={name}>
    {formatServerIdRanges(set)}
    <small>{t('majority {majority} of {total}', { majority: majoritySize(set), total: set.length })}</small>
  </Field>
)

/** Shows a leader's lease, CheckQuorum timer, batch, leadership transfer and pending reads, if any. */
export function LeaderStateSection({ server }: { server: ServerViewModel }) {
  const { leaderState } = server
  if (leaderState === null || server.state === 'down') return null
  const { transfer, leaseUntil, quorumDue, batchDue, firstBatchIndex, reads } = leaderState
  const hasTimer = leaseUntil !== null || quorumDue !== NEVER || batchDue !== NEVER
  if (!hasTimer && transfer === null && reads.length === 0) return null
  const timeUntil = (at: Micros) => <Deadline at={at} server={server} />
  const batchSize = server.lastIndex - firstBatchIndex + 1
  return (
    <FieldSection title={t('Leader state')} note={t('in memory, leaders only')}>
      {leaseUntil !== null && <Field name={t('lease left')}>{timeUntil(leaseUntil)}</Field>}
      {quorumDue !== NEVER && <Field name={t('CheckQuorum in')}>{timeUntil(quorumDue)}</Field>}
      {batchDue !== NEVER && (
        <Field name={t('batch')}>
          {batchSize}
          <small>
            {tRich('{count, plural, one {entry} other {entries}}, sent in {duration}', {
              count: batchSize,
              duration: timeUntil(batchDue),
            })}
          </small>
        </Field>
      )}
      {transfer !== null && (
        <>
          <Field name={t('transferring to')}>
            {formatNodeName(transfer.to)}
            <small>
              {transfer.told
                ? t('TimeoutNow was sent; new commands are held')
                : t('the target’s log must catch up first; new commands are held')}
            </small>
          </Field>
          <Field name={t('gives up in')}>{timeUntil(transfer.due)}</Field>
        </>
      )}
      {/* `follower` is set if a follower asked for the readIndex on a client's behalf. */}
      {reads.map(({ client, serial, key, index, follower }) => (
        <Field key={`${client} ${serial} ${follower}`} name={`get ${key}`}>
          {index === null ? t('held') : `readIndex ${index}`}
          <small>
            {index === null
              ? t('until an entry from its current term is committed')
              : describeReadQuorum(server, formatNodeName(follower ?? client))}
          </small>
        </Field>
      ))}
    </FieldSection>
  )
}

/** Shows the follower reads that the server has not answered yet, and what each waits for (Thesis §6.4). */
export function FollowerReadsSection({ server: { followerReads = [] } }: { server: ServerViewModel }) {
  if (followerReads.length === 0) return null
  return (
    <FieldSection title={t('Follower reads')} note={t('not answered yet')}>
      {followerReads.map(({ client, serial, key, leader, index }) => (
        <Field key={`${client} ${serial}`} name={`get ${key}`}>
          {index === null ? t('no readIndex yet') : `readIndex ${index}`}
          <small>
            {index === null
              ? t('for {client}, until {leader} replies', {
                  client: formatNodeName(client),
                  leader: formatNodeName(leader),
                })
              : t('for {client}, until that entry is applied', { client: formatNodeName(client) })}
          </small>
        </Field>
      ))}
    </FieldSection>
  )
}

/** Says what a leader's read waits for: one majority, or two in joint consensus (Raft §6). */
const describeReadQuorum = ({ members }: ServerViewModel, reader: string): string =>
  members.next === null
    ? t('for {reader}, until a majority replies', { reader })
    : t('for {reader}, until majorities of both C-old and C-new reply', { reader })

/** Counts down to one of a server's timers, or says "stopped" while the server is paused or down. */
const Deadline = ({ at, server: { state } }: { at: Micros; server: ServerViewModel }) =>
  state === 'up' ? <Countdown at={at} /> : t('stopped')

/** Shows the time since the server last heard from a leader, if that affects its voting (Thesis §4.2.3, §9.6). */
function LeaderHeardField({ frame, server }: SectionProps) {
  const { preVote, checkQuorum, reads } = frame.settings
  const { heardAt, role, state } = server
  const refusesVotesAfterContact =
    (preVote || checkQuorum || reads === 'lease') &&
    !isBugEffectActive(frame.settings, 'ignoresLeaderContact')
  const hasHeardFromLeader = heardAt >= 0
  if (!refusesVotesAfterContact || !hasHeardFromLeader || role === 'leader' || state === 'down') return null
  return (
    <Field name={t('last leader contact')}>
      {tRich('{duration} ago', { duration: <ElapsedTime at={heardAt} /> })}
      <small>
        {t('It refuses other candidates for {duration} after each contact.', {
          duration: formatDurationMs(frame.settings.electionTimeoutMin),
        })}
      </small>
    </Field>
  )
}

/** Shows the client sessions in the server's state machine (Thesis §6.3). */
export function ClientSessionsSection({ server: { sessions } }: { server: ServerViewModel }) {
  if (sessions.length === 0) return null
  return (
    <FieldSection title={t('Sessions')} note={t('the same on all servers that applied the same entries')}>
      {sessions.map(({ session, client, usedAt, answers }) => (
        <Field key={session} name={t('session {session}', { session })}>
          {formatNodeName(client)}
          <small>
            {t('last used by entry {index}; cached replies: {serials}', {
              index: usedAt,
              serials: answers.length === 0 ? t('none') : answers.map((serial) => `#${serial}`).join(' '),
            })}
          </small>
        </Field>
      ))}
    </FieldSection>
  )
}

/**
 * Finds the leader that is bringing a learner's log up to date (Thesis §4.2.1), or `null`. If there are
 * several, picks the one with the highest term.
 */
export function findCatchUpLeaderFor({ servers }: Pick<Frame, 'servers'>, learner: ServerId) {
  for (const { id, leaderState } of listLeaders(servers)) {
    const change = leaderState?.change
    if (change?.learners.includes(learner)) return { id, round: change.round, upTo: change.upTo }
  }
  return null
}

/** A section that consists of fields. */
const FieldSection = ({ children, ...heading }: ComponentProps<typeof PanelSection>) => (
  <PanelSection {...heading}>
    <dl className="inspector-fields">{children}</dl>
  </PanelSection>
)

const Field = ({ name, children }: { name: string; children: ReactNode }) => (
  <div>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
)
