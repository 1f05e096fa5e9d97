// The accessible names of the rows and cells of the logs. They double as tooltips.

import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../components/format.ts'
import { formatEntryInFull } from '../../components/selectors/members.ts'
import type { LogCell, LogRow } from './scene/rows.ts'

interface DescribedRow extends Partial<LogRow> {
  readonly server: LogRow['server']
  /** Whether `server.commitIndex` says what is committed, as in a summary, instead of what the server knows to be. */
  readonly showsAllCommits?: boolean
}

/** Summarizes a server's log, such as "S2, leader: entries 1 to 5, known to be committed up to 3". */
export function describeLog(row: DescribedRow): string {
  const { server, peer } = row
  const peerIndexes =
    peer == null
      ? []
      : [`nextIndex ${displayIndex(peer.nextIndex)}`, `matchIndex ${displayIndex(peer.matchIndex)}`]
  const log = server.unrecorded?.includes('log')
    ? t('log unknown')
    : joinPhrases(describeEntries(row), ...peerIndexes)
  return t('{server}: {log}', { server: describeServer(row), log })
}

function describeServer({ server, isLeader, disc }: DescribedRow): string {
  const { id, state, role, currentTerm } = server
  return joinPhrases(
    formatServerName(id),
    state === 'down' && t('crashed'),
    state === 'paused' && t('paused'),
    isLeader === true && t('leader'),
    disc?.hasRole === true && state !== 'down' && role === 'candidate' && t('candidate'),
    disc?.hasTerm === true && t('term {term}', { term: displayTerm(currentTerm) }),
  )
}

function describeEntries({ server, showsAllCommits }: DescribedRow): string {
  const { lastIndex, commitIndex, snapshot, unrecorded = [] } = server
  if (lastIndex === 0) return t('no entries')
  const index = displayIndex(commitIndex)
  const commits = showsAllCommits
    ? t('committed up to {index}', { index })
    : t('known to be committed up to {index}', { index })
  const first = (snapshot?.lastCompactedIndex ?? 0) + 1
  return joinPhrases(
    snapshot !== null && t('snapshot up to {index}', { index: displayIndex(snapshot.lastIncludedIndex) }),
    first <= lastIndex &&
      t('entries {first} to {last}', { first: displayIndex(first), last: displayIndex(lastIndex) }),
    unrecorded.includes('commit') ? t('commitIndex unknown') : commits,
  )
}

const STATUS_LABELS: Readonly<Record<LogCell['status'], string>> = {
  committed: t('committed'),
  open: t('not known to be committed'),
  unknown: t('commitIndex unknown'),
  doomed: t('about to be deleted'),
}

/** Describes one entry of a server's log. */
export function describeCell(
  server: number,
  { entry, look, status, isWritten, isRetained, outline }: LogCell,
): string {
  const { index, term } = entry
  const isTermUnknown = term === 0
  return joinPhrases(
    t('{server}, entry {index}: {command}', {
      server: formatServerName(server),
      index: displayIndex(index),
      command: describeCommand(entry.command),
    }),
    isTermUnknown ? t('term unknown') : t('term {term}', { term: displayTerm(term) }),
    STATUS_LABELS[status],
    look === 'skipped' && t('skipped by the state machine'),
    !isWritten && t('not on its disk yet'),
    isRetained && t('covered by the snapshot but retained'),
    outline === 'different' && t('differs from the other run'),
  )
}

function describeCommand(command: LogCell['entry']['command']): string {
  if (command.kind === 'OpenSession') return t('opens a session')
  const text = formatEntryInFull(command)
  return command.kind === 'Configuration' ? t('members {members}', { members: text }) : text
}

/** Describes a cell that is empty or, given its term, an entry that is struck through. */
export function describePlace(id: number, index: number, erasedTerm?: number): string {
  const values = { server: formatServerName(id), index: displayIndex(index) }
  return erasedTerm === undefined
    ? t('{server} has no entry at index {index}', values)
    : t('{server} has lost its entry at index {index} from term {term}', {
        ...values,
        term: displayTerm(erasedTerm),
      })
}

/** Describes a server's snapshot. */
export const describeSnapshot = (server: number, snapshot: SnapshotViewModel): string =>
  t('{server}: snapshot of entries {first} to {index}, the last from term {term}, {bytes} bytes', {
    server: formatServerName(server),
    first: displayIndex(1),
    index: displayIndex(snapshot.lastIncludedIndex),
    term: displayTerm(snapshot.lastIncludedTerm),
    bytes: snapshot.bytes,
  })

const MAX_DESCRIBED_KEYS = 8

/** Describes a server's state machine. `store` is `null` while the server is down. */
export function describeStateMachine(server: number, store: ServerViewModel['store'] | null): string {
  const contents = describeStore(store)
  return t('State machine of {server}: {contents}', { server: formatServerName(server), contents })
}

function describeStore(store: ServerViewModel['store'] | null): string {
  if (store === null) return t('lost in the crash')
  if (store.length === 0) return t('empty')
  const values = store.slice(0, MAX_DESCRIBED_KEYS).map(([key, value]) => `${key} = ${value}`)
  return joinPhrases(...values, store.length > values.length && '…')
}
