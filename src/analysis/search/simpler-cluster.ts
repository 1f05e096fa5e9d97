import { isServer, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Intervention, MessageId, ScriptItem, SimulationConfig } from '../../core/simulation/script.ts'
import type { Settings } from '../../core/simulation/settings.ts'

/** A shrinking pass that resets settings to `baseline`, first all at once and then one at a time. */
export function* shrinkSettings(
  setup: SimulationConfig,
  baseline: Settings,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  const all: SimulationConfig | null = yield { ...setup, settings: baseline }
  if (all !== null) return
  let best = setup
  for (const key of Object.keys(baseline) as (keyof Settings)[]) {
    if (best.settings[key] === baseline[key]) continue
    const accepted: SimulationConfig | null = yield {
      ...best,
      settings: { ...best.settings, [key]: baseline[key] },
    }
    if (accepted !== null) best = accepted
  }
}

/** A shrinking pass that removes a server and its interventions, and renumbers the remaining servers. */
export function* shrinkClusterSize(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  for (let removed = best.servers; removed >= 1 && best.servers > 1; removed--) {
    const script = best.script.flatMap((item) => withoutServer(item, removed))
    const accepted: SimulationConfig | null = yield { ...best, servers: best.servers - 1, script }
    if (accepted !== null) best = accepted
  }
}

function withoutServer(item: ScriptItem, removed: number): ScriptItem[] {
  const act = renumberIntervention(item.act, removed)
  return act === null ? [] : [{ ...item, act }]
}

/** Renumbers the servers in an intervention. Returns `null` if it depends on the removed server. */
function renumberIntervention(act: Intervention, removed: number): Intervention | null {
  const isRemoved = (server: number) => server === removed
  const remaining = (servers: readonly ServerId[]) =>
    servers.filter((id) => !isRemoved(id)).map((id) => renumber(id, removed))
  switch (act.kind) {
    case 'Partition':
      return { ...act, groups: act.groups.map(remaining).filter((group) => group.length > 0) }
    case 'ChangeMembers': {
      const changed = { ...act, add: remaining(act.add), remove: remaining(act.remove) }
      return changed.add.length + changed.remove.length === 0 ? null : changed
    }
    case 'Drop':
    case 'Delay':
    case 'Duplicate':
    case 'Deliver':
      if (isRemoved(act.message.from) || isRemoved(act.message.to)) return null
      return { ...act, message: renumberMessage(act.message, removed) }
    case 'Cut':
    case 'Mend':
    case 'SetLink':
      if (isRemoved(act.from) || isRemoved(act.to)) return null
      return { ...act, from: renumber(act.from, removed), to: renumber(act.to, removed) }
    case 'Transfer':
      if (isRemoved(act.server) || isRemoved(act.to)) return null
      return { ...act, server: renumber(act.server, removed), to: renumber(act.to, removed) }
    case 'Command':
      if (act.server === null) return act
      return isRemoved(act.server) ? null : { ...act, server: renumber(act.server, removed) }
    case 'Retry':
      if (isRemoved(act.server) || isRemoved(act.peer)) return null
      return { ...act, server: renumber(act.server, removed), peer: renumber(act.peer, removed) }
    case 'Heal':
    case 'Change':
    case 'ClientTimeOut':
      return act
    default:
      return isRemoved(act.server) ? null : { ...act, server: renumber(act.server, removed) }
  }
}

function renumber<Id extends number>(id: Id, removed: number): Id {
  return (isServer(serverId(id)) && id > removed ? id - 1 : id) as Id
}

const renumberMessage = (name: MessageId, removed: number): MessageId => ({
  ...name,
  from: renumber(name.from, removed),
  to: renumber(name.to, removed),
})
