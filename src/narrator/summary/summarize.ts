import { rollup, sort } from 'd3-array'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { hasRunAllEventsBefore, type RunPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { Account } from './account.ts'
import { chooseHeading, describeElections } from './describe-elections.ts'
import { describeFaults } from './describe-faults.ts'
import { describeWrites } from './describe-writes.ts'
import type { EntryLife } from './entry-lives.ts'
import { AT_END, chooseSentences, line, type PartView } from './line.ts'
import { describeOutcome } from './outcome.ts'
import { buildPanelLogs } from './panel-logs.ts'
import { divideRun, listWinners, within } from './parts.ts'
import type { SummaryClaim } from './sentences.ts'
import type { RunSummary, SummaryPanel } from './summary.ts'

/** How many events run between two reports of progress. They take a few milliseconds. */
const EVENTS_PER_STEP = 2000
/** The first replay's share of the time. The second needs no safety checks. */
const FIRST_PASS_SHARE = 0.7

/**
 * Summarizes a run up to a position, or up to its end if that comes first. It replays the run twice: once to learn where
 * the parts end, and once to stop there. Meanwhile, it yields its progress from 0 to 1.
 */
export function* summarizeRun(setup: SimulationConfig, end: RunPosition): Generator<number, RunSummary> {
  const account = new Account(new World(setup))
  const { world: firstPass } = account
  while (!hasRunAllEventsBefore(firstPass, end) && account.advance())
    if (firstPass.eventCount % EVENTS_PER_STEP === 0)
      yield FIRST_PASS_SHARE *
        (end.kind === 'time' ? firstPass.now / (end.at || 1) : firstPass.eventCount / end.eventCount)

  const winners = listWinners(account)
  const parts = divideRun(account, winners, account.position(end.kind === 'time' ? end.at : undefined))
  const name = createEntryNamer(account)
  const world = new World(setup)
  const settings = describeSettings(world.settings)
  const panels: SummaryPanel[] = []
  for (const part of parts) {
    const oldLeaders = world.hosts
      .filter(({ up, server }) => up && server.role === 'leader')
      .map(({ id, server }) => ({ server: id, term: server.currentTerm }))
    while (world.eventCount < part.to.eventCount && world.advance())
      if (world.eventCount % EVENTS_PER_STEP === 0)
        yield FIRST_PASS_SHARE + ((1 - FIRST_PASS_SHARE) * world.eventCount) / firstPass.eventCount
    const facts = within(account.facts, part)
    const cluster = summarizeCluster(world)
    const isLast = part === parts.at(-1)
    panels.push(buildPanel({ account, winners, part, facts, world, cluster, oldLeaders, isLast, name }))
  }
  return { setup: settings, panels, outcome: describeOutcome(account) }
}

function buildPanel(view: PartView): SummaryPanel {
  const { account, part } = view
  const title = chooseHeading(view)
  // Within one event, the fault comes before its effects.
  const lines = [
    ...describeFaults(view),
    ...describeElections(view, title.heading),
    ...describeWrites(view, title.term),
  ]
  if (part.count > 1) lines.push(line('needed', AT_END, { id: 'merges', count: part.count }))
  const logs = buildPanelLogs(view)
  if (within(account.lives.changes, part).length === 0) {
    const isStart = part.from.eventCount === 0 && logs.columns.last > 0
    if (isStart) lines.unshift(line('needed', 0, { id: 'startsWithLogs' }))
    else if (lines.length === 0) lines.push(line('needed', 0, { id: 'noLogChanges' }))
  }
  const sentences = chooseSentences(lines)
  const hasViolation = sentences.some(({ id }) => id === 'violates')
  return { from: part.from, to: part.to, ...title, sentences, ...logs, hasViolation }
}

/**
 * Returns the function that prepares entries for a sentence. It marks an entry as ambiguous, so that its index and term
 * are given, if the sentence leaves out another with the same command.
 */
function createEntryNamer({ lives }: Account): PartView['name'] {
  const labelOf = ({ entry }: EntryLife) => JSON.stringify(entry.command)
  const countByLabel = (list: readonly EntryLife[]) => rollup(list, ({ length }) => length, labelOf)
  const inRun = countByLabel(lives.byIndex.flat())
  return (named) => {
    const inSentence = countByLabel(named)
    return sort(named, ({ entry }) => entry.index).map((life) => ({
      ...life.entry,
      isAmbiguous: inSentence.get(labelOf(life)) !== inRun.get(labelOf(life)),
    }))
  }
}

/**
 * The settings that a summary omits. A script sets them to keep a client from retrying, which the panels show anyway.
 */
const UNTOLD_SETTINGS: readonly string[] = ['clientTimeout', 'clientBackoff', 'clientPatience']

function describeSettings(all: Settings): SummaryClaim[] {
  const changed = Object.entries(all).filter(
    ([key, value]) =>
      !UNTOLD_SETTINGS.includes(key) && value !== BASIC_CLUSTER_SETTINGS[key as keyof Settings],
  )
  return changed.length === 0 ? [] : [{ id: 'hasSettings', settings: Object.fromEntries(changed) }]
}
