import { unreachable } from '../../core/base/assert.ts'
import { type ServerId, serverId } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Tool } from '../../engine/client/run/state.ts'
import { act } from '../actions/edit.ts'
import { crashOrRestart, timeOut } from '../actions/servers.ts'
import { openPanel, page, say } from '../ui-state/page.ts'
import { inspect, select, selectedServer } from './selection.ts'

/** Takes up a tool, or puts it away if it is in hand. Crash and time out act at once if a server is selected. */
export function takeTool(run: Run, tool: Tool): void {
  const { frame, tool: current } = run.state.getState()
  const selected = selectedServer(run)
  if (selected !== null && tool === 'crash') return crashOrRestart(run, selected)
  if (selected !== null && tool === 'timeout') return timeOut(run, selected)
  if (tool === current) return putToolAway(run)
  const groups = tool === 'partition' && frame !== null ? frame.servers.map(() => 0) : []
  run.state.setState({ tool, groups })
}

/** Shows the input for a client command. Unlike `takeTool`, a second call leaves it open. */
export function openCommandBox(run: Run): void {
  run.state.setState({ tool: 'command' })
}

export function putToolAway(run: Run): void {
  run.state.setState({ tool: 'select', groups: [] })
}

/** A click on a server, with whatever tool is in hand. */
export function pickServer(run: Run, id: number): void {
  const { tool, selection, groups } = run.state.getState()
  switch (tool) {
    case 'crash':
      return crashOrRestart(run, id)
    case 'timeout':
      return timeOut(run, id)
    case 'partition':
      return run.state.setState(({ frame }) => ({ groups: turned(groups, id, frame?.servers.length ?? 0) }))
    case 'point':
      return inspect(run, { kind: 'server', server: serverId(id) })
    case 'select':
    case 'command':
    case 'members': {
      const again = selection?.kind === 'server' && selection.server === id
      if (!again) return inspect(run, { kind: 'server', server: serverId(id) })
      select(run, null)
      if (page.getState().panel === 'server') openPanel('happened')
      return
    }
    default:
      return unreachable(tool)
  }
}

/** Puts a server into the next group. Servers that have been added since are in the first. */
function turned(groups: readonly number[], id: number, servers: number): number[] {
  const all = Array.from({ length: servers }, (_, i) => groups[i] ?? 0)
  return all.map((group, i) => (i === id - 1 ? (group + 1) % 3 : group))
}

/** The partition that the chosen groups make; `null` while all are in one. */
export function chosenGroups(groups: readonly number[]): readonly (readonly ServerId[])[] | null {
  const sides = [0, 1, 2].map((n) => groups.flatMap((group, i) => (group === n ? [serverId(i + 1)] : [])))
  const filled = sides.filter((side) => side.length > 0)
  return filled.length > 1 ? filled : null
}

export function applyPartition(run: Run): void {
  const groups = chosenGroups(run.state.getState().groups)
  if (groups === null) return say('First click the servers on one side.')
  act(run, { kind: 'Partition', groups })
  putToolAway(run)
}
