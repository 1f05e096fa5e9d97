import { dequal } from 'dequal'
import { Plus } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { clusterLearners } from '#analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import {
  addMembershipRequest,
  addServerToCluster,
  getNextServerId,
  requestMembershipChange,
  whyCannotChangeMembers,
} from '#services/actions/cluster.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import { getLatestVoterIds } from '../selectors/members.ts'

/** Controls for adding a server or choosing a new set of members. */
export function MembershipControls() {
  const frame = useThrottledRunState((state) => state.frame)
  return frame === null ? null : <MembershipForm frame={frame} members={getLatestVoterIds(frame)} />
}

function MembershipForm({ frame, members }: { frame: Frame; members: readonly ServerId[] }) {
  const run = useRun()
  const add = useAddServer(frame.servers.length)
  const [draft, setDraft] = useState(members)
  const [previousMembers, setPreviousMembers] = useState(members)
  if (!dequal(previousMembers, members)) {
    // Reset the checkboxes when the membership changes.
    setPreviousMembers(members)
    setDraft(members)
  }
  const next = getNextServerId(frame)
  const disabledReason = whyCannotChangeMembers(draft, members, frame)
  const changed = !dequal(draft, members)
  const toggle = (id: ServerId) =>
    setDraft(
      draft.includes(id) ? draft.filter((member) => member !== id) : [...draft, id].sort((a, b) => a - b),
    )
  return (
    <fieldset className="members-box">
      <legend className="visually-hidden">{t('Members of the cluster')}</legend>
      {next !== null && (
        <>
          <Button
            variant={changed ? 'plain' : 'primary'}
            title={t('The new server starts with an empty log and joins the cluster')}
            onClick={() => add('voter')}
          >
            <Plus aria-hidden="true" />
            {t('Add {server}', { server: formatNodeName(next) })}
          </Button>
          <Button
            title={t('A learner receives the log but cannot vote until you promote it')}
            onClick={() => add('learner')}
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
        variant={changed && disabledReason === null ? 'primary' : 'plain'}
        disabledReason={disabledReason}
        onClick={() => requestMembershipChange(run, draft, members)}
      >
        {t('Change')}
      </Button>
      {changed && disabledReason !== null && (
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

/** Returns a callback that adds a server and focuses it, so that the next key press does not add another. */
function useAddServer(servers: number): (as: 'voter' | 'learner') => void {
  const run = useRun()
  const before = useRef(Infinity)
  useEffect(() => {
    if (servers <= before.current) return
    before.current = Infinity
    // The new glyph appears only once the layout transition starts.
    return run.player.onTick(() => {
      const glyph = findServerGlyph(servers)
      glyph?.focus()
      return glyph === null ? requestRedraw() : 'done'
    })
  }, [servers, run.player.onTick])
  return (as) => {
    before.current = servers
    addServerToCluster(run, as)
  }
}

/** Returns a server's element in the ring, or `null` if it is not drawn. */
const findServerGlyph = (id: number): SVGElement | null =>
  document.querySelector(`.ring-svg [data-server-id="${id}"]`)
