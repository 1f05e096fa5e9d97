import { dequal } from 'dequal'
import { Plus } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { clusterLearners } from '#analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { addMembershipRequest, addServerToCluster, getNextServerId } from '#services/actions/cluster.ts'
import { requestMembershipChange, whyCannotChangeMembers } from '#services/actions/leader-requests.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../components/hooks/run-context.ts'
import { getLatestVoterIds } from '../../components/selectors/members.ts'
import './action-bar.css'

/**
 * The action bar's form for changing the membership (§6). The user can add a server, promote a learner, or check the
 * servers that should be voters and request that change. Renders nothing until there is a frame.
 */
export function MembershipControls() {
  const frame = useThrottledRunState((state) => state.frame)
  return frame === null ? null : <MembershipForm frame={frame} members={getLatestVoterIds(frame)} />
}

function MembershipForm({ frame, members }: { frame: Frame; members: readonly ServerId[] }) {
  const run = useRun()
  const addServer = useAddServer(frame.servers.length)
  // The servers whose checkboxes are checked, in ID order.
  const [draft, setDraft] = useState(members)
  const [previousMembers, setPreviousMembers] = useState(members)
  if (!dequal(previousMembers, members)) {
    // Reset the checkboxes when the membership changes.
    setPreviousMembers(members)
    setDraft(members)
  }
  const nextServerId = getNextServerId(frame)
  const disabledReason = whyCannotChangeMembers(draft, members, frame)
  const isDraftChanged = !dequal(draft, members)
  const toggle = (id: ServerId) =>
    setDraft(
      draft.includes(id) ? draft.filter((member) => member !== id) : [...draft, id].sort((a, b) => a - b),
    )
  return (
    <fieldset className="members-box">
      <legend className="visually-hidden">{t('Members of the cluster')}</legend>
      {nextServerId !== null && (
        <>
          <Button
            variant={isDraftChanged ? 'plain' : 'primary'}
            title={t('The new server starts with an empty log and joins the cluster')}
            onClick={() => addServer('voter')}
          >
            <Plus aria-hidden="true" />
            {t('Add {server}', { server: formatNodeName(nextServerId) })}
          </Button>
          <Button
            title={t('A learner receives the log but cannot vote until you promote it')}
            onClick={() => addServer('learner')}
          >
            {t('Add learner')}
          </Button>
        </>
      )}
      {clusterLearners(frame.servers).map((server) => (
        <Button
          key={server}
          title={t('Make this learner a voter')}
          onClick={() => addMembershipRequest(run, { kind: 'PromoteLearner', server })}
        >
          {t('Promote {server}', { server: formatNodeName(server) })}
        </Button>
      ))}
      <span className="members-list">
        {frame.servers.map(({ id }) => (
          <label key={id}>
            <input type="checkbox" checked={draft.includes(id)} onChange={() => toggle(id)} />
            {formatNodeName(id)}
          </label>
        ))}
      </span>
      <Button
        variant={isDraftChanged && disabledReason === null ? 'primary' : 'plain'}
        disabledReason={disabledReason}
        onClick={() => requestMembershipChange(run, draft, members)}
      >
        {t('Change')}
      </Button>
      {isDraftChanged && disabledReason !== null && (
        <span className="action-bar-note" role="status">
          {disabledReason}{' '}
          {frame.settings.membership === 'single' && draft.length > 0 && (
            <button
              type="button"
              className="text-button"
              onClick={() => openDialog('settings', 'membership')}
            >
              {t('Settings')}
            </button>
          )}
        </span>
      )}
    </fieldset>
  )
}

/**
 * Returns a callback that adds a server. Once the server is drawn, the keyboard focus moves to it from the Add button,
 * so that pressing Enter again does not add a second server.
 */
function useAddServer(serverCount: number): (as: 'voter' | 'learner') => void {
  const run = useRun()
  // The number of servers when Add was pressed, or `null` if no new server is expected.
  const countBeforeAdding = useRef<number | null>(null)
  useEffect(() => {
    if (countBeforeAdding.current === null || serverCount <= countBeforeAdding.current) return
    countBeforeAdding.current = null
    // IDs count from 1, so the newest server's ID equals the number of servers.
    const newServerId = serverCount
    // The server is not drawn until the diagram starts to rearrange itself, so look for it in each animation frame.
    // Returning 'done' unsubscribes the listener.
    return run.player.onTick(() => {
      const glyph = findServerGlyph(newServerId)
      glyph?.focus()
      return glyph === null ? requestRedraw() : 'done'
    })
  }, [serverCount, run.player.onTick])
  return (as) => {
    countBeforeAdding.current = serverCount
    addServerToCluster(run, as)
  }
}

/** Returns a server's element on the ring, or `null` if it is not drawn. */
const findServerGlyph = (id: number): SVGElement | null =>
  document.querySelector(`.ring-svg [data-server-id="${id}"]`)
