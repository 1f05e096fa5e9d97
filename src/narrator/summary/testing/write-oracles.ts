import { dequal } from 'dequal'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { type Configuration, createConfiguration, hasQuorum } from '#core/raft/model/configuration.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { type Change, type EntryChange, hasEntry, isByLeader } from './history.ts'
import {
  haveSameItems,
  isTrueOfAll,
  listServers,
  listSteps,
  listStepsOfEach,
  type Oracles,
  ofEntries,
  type Part,
  type Verdict,
} from './part.ts'
import type { Step } from './replay.ts'

/** The oracles for sentences about entries, snapshots and clients' results. */
export const WRITE_ORACLES = {
  reachesMinority: ({ server, servers, entries }, part) =>
    isTrueOfAll(entries, (entry) => {
      const [origin] = ofEntries(part.run.gains, [entry])
      const holders = part.listHolders(entry)
      return (
        origin?.after.id === server &&
        origin.after.role === 'leader' &&
        haveSameItems(holders, [server, ...servers]) &&
        listConfigurations(entry, part).some((voters) => !isMajorityOf(voters, holders))
      )
    }) && checkUncommitted(entries, part),
  reachesMajority: ({ entries, isHeld }, part) =>
    isTrueOfAll(
      entries,
      (entry) =>
        listConfigurations(entry, part).some((voters) => isMajorityOf(voters, part.listHolders(entry))) &&
        !part.isCommitted(entry) &&
        (!isHeld || listHolds(entry, part).length > 0),
    ) && [
      ...(isHeld ? listProgress(entries, part) : listStepsToMajority(entries, part)),
      ...listSteps(entries.flatMap((entry) => part.within(listHolds(entry, part)))),
    ],
  uncommitted: ({ entries }, part) => checkUncommitted(entries, part),
  committed: ({ entries }, part) => checkCommitted(entries, part),
  committedBy: ({ server, entries }, part) =>
    ofEntries(part.run.commits, entries).every(({ after }) => after.id === server) &&
    checkCommitted(entries, part),
  committedOn: ({ entries, servers }, part) =>
    entries.every((entry) => {
      // The sentence may leave out the leader that the entry came from.
      const [origin] = listServers(ofEntries(part.run.gains, [entry]))
      return haveSameItems(part.listHolders(entry), [...new Set([origin as ServerId, ...servers])])
    }) && checkCommitted(entries, part),
  committedWith({ entries, earlier }, part) {
    const commits = part.within(part.run.commits)
    const isCarried = (old: LogEntry) =>
      ofEntries(commits, entries).some(
        ({ step, entry }) => old.index < entry.index && ofEntries(commits, [old])[0]?.step === step,
      )
    return isTrueOfAll(earlier, isCarried) && checkCommitted(entries, part)
  },
  membersChange: ({ servers: voters, learners }, part) =>
    checkLastConfiguration(part, (actual) => dequal(actual, createConfiguration(voters, learners))),
  jointConsensus: ({ servers, next }, part) =>
    checkLastConfiguration(part, (actual) => dequal([actual.voters, actual.next], [servers, next])),
  erased: (values, part) => checkRemoval(values, part.within(part.run.removals).filter(isByLeader)),
  lost: (values, part) =>
    checkRemoval(
      values,
      part.within(part.run.removals).filter((removal) => !isByLeader(removal)),
    ),
  catchUp({ entries, servers }, part) {
    const gains = ofEntries(part.within(part.run.gains), entries).filter(({ after }) =>
      servers.includes(after.id),
    )
    const earlierCommits = part.run.commits.filter(({ step }) => step.eventCount <= part.start.eventCount)
    return (
      entries.every((entry) =>
        [gains, earlierCommits].every((list) => ofEntries(list, [entry]).length > 0),
      ) && listStepsOfEach(servers, gains)
    )
  },
  installSnapshot: ({ servers }, part) =>
    listStepsOfEach(servers, listNewSnapshots(part).filter(isInstallation)),
  takeSnapshot: ({ servers }, part) =>
    listStepsOfEach(
      servers,
      listNewSnapshots(part).filter((change) => !isInstallation(change)),
    ),
  committedAgain: ({ command, hasSession }, part) =>
    listSteps(
      part
        .within(part.run.commits)
        .filter(
          ({ entry }) => dequal(entry.command, command) && hasSession === (entry.request?.session !== null),
        )
        .filter((commit) => isRepeatedRequest(commit) && !(hasSession && isAppliedAgain(commit, part))),
    ),
  answers: ({ server, command, result, isStale }, part) =>
    part.steps.filter((step) =>
      part.run.operations.some(
        (operation) =>
          operation.cause === step.eventCount - 1 &&
          dequal([operation.command, operation.result], [command, result]) &&
          findSenderOfReply(step) === server &&
          (!isStale || isOutdated(operation, part)),
      ),
    ),
} satisfies Partial<Oracles>

