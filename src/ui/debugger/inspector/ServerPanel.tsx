import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { formatList, joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { selectSidePanelTab } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { termColor } from '../../components/format.ts'
import { useIsInWorkbench } from '../../components/hooks/debugger-context.ts'
import { useThrottledRunState } from '../../components/hooks/run-context.ts'
import { tRich } from '../../components/rich-message.ts'
import { describeMembershipSource, getMembershipStatus } from '../../components/selectors/members.ts'
import { ROLE_TITLES } from '../../components/selectors/roles.ts'
import { logIndexesInViolation, serversInViolation } from '../../components/selectors/violations.ts'
import { EditHint } from './EditHint.tsx'
import { LogSection } from './LogSection.tsx'
import { PeersTable } from './PeersTable.tsx'
import { ServerLinksSection } from './ServerLinksSection.tsx'
import {
  ClientSessionsSection,
  FollowerReadsSection,
  KeyValueStoreSection,
  LeaderStateSection,
  MembershipSection,
  PendingDiskWriteSection,
  PersistentStateSection,
  SnapshotSection,
  VolatileStateSection,
} from './ServerStateSections.tsx'
import './inspector.css'
import '../panels/panels.css'

/**
 * Shows the selected server's full state, or nothing if no server is selected. Sections that do not apply render
 * nothing.
 */
export function ServerPanel() {
  const frame = useThrottledRunState((state) => state.frame)
  const id = useThrottledRunState(findSelectedServer)
  const server = frame?.servers.find((candidate) => candidate.id === id)
  if (frame === null || server === undefined) return null
  return (
    <div className="panel">
      <header className="panel-title">
        <b>{formatNodeName(server.id)}</b>
        <ServerStatusLine frame={frame} server={server} />
        <EditHint />
      </header>
      <ViolationNote violation={frame.violation} server={server.id} />
      <PersistentStateSection frame={frame} server={server} />
      <SnapshotSection server={server} />
      <PendingDiskWriteSection server={server} />
      <VolatileStateSection frame={frame} server={server} />
      <MembershipSection frame={frame} server={server} />
      <FollowerReadsSection server={server} />
      <LeaderStateSection server={server} />
      <PeersTable server={server} settings={frame.settings} />
      <LogSection server={server} />
      <KeyValueStoreSection server={server} />
      <ClientSessionsSection server={server} />
      {frame.servers.length > 1 && <ServerLinksSection key={id} frame={frame} server={server.id} />}
    </div>
  )
}

/** A warning that the server is involved in the current safety violation. Renders nothing otherwise. */
function ViolationNote({ violation, server }: { violation: Frame['violation']; server: number }) {
  const hasSafetyPanel = useIsInWorkbench()
  if (violation === null || !serversInViolation(violation).includes(server)) return null
  const indexes = logIndexesInViolation(violation)
  const property = SAFETY_PROPERTY_TEXT[violation.kind].name
  return (
    <p className="notice bad">
      {indexes.length === 0
        ? tRich('<b>{property}</b> is violated here.', { property })
        : tRich(
            '<b>{property}</b> is violated here, at {count, plural, one {index} other {indexes}} {indexes}.',
            { property, count: indexes.length, indexes: formatList(indexes.map(String)) },
          )}{' '}
      {hasSafetyPanel && (
        <Button small onClick={() => selectSidePanelTab('safety')}>
          {t('Open Safety')}
        </Button>
      )}
    </p>
  )
}

function ServerStatusLine({ frame, server }: { frame: Frame; server: ServerViewModel }) {
  const { role, state, currentTerm, waitingCount } = server
  if (state === 'down') return <span>{t('Crashed: only what was flushed to disk survives')}</span>
  const label = joinPhrases(describeRole(frame, server), t('term {term}', { term: currentTerm }))
  return (
    <>
      <span style={role === 'leader' ? { color: termColor(currentTerm), fontWeight: 600 } : undefined}>
        {label}
      </span>
      {state === 'paused' && (
        <span className="chip">
          {t('Paused, {count, plural, one {# message} other {# messages}} queued', { count: waitingCount })}
        </span>
      )}
    </>
  )
}

/** Combines the server's role and membership status into one label, such as "Candidate, not a member". */
function describeRole({ servers }: Frame, server: ServerViewModel): string {
  const { id, role } = server
  const { membership, recognizedBy } = getMembershipStatus(servers, server)
  const roleTitle =
    role === 'pre-candidate'
      ? t('Pre-candidate: checking whether it could win an election')
      : ROLE_TITLES[role]
  // A joining server is catching up before it gets a vote (Thesis §4.2.1), so it is shown as a learner too.
  if (membership === 'learner' || membership === 'joining')
    return role === 'follower' ? t('Learner (non-voting)') : joinPhrases(roleTitle, t('non-voting'))
  if (membership === 'outside')
    return role === 'follower' ? t('Not a member') : joinPhrases(roleTitle, t('not a member'))
  if (recognizedBy.length === 0) return roleTitle
  return joinPhrases(
    roleTitle,
    t('member per {source}', { source: describeMembershipSource(id, recognizedBy) }),
  )
}
