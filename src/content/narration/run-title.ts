import { msg } from '#core/i18n/translate.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import type { Fact, FactKind } from '#core/simulation/model/facts.ts'

/**
 * The titles that say what has been done to a cluster, or else what it has done. The first that fits wins. Links hold
 * them in English, so rewording one leaves the earlier links untranslated.
 */
const TITLES: readonly (readonly [title: string, fits: (facts: readonly Fact[]) => boolean])[] = [
  [msg('A partition and a crash'), (facts) => facts.some(isPartition) && has(facts, 'ServerCrashed')],
  [msg('Writes on both sides of a partition'), (facts) => countWritersInPartition(facts) > 1],
  [msg('Cutting off a server'), (facts) => has(facts, 'Isolated') && !has(facts, 'Partitioned')],
  [msg('A write during a partition'), (facts) => countWritersInPartition(facts) > 0],
  [msg('A partition that heals'), (facts) => has(listFrom(facts, isPartition), 'Healed')],
  [msg('A partitioned network'), (facts) => facts.some(isPartition)],
  [msg('Losing the majority'), losesMajority],
  [msg('Losing the leader during a write'), crashesDuringWrite],
  [msg('A leader’s crash and return'), crashesAndRestarts],
  [msg('A split vote after a crash'), endsInSplitVote],
  [msg('Losing the leader'), (facts) => facts.some(isLeaderCrash)],
  [msg('Catching up from a snapshot'), (facts) => has(facts, 'SnapshotInstalled')],
  [msg('A paused server'), (facts) => has(facts, 'ServerPaused')],
  [msg('Cutting a link'), (facts) => has(facts, 'LinkCut')],
  [msg('Waiting for a stalled disk'), (facts) => has(facts, 'DiskStalled')],
  [
    msg('Changing the membership'),
    (facts) => has(facts, 'ServerAdded', 'ConfigurationAppended', 'CatchUpStarted'),
  ],
  [msg('A handover between leaders'), (facts) => has(facts, 'TransferStarted')],
  [msg('A server’s crash and return'), (facts) => has(facts, 'ServerRestarted')],
  [msg('Losing a server'), (facts) => has(facts, 'ServerCrashed')],
  [msg('Delaying a message'), (facts) => has(facts, 'MessageDelayed')],
  [msg('Losing a message'), (facts) => facts.some(isDrop)],
  [msg('A contested election'), (facts) => has(facts, 'VoteRefused', 'VoteSplit')],
  [msg('From request to commit'), (facts) => has(facts, 'Committed') && has(facts, 'CommandAppended')],
  [msg('A command is on its way'), (facts) => has(facts, 'ClientSent')],
  [msg('The servers hold an election'), (facts) => has(facts, 'BecameCandidate')],
]

/**
 * Returns a title for a run, in English, as a scenario stores its name. Returns `undefined` if nothing has happened.
 * @param facts What has happened, in order. Pass only what has been shown, so that the title gives nothing away.
 */
export const suggestTitle = (facts: readonly Fact[]): string | undefined =>
  TITLES.find(([, fits]) => fits(facts))?.[0]

/** Whether a scenario's name came from `suggestTitle`, and so may be replaced by a later suggestion. */
export const isSuggestedTitle = (name: string): boolean => TITLES.some(([title]) => title === name)

const has = (facts: readonly Fact[], ...kinds: FactKind[]): boolean =>
  facts.some(({ kind }) => kinds.includes(kind))

const isPartition = ({ kind }: Fact): boolean => kind === 'Partitioned' || kind === 'Isolated'
const isDrop = (fact: Fact): boolean => fact.kind === 'MessageLost' && fact.why === 'Dropped'
const isLeaderCrash = (fact: Fact): boolean => fact.kind === 'ServerCrashed' && fact.wasLeader === true

/** Lists the first fact that matches, and all after it. */
const listFrom = (facts: readonly Fact[], matches: (fact: Fact) => boolean): readonly Fact[] =>
  facts.some(matches) ? facts.slice(facts.findIndex(matches)) : []

/** Counts the leaders that append a command during the first partition. */
function countWritersInPartition(facts: readonly Fact[]): number {
  const writers = new Set<number>()
  for (const fact of listFrom(facts, isPartition)) {
    if (fact.kind === 'Healed') break
    if (fact.kind === 'CommandAppended') writers.add(fact.server)
  }
  return writers.size
}

/** Looks only at a cluster whose members stay the same, because the facts do not say who counts after a change. */
function losesMajority(facts: readonly Fact[]): boolean {
  if (has(facts, 'ServerAdded', 'ConfigurationAppended')) return false
  const down = new Set<number>()
  let memberCount = Infinity
  return facts.some((fact) => {
    if (fact.kind === 'BecameLeader') memberCount = fact.servers
    if (fact.kind === 'ServerCrashed') down.add(fact.server)
    if (fact.kind === 'ServerRestarted') down.delete(fact.server)
    return 2 * down.size >= memberCount
  })
}

function crashesDuringWrite(facts: readonly Fact[]): boolean {
  let pendingCount = 0
  for (const fact of facts) {
    if (fact.kind === 'ClientSent' && fact.attempt === 1 && isKeyValueWrite(fact.command)) pendingCount++
    if (fact.kind === 'ClientAnswered' && isKeyValueWrite(fact.command)) pendingCount--
    if (isLeaderCrash(fact)) return pendingCount > 0
  }
  return false
}

function endsInSplitVote(facts: readonly Fact[]): boolean {
  const sinceCrash = listFrom(facts, isLeaderCrash)
  return has(sinceCrash, 'VoteSplit') && !has(sinceCrash, 'CommandAppended', 'ServerRestarted')
}

function crashesAndRestarts(facts: readonly Fact[]): boolean {
  const [crash, ...later] = listFrom(facts, isLeaderCrash)
  return later.some(
    (fact) =>
      fact.kind === 'ServerRestarted' && crash?.kind === 'ServerCrashed' && fact.server === crash.server,
  )
}
