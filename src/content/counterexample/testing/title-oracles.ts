import { dequal } from 'dequal'
import { expect } from 'vitest'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { getStoredLog } from '#core/simulation/cluster/host.ts'
import { hasRunAllEventsBefore, toRunPosition } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'

/** Whether a counterexample's title, without the bug's name before it, is true at its last step. */
export function isTitleTrue(scenario: Scenario): boolean {
  const title = scenario.name.replace(/^.*: /, '')
  if (PROPERTY_TITLES.includes(title)) return true
  const oracle = ORACLES[title] ?? expect.fail(`“${title}” has no oracle`)
  const lastStep = toRunPosition(scenario.steps.at(-1) ?? expect.unreachable())
  const world = new World(scenario)
  const history = [observe(world)]
  while (!hasRunAllEventsBefore(world, lastStep) && world.advance()) history.push(observe(world))
  const cluster = observe(world)
  const past = history.flat()
  return cluster.some((now, i) => oracle({ now, before: history.at(-2)?.[i] ?? now, cluster, past }))
}

/** These only name their property, whose checker is tested against a reference of its own. */
const PROPERTY_TITLES = ['An impossible reply', 'State does not match the log']

/** Copies what the oracles need to know of each server. They use nothing of the safety checker. */
const observe = ({ hosts }: World) =>
  hosts.map((host) => {
    const { id, role, currentTerm, votedFor, commitIndex, lastApplied, log, store } = host.server
    const { lastCompactedIndex: compacted, length } = log
    const stored = getStoredLog(host)
    return {
      ...{ id, role, currentTerm, votedFor, commitIndex, lastApplied, compacted, length },
      entries: log.buffer.slice(0, length - compacted),
      terms: [log.lastCompactedTerm, ...log.buffer.slice(0, length - compacted).map(({ term }) => term)],
      disk: {
        compacted: stored.lastCompactedIndex,
        entries: stored.buffer.slice(0, stored.length - stored.lastCompactedIndex),
      },
      store: new Map(store),
    }
  })

type State = ReturnType<typeof observe>[number]

/** A server at the last step (`now`) and one event earlier, and all states of all servers up to that step. */
interface Evidence {
  readonly now: State
  readonly before: State
  readonly cluster: readonly State[]
  readonly past: readonly State[]
}

const has = ({ entries, compacted }: State['disk'], entry: LogEntry) =>
  entry.index <= compacted || entries.some((own) => dequal(own, entry))
const listUpTo = (states: readonly State[], limit: (state: State) => number) => [
  ...new Set(states.flatMap((state) => state.entries.filter(({ index }) => index <= limit(state)))),
]
const listCommitted = (states: readonly State[]) => listUpTo(states, ({ commitIndex }) => commitIndex)
const listApplied = (states: readonly State[]) => listUpTo(states, ({ lastApplied }) => lastApplied)
const listVotes = ({ now, past }: Evidence) =>
  new Set(
    past.flatMap(({ id, currentTerm, votedFor }) =>
      id === now.id && currentTerm === now.currentTerm ? (votedFor ?? []) : [],
    ),
  )
const breaksLogMatching = (one: State, other: State) =>
  one.entries.some(
    ({ index, term }) =>
      other.entries.some((entry) => entry.index === index && entry.term === term) &&
      one.entries.some((entry) => entry.index <= index && !has(other, entry)),
  )

/** Each title must hold for at least one server. */
const ORACLES: Readonly<Record<string, (evidence: Evidence) => boolean>> = {
  'Two leaders in one term': ({ now, past }) =>
    now.role === 'leader' &&
    past.some(
      ({ id, role, currentTerm }) => id !== now.id && role === 'leader' && currentTerm === now.currentTerm,
    ),
  'A leader loses its own entry': ({ now, before }) =>
    now.role === 'leader' && before.entries.some((entry) => !has(now, entry)),
  'Logs do not match': ({ now, cluster }) => cluster.some((other) => breaksLogMatching(now, other)),
  'A log contradicts an earlier one': ({ now, past }) => past.some((other) => breaksLogMatching(now, other)),
  'A leader lacks a committed entry': ({ now, past }) =>
    now.role === 'leader' &&
    listCommitted(past.filter(({ currentTerm }) => currentTerm < now.currentTerm)).some(
      (it) => !has(now, it),
    ),
  'Different entries at one index': ({ now, past }) =>
    [...listCommitted(past), ...listApplied(past)].some(
      (entry) => entry.index <= now.length && !has(now, entry),
    ),
  'A term decreases': ({ now, before }) => now.currentTerm < before.currentTerm,
  'Two votes in one term': (evidence) => listVotes(evidence).size > 1,
  'A vote is forgotten': (evidence) => evidence.now.votedFor === null && listVotes(evidence).size > 0,
  'A commit index decreases': ({ now, before }) => now.commitIndex < before.commitIndex,
  'A state machine moves back': ({ now, before }) => now.lastApplied < before.lastApplied,
  'Applied before committed': ({ now }) => now.lastApplied > now.commitIndex,
  'A commit index is past the log': ({ now }) => now.commitIndex > now.length,
  'Terms in a log decrease': ({ now: { terms } }) => terms.some((term, i) => term < (terms[i - 1] ?? 0)),
  'An entry from a future term': ({ now }) => now.terms.some((term) => term > now.currentTerm),
  'A committed entry on too few disks': ({ cluster, past }) =>
    listCommitted(past).some(
      (entry) => 2 * cluster.filter(({ disk }) => has(disk, entry)).length <= cluster.length,
    ),
  'A command applied twice': ({ now, past }) =>
    listApplied([now]).some(
      ({ index, request }) =>
        request !== null &&
        listApplied(past).some(
          (it) =>
            it.index < index && it.request?.client === request.client && it.request.serial === request.serial,
        ),
    ),
}
