// The faults and repairs in a part of a run, the mistakes of a bug, and what was violated.

import { groups } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { combineFaults } from './faults.ts'
import { AT_END, type Line, line, type PartView } from './line.ts'
import { listFacts, within } from './parts.ts'

/** A part with more faults and repairs than `all` tells only the `last` few, and counts the others. */
const MAX_FAULTS = { all: 5, last: 3 } as const

/**
 * How much a dropped message matters, by its kind. The logs already show a lost AppendEntries, but nothing else shows
 * why a client retries.
 */
const DROP_WEIGHTS: Partial<Record<MessageKind, Line['weight']>> = {
  AppendEntries: 'minor',
  ClientReply: 'needed',
}

/** Lists what could be said of a part's faults. */
export function describeFaults(view: PartView): Line[] {
  const { account, part, facts } = view
  const combined: (typeof account.faults)[number][] = []
  for (const fault of within(account.faults, part)) {
    const last = combined.at(-1)
    const claim = last?.at === fault.at ? combineFaults(last.claim, fault.claim) : null
    if (claim === null) combined.push(fault)
    else combined[combined.length - 1] = { ...fault, claim }
  }
  const told = combined.length > MAX_FAULTS.all ? combined.slice(-MAX_FAULTS.last) : combined
  const omittedCount = combined.length - told.length
  const mistakes = groups(listFacts(facts, 'BugTriggered'), ({ bug }) => bug).flatMap(([, all]) =>
    all.slice(-1),
  )
  const violations = groups(
    account.violations.filter(({ after }) => after.eventCount === part.to.eventCount),
    ({ kind }) => kind,
  ).flatMap(([, all]) => all.slice(0, 1))
  const halt = facts.find(({ fact }) => fact === account.world.halted?.fact)
  return [
    ...told.map(({ event, claim }) => line('needed', event, claim)),
    ...describeMessageFaults(view),
    ...mistakes.map(({ event, server, bug }) => line('needed', event, { id: 'makesMistake', server, bug })),
    ...violations.map(({ after: _, ...violation }) =>
      line('needed', part.to.eventCount, { id: 'violates', violation }),
    ),
    ...(halt ? [line('needed', part.to.eventCount, { id: 'reports', fact: halt.fact })] : []),
    ...(omittedCount > 0 ? [line('needed', AT_END, { id: 'omitsFaults', count: omittedCount })] : []),
  ]
}

/** Tells the last kind of message that the user dropped, and the last delay or duplicate. */
function describeMessageFaults({ account, part, facts }: PartView): Line[] {
  // Leave out the dropped AppendEntries of a leader that crashes in this part, because the part says how far its
  // entries got.
  const crashes = within(account.faults, part).flatMap(({ claim }) =>
    claim.id === 'crash' ? claim.servers : [],
  )
  const lost = listFacts(facts, 'MessageLost').filter(
    ({ from, message }) => message !== 'AppendEntries' || !crashes.includes(from as ServerId),
  )
  const drops = groups(lost, ({ from, message }) => `${from} ${message}`)
  const others = facts.filter(
    ({ fact }) => fact.kind === 'MessageDelayed' || fact.kind === 'MessageDuplicated',
  )
  const lines = drops.slice(-1).map(([, all]) => {
    const { event, from, message } = all[0] as (typeof all)[number]
    const to = [...new Set(all.map((drop) => drop.to))].sort((a, b) => a - b)
    return line(DROP_WEIGHTS[message] ?? 'major', event, {
      id: 'drop',
      message,
      from,
      to,
      count: all.length,
    })
  })
  return [
    ...lines,
    ...others.slice(-1).map(({ event, fact }) => line('minor', event, { id: 'reports', fact })),
  ]
}
