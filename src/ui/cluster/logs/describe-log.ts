// The accessible names of the rows and cells of the logs. They double as tooltips.

import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { ServerViewModel, SnapshotViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../components/format.ts'
import { formatEntryInFull } from '../selectors/members.ts'
import type { LogCell, LogRow } from './scene/rows.ts'

/** Summarizes a server's log. */
export function describeLog({
  server,
  isLeader,
  peer,
  disc,
}: Pick<LogRow, 'server'> & Partial<LogRow>): string {
  const { id, state, lastIndex, commitIndex, snapshot, unknown = [] } = server
  const name = joinPhrases(
    formatServerName(id),
    state === 'down' && t('crashed'),
    state === 'paused' && t('paused'),
    isLeader === true && t('leader'),
    disc?.hasRole === true && state !== 'down' && server.role === 'candidate' && t('candidate'),
    disc?.hasTerm === true && t('term {term}', { term: displayTerm(server.currentTerm) }),
  )
  const first = (snapshot?.lastCompactedIndex ?? 0) + 1
  const contents =
    lastIndex === 0
      ? t('no entries')
      : joinPhrases(
          snapshot !== null &&
            t('snapshot up to {index}', { index: displayIndex(snapshot.lastIncludedIndex) }),
          first <= lastIndex &&
            t('entries {first} to {last}', { first: displayIndex(first), last: displayIndex(lastIndex) }),
          unknown.includes('commit')
            ? t('commitIndex unknown')
            : t('known to be committed up to {index}', { index: displayIndex(commitIndex) }),
        )
  const peerIndexes =
    peer == null
      ? []
      : [`nextIndex ${displayIndex(peer.nextIndex)}`, `matchIndex ${displayIndex(peer.matchIndex)}`]
  const log = unknown.includes('log') ? t('log unknown') : joinPhrases(contents, ...peerIndexes)
  return t('{server}: {log}', { server: name, log })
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
  const text = formatEntryInFull(entry.command)
  const command =
    entry.command.kind === 'OpenSession'
      ? t('opens a session')
      : entry.command.kind === 'Configuration'
        ? t('members {members}', { members: text })
        : text
  return joinPhrases(
    t('{server}, entry {index}: {command}', {
      server: formatServerName(server),
      index: displayIndex(index),
      command,
    }),
    term === 0 ? t('term unknown') : t('term {term}', { term: displayTerm(term) }),
    STATUS_LABELS[status],
    look === 'skipped' && t('skipped by the state machine'),
    !isWritten && t('not on its disk yet'),
    isRetained && t('covered by the snapshot but retained'),
    outline === 'different' && t('differs from the other run'),
  )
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
  const values = (store ?? []).slice(0, MAX_DESCRIBED_KEYS).map(([key, value]) => `${key} = ${value}`)
  const contents =
    store === null
      ? t('lost in the crash')
      : store.length === 0
        ? t('empty')
        : joinPhrases(...values, store.length > values.length && '…')
  return t('State machine of {server}: {contents}', { server: formatServerName(server), contents })
}
