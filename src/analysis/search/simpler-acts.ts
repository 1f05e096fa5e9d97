import type { ServerId } from '../../core/base/ids.ts'
import type { Intervention, SimulationConfig } from '../../core/simulation/script.ts'

/** A shrinking pass that replaces interventions with simpler ones, such as a long delay with a drop. */
export function* simplifyInterventions(
  setup: SimulationConfig,
): Generator<SimulationConfig, void, SimulationConfig | null> {
  let best = setup
  for (let i = 0; i < best.script.length; i++) {
    const item = best.script[i]
    for (const act of item === undefined ? [] : simplerThan(item.act)) {
      const script = best.script.map((other, at) =>
        at === i && item !== undefined ? { ...item, act } : other,
      )
      const accepted: SimulationConfig | null = yield { ...best, script }
      if (accepted === null) continue
      best = accepted
      break
    }
  }
}

function simplerThan(act: Intervention): Intervention[] {
  switch (act.kind) {
    case 'Partition': {
      const alone = act.groups.find((group) => group.length === 1)
      const server: ServerId | undefined = alone?.[0]
      return server === undefined ? [] : [{ kind: 'Isolate', server }]
    }
    case 'ChangeMembers': {
      const { kind, add, remove } = act
      if (add.length + remove.length < 2) return []
      const fewerAdded = add.map((one) => ({ kind, add: add.filter((id) => id !== one), remove }))
      const fewerRemoved = remove.map((one) => ({ kind, add, remove: remove.filter((id) => id !== one) }))
      return [...fewerAdded, ...fewerRemoved]
    }
    case 'Delay':
      return act.by % 50_000 === 0 ? [{ kind: 'Drop', message: act.message }] : []
    case 'Command':
      if (act.command.key === 'x') return []
      return [{ ...act, command: { ...act.command, key: 'x' } }]
    default:
      return []
  }
}
