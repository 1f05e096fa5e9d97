import { Plus } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { formatNodeName, type ServerId } from '../../../core/base/ids.ts'
import { requestRedraw } from '../../../engine/client/run/frame-loop.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import {
  addServerToCluster,
  getNextServerId,
  requestMembershipChange,
  whyCannotChangeMembers,
} from '../../../services/actions/members.ts'
import { openDialog } from '../../../services/ui-state/page.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useThrottledRunState } from '../../hooks/run-context.ts'
import './members-box.css'
import { getLatestMembers } from '../selectors/members.ts'

/** Controls for adding a server or choosing a new set of members. */
export function MembershipControls() {
  const frame = useThrottledRunState((state) => state.frame)
  return frame === null ? null : <MembershipForm frame={frame} members={getLatestMembers(frame)} />
}

function MembershipForm({ frame, members }: { frame: Frame; members: readonly ServerId[] }) {
  const run = useRun()
  const add = useAddServer(frame.servers.length)
  const [wanted, setWanted] = useState(members)
  const [seen, setSeen] = useState(members)
  if (seen.join() !== members.join()) {
    // Reset the checkboxes when the membership changes.
    setSeen(members)
    setWanted(members)
  }
  const next = getNextServerId(frame)
  const why = whyCannotChangeMembers(wanted, members, frame)
  const changed = wanted.join() !== members.join()
  const toggle = (id: ServerId) =>
    setWanted(
      wanted.includes(id) ? wanted.filter((one) => one !== id) : [...wanted, id].sort((a, b) => a - b),
    )
  return (
    <fieldset className="members-box">
      <legend className="visually-hidden">Members of the cluster</legend>
      <Button
        small
        variant={changed ? 'plain' : 'primary'}
        disabledReason={next === null ? 'A cluster has at most nine servers.' : null}
        title="It starts with an empty log and joins the cluster"
        onClick={add}
      >
        <Plus aria-hidden="true" />
        Add {next === null ? 'a server' : formatNodeName(next)}
      </Button>
      <span className="members-list">
        {frame.servers.map(({ id }) => (
          <label key={id}>
            <input type="checkbox" checked={wanted.includes(id)} onChange={() => toggle(id)} />
            {formatNodeName(id)}
          </label>
        ))}
      </span>
      <Button
        small
        variant={changed && why === null ? 'primary' : 'plain'}
        disabledReason={why}
        onClick={() => requestMembershipChange(run, wanted, members)}
      >
        Change
      </Button>
      {changed && why !== null && (
        <span className="members-why" role="status">
          {why}{' '}
          {frame.settings.membership === 'single' && wanted.length > 0 && (
            <button type="button" className="panel-link" onClick={() => openDialog('rules')}>
              Rules
            </button>
          )}
        </span>
      )}
    </fieldset>
  )
}

/** Returns a callback that adds a server and focuses it, so that the next key press does not add another. */
function useAddServer(servers: number): () => void {
  const run = useRun()
  const before = useRef(Infinity)
  useEffect(() => {
    if (servers <= before.current) return
    before.current = Infinity
    // The new glyph appears only once the layout transition starts.
    return run.player.onTick(() => {
      const glyph = document.querySelector<SVGElement>(`.stage-svg [aria-label^="S${servers},"]`)
      glyph?.focus()
      return glyph === null ? requestRedraw() : 'done'
    })
  }, [servers, run.player.onTick])
  return () => {
    before.current = servers
    addServerToCluster(run)
  }
}
