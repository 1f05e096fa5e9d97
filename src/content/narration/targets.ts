import { isServer, type LogIndex, logIndex, type ServerId } from '../../core/base/ids.ts'
import type { HighlightTarget } from '../../core/scenario/stops.ts'
import type { Fact } from '../../core/simulation/facts.ts'

/** Fact fields that may hold a server ID. */
const SERVER_FIELDS = ['server', 'candidate', 'voter', 'leader', 'follower', 'from', 'to'] as const

/** For a longer range of entries, only this many at the end are highlighted. */
const MAX_HIGHLIGHTED_ENTRIES = 12

/** Returns the servers and log entries that a fact refers to, so the UI can highlight them. */
export function findHighlightTargets(fact: Fact): readonly HighlightTarget[] {
  const fields: Readonly<Record<string, unknown>> = { ...fact }
  const servers = new Set(
    SERVER_FIELDS.map((field) => fields[field]).filter(
      (id): id is ServerId => typeof id === 'number' && isServer(id as ServerId),
    ),
  )
  const on = 'storedOn' in fact ? fact.storedOn : [...servers].slice(0, 1)
  const entries = entriesIn(fields).flatMap((index) =>
    on.map((server): HighlightTarget => ({ kind: 'entry', server, index })),
  )
  return [...[...servers].map((server): HighlightTarget => ({ kind: 'server', server })), ...entries]
}

function entriesIn({ first, last, index }: Readonly<Record<string, unknown>>): readonly LogIndex[] {
  if (typeof index === 'number' && index > 0) return [logIndex(index)]
  if (typeof first !== 'number' || typeof last !== 'number' || last < first) return []
  const from = Math.max(first, last - MAX_HIGHLIGHTED_ENTRIES + 1)
  return Array.from({ length: last - from + 1 }, (_, i) => logIndex(from + i))
}
