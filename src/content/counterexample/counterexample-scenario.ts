import type {
  Counterexample,
  FoundViolation,
  SearchableViolationKind,
} from '../../analysis/search/counterexample.ts'
import { encodeScenarioLink } from '../../core/scenario/link.ts'
import { choosePlaybackSlowdown, ENGINE_VERSION, type Scenario } from '../../core/scenario/scenario.ts'
import {
  MAX_HIGHLIGHT_TARGETS,
  MAX_TOUR_STEP_TEXT_LENGTH,
  MAX_TOUR_STEPS,
  type TourStep,
} from '../../core/scenario/tour-step.ts'
import { SimulationHistory } from '../../core/simulation/history.ts'
import { hashWorldState } from '../../core/simulation/state-hash.ts'
import { World } from '../../core/simulation/world.ts'
import type { EventSentence } from '../narration/sentence.ts'
import { buildCounterexampleCaptions, type CaptionedEvent } from './captions.ts'

/** A counterexample packaged as an ordinary scenario, with a tour that leads up to the violation. */
export interface CounterexampleScenario {
  readonly scenario: Scenario
  /** Captions for all events that led to the violation, including those that are not tour steps. */
  readonly captions: readonly CaptionedEvent[]
}

/**
 * Turns a counterexample into a scenario that opens at the violation. `title` names the deliberately broken
 * rule, or is empty if there is none.
 */
export function buildCounterexampleScenario(
  counterexample: Counterexample,
  title: string,
): CounterexampleScenario {
  const { setup, finding } = counterexample
  const { at, servers } = finding
  const server = servers[0]
  const view = {
    at,
    skip: replayToViolation(counterexample).eventsNow,
    selection: server === undefined ? null : ({ kind: 'server', server } as const),
    slowdown: choosePlaybackSlowdown(at),
  }
  const { seed, servers: size, settings, initial, script } = setup
  const name = formatCounterexampleName(title, summarizeFoundViolation(finding))
  const captions = buildCounterexampleCaptions(new SimulationHistory(setup, () => NULL_CHECKER), finding)
  const stops = captionsToTourSteps(captions)
  const scenario = {
    engine: ENGINE_VERSION,
    name,
    seed,
    servers: size,
    settings,
    initial,
    script,
    view,
    stops,
  }
  return { scenario, captions }
}

/** Encodes a counterexample as a URL fragment (`#w…`) that includes the state hash at the violation. */
export const encodeCounterexampleLink = (
  counterexample: Counterexample,
  { scenario }: CounterexampleScenario,
): Promise<string> => encodeScenarioLink(scenario, hashWorldState(replayToViolation(counterexample)))

function replayToViolation({ setup, finding }: Counterexample): World {
  const world = new World(setup)
  while (world.events <= finding.event && world.advance());
  return world
}

/** A safety checker that does nothing, for replaying a run that has already been checked. */
const NULL_CHECKER = {
  initialViolation: null,
  afterEvent: () => null,
  checkpoint: () => null,
  restore: () => {},
}

/** Formats a scenario name as `Title: summary`, or just `Summary` if `title` is empty. */
export function formatCounterexampleName(title: string, summary: string): string {
  const name = title === '' ? summary : `${title}: ${summary}`
  return name.charAt(0).toUpperCase() + name.slice(1)
}

/**
 * Converts the important captions of a counterexample to guided tour steps. Simultaneous events share one
 * step.
 */
export function captionsToTourSteps(captions: readonly CaptionedEvent[]): TourStep[] {
  const steps: TourStep[] = []
  for (const { at, skip, sentences, targets, isStep } of captions) {
    if (!isStep) continue
    const notable = sentences.filter(({ importance }) => importance === 'notable')
    const before = steps.at(-1)?.at === at ? steps.pop() : undefined
    const texts = (notable.length > 0 ? notable : sentences).map(formatStepText)
    const text = joinWithinLimit([...(before === undefined ? [] : [before.text]), ...texts])
    const all = new Map(
      [...(before?.targets ?? []), ...targets].map((target) => [JSON.stringify(target), target]),
    )
    steps.push({
      at,
      skip,
      text,
      targets: [...all.values()].slice(0, MAX_HIGHLIGHT_TARGETS),
      shows: [],
      question: null,
      notes: '',
    })
  }
  // If there are too many, keep the steps closest to the violation.
  return steps.slice(-MAX_TOUR_STEPS + 1)
}

/**
 * Returns an event's text for a tour step: its beginner-friendly summary or, without one, its technical
 * sentence.
 */
function formatStepText({ summary: [headline, reason], subject, parts, rule }: EventSentence): string {
  const technical = parts.map(({ text, strong }) => (strong === true ? `**${text}**` : text)).join('')
  const pieces = headline === undefined ? [subject, withPeriod(technical)] : [`**${headline}**`, reason]
  return [...pieces, rule].filter(Boolean).join(' ')
}

const withPeriod = (text: string): string => (/[.!?]\**$/.test(text) ? text : `${text}.`)

/** Joins `sentences`, dropping them from the end until the text fits in `MAX_TOUR_STEP_TEXT_LENGTH`. */
function joinWithinLimit(sentences: readonly string[]): string {
  const text = sentences.join(' ')
  return text.length <= MAX_TOUR_STEP_TEXT_LENGTH ? text : joinWithinLimit(sentences.slice(0, -1))
}

const FINDING_SUMMARIES: Readonly<Record<SearchableViolationKind, string>> = {
  ElectionSafety: 'two leaders in one term',
  LeaderAppendOnly: 'a leader loses its own entry',
  LogMatching: 'logs that do not match',
  LeaderCompleteness: 'a committed entry is lost',
  StateMachineSafety: 'different entries at one index',
  TermsRise: 'a term goes back',
  OneVote: 'two votes in one term',
  CommitRises: 'a commit is taken back',
  IndexOrder: 'applied before committed',
  LogTermsRise: 'terms in a log go down',
  StoreFollowsLog: 'data that is not in the log',
  CommittedStays: 'a committed entry on too few disks',
  ExactlyOnce: 'a command applied twice',
  TwoLeaders: 'two leaders in one term',
  LeaderOverwrites: 'a leader would change its log',
  CommitMovesBack: 'a commit would be taken back',
  VouchesForMore: 'a leader’s entries are gone',
  ErasesCommitted: 'a committed entry would be erased',
  Contradiction: 'a server cannot go on',
  Linearizability: 'an impossible answer',
}

/** Returns a short lowercase phrase for a violation, such as `two leaders in one term`. */
export function summarizeFoundViolation({ kind, violation }: FoundViolation): string {
  if (violation?.kind === 'IndexOrder' && violation.commitIndex > violation.lastLogIndex)
    return 'a committed entry is lost'
  return FINDING_SUMMARIES[kind]
}
