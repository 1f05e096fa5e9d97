import { dequal } from 'dequal'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import {
  hasHadUnsafeSetting,
  hasUnsafeEdit,
  INTERVENTION_TRAITS,
} from '#core/simulation/interventions/intervention-traits.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import type { NamedCommand } from '../sentences.ts'
import { getAct, hasEffect } from './fault-oracles.ts'
import { hasEntry, isSameEntry, type RunHistory, reachesMajority } from './history.ts'
import { isTrueOfAll, type Oracles, type Part } from './part.ts'
import type { Replay, ServerState } from './replay.ts'

type Operation = Replay['operations'][number]

/** The oracles for sentences about the state at a part's end. */
export const STATE_ORACLES = {
  stillActsAsLeader({ server, term, isCutOff }, part) {
    const leader = findRunningLeader(server, part)
    return (
      leader?.term === term &&
      part.soFar(part.run.changes).some(({ after }) => after.role === 'leader' && after.term > term) &&
      !(isCutOff && reachesMajority(part.end, leader))
    )
  },
  lacksMajority({ server }, part) {
    const leader = findRunningLeader(server, part)
    return leader !== undefined && !reachesMajority(part.end, leader)
  },
  noMajority: (_, { end }) =>
    !end.servers.some((server) => server.state === 'up' && reachesMajority(end, server)),
  awaitsOwnEntry({ server, term, entries }, part) {
    const leader = findRunningLeader(server, part)
    return (
      leader?.term === term &&
      isTrueOfAll(
        entries,
        (entry) =>
          hasEntry(leader.log, entry) &&
          entry.term < term &&
          entry.index > leader.commitIndex &&
          part.isCommitted(entry),
      )
    )
  },
  noLogChanges: (_, part) => part.within([...part.run.gains, ...part.run.removals]).length === 0,
  startsWithLogs: (_, { run, end }) =>
    end.servers.every(({ log }, i) => dequal(log, run.steps[0]?.servers[i]?.log ?? [])),
} satisfies Partial<Oracles>

/** The oracles for sentences about the whole summary. */
export const OUTCOME_ORACLES = {
  hasSettings({ settings }, { run }) {
    const initial = getInitialSettings(run)
    return isTrueOfAll(
      Object.keys(settings) as (keyof Settings)[],
      (key) => settings[key] === initial[key] && initial[key] !== BASIC_CLUSTER_SETTINGS[key],
    )
  },
  wasViolated({ violation, count }, { run }) {
    const all = run.steps.flatMap(({ violations }) =>
      violations.filter(({ kind }) => kind === violation.kind),
    )
    return all.length === count && dequal(all[0], violation)
  },
  areSafe: checkCommands(
    (operation, part) =>
      isAcknowledged(operation) &&
      isCovered(part.run) &&
      listEntries(operation, part).some((entry) => part.isCommitted(entry)),
  ),
  areAcknowledged: checkCommands((operation, { run }) => isAcknowledged(operation) && !isCovered(run)),
  areBroken: ({ commands, isNowhere }, part) =>
    checkCommands((operation) => {
      const leaders = part.end.servers.filter(({ id }) => findRunningLeader(id, part) !== undefined)
      const servers = isNowhere ? part.end.servers : leaders.toSorted((a, b) => b.term - a.term).slice(0, 1)
      return (
        isAcknowledged(operation) &&
        isTrueOfAll(servers, ({ log }) => !log.some((entry) => isEntryOf(operation, entry)))
      )
    })({ commands }, part),
  areCommittedUnanswered: checkCommands(
    (operation, part) =>
      isUnansweredWrite(operation) && listEntries(operation, part).some((entry) => part.isCommitted(entry)),
  ),
  areDoomed: checkCommands(
    (operation, part) =>
      isUnansweredWrite(operation) &&
      isCovered(part.run) &&
      isTrueOfAll(listEntries(operation, part), (entry) => isRuledOut(entry, part.run)),
  ),
  areOpen: checkCommands(
    (operation, part) =>
      isUnansweredWrite(operation) && !listEntries(operation, part).some((entry) => part.isCommitted(entry)),
  ),
  areUnanswered: checkCommands(({ command, result }) => !isKeyValueWrite(command) && result === null),
  noWrites: (_, { run }) => !run.operations.some(({ command }) => isKeyValueWrite(command)),
} satisfies Partial<Oracles>

export const getInitialSettings = ({ world }: RunHistory): Settings => new World(world.setup).settings

export const isAcknowledged = ({ command, result }: Operation): boolean =>
  isKeyValueWrite(command) && result?.kind === 'Done'

export const isUnansweredWrite = ({ command, result }: Operation): boolean =>
  isKeyValueWrite(command) && result === null

const findOperation = ({ client, serial }: NamedCommand, run: RunHistory): Operation | undefined =>
  run.operations.find((operation) => operation.client === client && operation.serial === serial)

function checkCommands(test: (operation: Operation, part: Part) => boolean) {
  return ({ commands }: { readonly commands: readonly NamedCommand[] }, part: Part): boolean =>
    isTrueOfAll(commands, (named) => {
      const operation = findOperation(named, part.run)
      return operation !== undefined && dequal(operation.command, named.command) && test(operation, part)
    })
}

const findRunningLeader = (server: number, { end }: Part): ServerState | undefined =>
  end.servers.find(({ id, state, role }) => id === server && state === 'up' && role === 'leader')

const isCovered = ({ world, steps }: RunHistory): boolean =>
  !hasHadUnsafeSetting(world) &&
  !hasUnsafeEdit(world) &&
  !steps.some((step) => {
    const act = getAct(step)
    return act !== null && INTERVENTION_TRAITS[act.kind].assumptions === 'broken' && hasEffect(step)
  })

const isEntryOf = ({ client, serial }: Operation, { request }: LogEntry): boolean =>
  request?.client === client && request.serial === serial

const listEntries = (operation: Operation, { run }: Part): LogEntry[] =>
  run.gains.map(({ entry }) => entry).filter((entry) => isEntryOf(operation, entry))

/** Another entry is committed at its index, or one of a later term before it. Terms never fall along a log. */
const isRuledOut = (entry: LogEntry, { commits }: RunHistory): boolean =>
  commits.some(({ entry: committed }) =>
    committed.index === entry.index
      ? !isSameEntry(entry, committed)
      : committed.index < entry.index && committed.term > entry.term,
  )