const isMajorityOf = (configuration: Configuration, servers: readonly ServerId[]): boolean =>
  hasQuorum(configuration, (id) => servers.includes(id))

/** While the members change, a majority may be one of any configuration of a leader that has had the entry. */
const listConfigurations = (entry: LogEntry, part: Part): Configuration[] => [
  ...new Set(
    [
      ...ofEntries(part.run.gains, [entry])
        .slice(0, 1)
        .map(({ after }) => after),
      ...part.listLeaders(),
    ]
      .filter(({ log }) => hasEntry(log, entry))
      .map(({ configuration }) => configuration),
  ),
]

/** Lists the times so far at which a leader of a later term comes to know that a majority has the entry. */
const listHolds = (entry: LogEntry, part: Part): Change[] =>
  part
    .soFar(part.run.changes)
    .filter(
      ({ before, after }) =>
        after.majorityIndex >= entry.index &&
        (before.majorityIndex < after.majorityIndex || !hasEntry(before.log, entry)),
    )
    .filter(({ after }) => after.term > entry.term && hasEntry(after.log, entry))

const listProgress = (entries: readonly LogEntry[], part: Part): Step[] =>
  listSteps(ofEntries(part.within([...part.run.gains, ...part.run.commits]), entries))

/** Lists the steps that take entries to a majority, or all of their progress if they may have had one before the part. */
function listStepsToMajority(entries: readonly LogEntry[], part: Part): Step[] {
  const steps = entries.map((entry) => {
    const gains = ofEntries(part.soFar(part.run.gains), [entry])
    return listConfigurations(entry, part).flatMap(
      (voters) => gains.find((_, i) => isMajorityOf(voters, listServers(gains.slice(0, i + 1))))?.step ?? [],
    )
  })
  const isEarlier = ({ eventCount }: Step) => eventCount <= part.start.eventCount
  return steps.every((own) => own.some(isEarlier)) ? listProgress(entries, part) : steps.flat()
}

const checkUncommitted = (entries: readonly LogEntry[], part: Part): Verdict =>
  entries.every((entry) => !part.isCommitted(entry) && listProgress([entry], part).length > 0) &&
  listProgress(entries, part)

const checkCommitted = (entries: readonly LogEntry[], part: Part): Verdict =>
  ofEntries(part.within(part.run.commits), entries).length === entries.length && listProgress(entries, part)

function checkLastConfiguration(part: Part, isRight: (configuration: Configuration) => boolean): Verdict {
  const last = part.within(part.run.commits).findLast(({ entry }) => entry.command.kind === 'Configuration')
  return (
    last?.entry.command.kind === 'Configuration' && isRight(last.entry.command.configuration) && [last.step]
  )
}

const checkRemoval = (
  { entries, servers }: { readonly entries: readonly LogEntry[]; readonly servers: readonly ServerId[] },
  removals: readonly EntryChange[],
): Verdict =>
  entries.every((entry) => {
    const losers = listServers(ofEntries(removals, [entry]))
    return servers.length === 0 ? losers.length > 0 : haveSameItems(losers, servers)
  }) && listSteps(ofEntries(removals, entries))

const listNewSnapshots = (part: Part): Change[] =>
  part
    .within(part.run.changes)
    .filter(({ before, after }) => after.snapshot !== before.snapshot && after.snapshot !== null)

const isInstallation = ({ step }: Change): boolean => step.received?.message.kind === 'InstallSnapshot'

/** The user's own retry has a new serial number, but is a repeat all the same, and no session knows it. */
const isRepeatedRequest = ({ entry: { index, command, request }, after }: EntryChange): boolean =>
  after.log
    .slice(0, index - 1)
    .some(
      (earlier) =>
        dequal(earlier.command, command) &&
        earlier.request?.client === request?.client &&
        (earlier.request?.serial === request?.serial || request?.session === null),
    )

const isAppliedAgain = ({ entry }: EntryChange, { run }: Part): boolean =>
  run.steps.some(({ violations }) =>
    violations.some((violation) => violation.kind === 'ExactlyOnce' && violation.index === entry.index),
  )

/** A reply arrives by itself, or because the user delivers it. */
function findSenderOfReply({ trigger }: Step): number | null {
  if (trigger?.kind === 'Arrival') return trigger.flight.message.from
  return trigger?.kind === 'Act' && trigger.item.act.kind === 'Deliver' ? trigger.item.act.message.from : null
}

/** Whether, before a read was sent, a client had learned that its key has another value. */
function isOutdated({ command, result, issuedIn }: ClientOperation, { run }: Part): boolean {
  if (!isKeyValueCommand(command) || result === null || !('value' in result)) return false
  return run.operations.some((other) => {
    if (other.result === null || other.cause > issuedIn) return false
    if (!isKeyValueCommand(other.command) || other.command.key !== command.key) return false
    const written = 'value' in other.command ? other.command.value : null
    return ('value' in other.result ? other.result.value : written) !== result.value
  })
}
