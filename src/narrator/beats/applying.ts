// Not every committed entry changes a state machine. A no-op or a configuration holds no command, and a session skips
// a command that is repeated or comes too late (Thesis §6.3).

import { groups, range } from 'd3-array'
import { APPLYING_MESSAGES } from '#content/narration/facts/beat-claims.ts'
import { type Claim, createClaimFactory } from '#content/narration/facts/claim.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand, isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { listSkips } from '#engine/client/playback/skipped-commands.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { MAX_NAMED_COMMANDS, nameEntries } from './name-entries.ts'

const say = createClaimFactory(APPLYING_MESSAGES)

const SKIP_CLAIMS = { Repeated: 'skipRepeated', Closed: 'skipClosed', SessionExpired: 'skipExpired' } as const

type Commit = FactOfKind<'Committed' | 'CommitLearned'>

/** Says that servers apply the entries that they know to be committed now, or some of them. */
export const describeApplying = (
  commit: Commit,
  servers: readonly ServerId[],
  moment: PlaybackMoment,
): Claim[] => describePartialApplying(commit, servers, moment) ?? [sayApplied(commit, servers, moment.frame)]

/** Says that servers apply a commit's entries. `length` is the number of commands that the caption has named. */
export function sayApplied(
  commit: Commit,
  servers: readonly ServerId[],
  frame: Frame,
  length?: number,
): Claim {
  const entries = nameEntries(commit, frame)
  return say('serversApply', { ...entries, length: length ?? entries.length, servers, count: servers.length })
}

/**
 * Says what the state machines of `servers` do with newly committed entries, which may be nothing worth a sentence.
 * Returns `null` in the usual case, in which every entry is a command that they apply.
 */
export function describePartialApplying(
  commit: Commit,
  servers: readonly ServerId[],
  moment: PlaybackMoment,
): Claim[] | null {
  const length = commit.last - commit.first + 1
  const entries = listKnownEntries(commit, moment)
  const skips = listSkipsIn(commit, moment)
  const commands = entries.flatMap(({ index, command }) =>
    isKeyValueCommand(command) && !skips.some((skip) => skip.index === index) ? command : [],
  )
  if (commands.length === length) return null
  const skipping = describeSkipping(commit, servers, moment)
  if (commands.length === 0) return skipping
  const values = { servers, count: servers.length }
  const areNamed = entries.length === length && commands.length <= MAX_NAMED_COMMANDS
  if (areNamed) return [say('applyNamedCommands', { ...values, commands }), ...skipping]
  return skips.length > 0 ? skipping : [say('applyAllCommands', values)]
}

/** Says how many of the newly committed commands `servers` skip, and why. Empty if they skip none. */
export function describeSkipping(
  commit: Commit,
  servers: readonly ServerId[],
  moment: PlaybackMoment,
): Claim[] {
  const claims = groups(listSkipsIn(commit, moment), ({ why }) => why).map(([why, { length }]) =>
    say(SKIP_CLAIMS[why], { servers, count: servers.length, length }),
  )
  const skipsOnlyEntry = claims.length > 0 && commit.first === commit.last
  return skipsOnlyEntry ? [...claims, ...describeKeptValue(commit, moment)] : claims
}

/** Gives the value that a skipped write would have replaced, unless the server has applied more since. */
function describeKeptValue(commit: Commit, moment: PlaybackMoment): Claim[] {
  const command = listKnownEntries(commit, moment)[0]?.command
  const server = moment.frame.servers[commit.server - 1]
  if (command === undefined || !isKeyValueWrite(command) || server?.lastApplied !== commit.last) return []
  const value = new Map(server.store).get(command.key)
  return value ? [say('valueStays', { server: server.id, key: command.key, value })] : []
}

function listSkipsIn({ first, last }: Commit, moment: PlaybackMoment): FactOfKind<'CommandSkipped'>[] {
  const byIndex = new Map(listSkips(moment).map((skip) => [skip.index, skip]))
  return [...byIndex.values()].filter(({ index }) => index >= first && index <= last)
}

/** Lists a commit's entries as far as the frame has them, including those that the server has compacted since. */
function listKnownEntries({ server, first, last }: Commit, { frame, facts }: PlaybackMoment): LogEntry[] {
  const { entries = [], snapshot } = frame.servers[server - 1] ?? {}
  const compacted =
    (snapshot?.lastIncludedIndex ?? 0) < first
      ? []
      : facts.flatMap(({ fact }) =>
          fact.kind === 'SnapshotTaken' && fact.server === server && fact.last >= first
            ? (fact.removed ?? [])
            : [],
        )
  const known = [...entries, ...compacted]
  return range(first, last + 1).flatMap((index) => known.find((entry) => entry.index === index) ?? [])
}
