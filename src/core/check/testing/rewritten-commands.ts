// Raft tells entries apart by index and term alone, so no server notices an edit that changes only a command. Captions
// must not take such entries for copies. `runRandomEdits` rarely makes this edit, because it also draws the terms.

import * as fc from 'fast-check'
import { entriesBetween, firstIndex, type LogEntry, lastIndex } from '../../raft/model/log.ts'
import type { EditedEntry } from '../../simulation/model/edit.ts'
import { isEditKind } from '../../simulation/model/intervention-schemas.ts'
import type { Edit, ScriptItem, SimulationConfig } from '../../simulation/model/script.ts'
import { World } from '../../simulation/world.ts'
import { editFuzzPlans } from './fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from './fuzz-run.ts'

/** Returns a random run whose only edits give an entry in a log or in a message another command, and its length. */
export async function planRewrittenCommands(
  seed: number,
): Promise<{ setup: SimulationConfig; eventCount: number }> {
  const [plan] = (await fc.sample(editFuzzPlans, { seed, numRuns: 1 })) as [FuzzPlan]
  const moves = plan.moves.map((move) =>
    isEditKind(move.kind) ? { ...move, kind: 'Command' as const } : move,
  )
  const { setup, world } = runFuzzPlan({ ...plan, moves }, { mayBreak: true })
  const script: ScriptItem[] = []
  for (const [i, item] of setup.script.entries()) {
    script.push(item)
    if ((seed + i) % 3 !== 0) continue
    const sofar = new World({ ...setup, script })
    while (sofar.interventionCount < script.length && sofar.eventCount < world.eventCount && sofar.advance());
    const act = rewriteCommand(sofar, seed + 7 * i)
    if (act !== undefined) script.push({ ...item, act })
  }
  return { setup: { ...setup, script }, eventCount: world.eventCount }
}

function rewriteCommand({ hosts, network }: World, choice: number): Edit | undefined {
  const rewriteFirst = (entries: readonly LogEntry[]): EditedEntry[] =>
    entries.map(({ term }, i) =>
      i > 0 ? { term } : { term, command: { kind: 'Put', key: 'x', value: `${choice}` } },
    )
  const inLogs = hosts.flatMap(({ server: { id, log } }) =>
    entriesBetween(log, firstIndex(log), lastIndex(log))
      .slice(-3)
      .map(
        ({ index }, i, tail): Edit => ({
          kind: 'SetLog',
          server: id,
          from: index,
          entries: rewriteFirst(tail.slice(i)),
        }),
      ),
  )
  const inMessages = network.inFlight
    .all()
    .flatMap(({ id, message }): Edit[] =>
      message.kind === 'AppendEntries' && message.entries.length > 0
        ? [{ kind: 'SetMessageEntries', message: id, entries: rewriteFirst(message.entries) }]
        : [],
    )
  const edits = [...inLogs, ...inMessages]
  return edits[choice % edits.length]
}
