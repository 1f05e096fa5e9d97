import { micros, serverId } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { buildScenario, type ScenarioOptions } from '../../core/scenario/script-builders.ts'
import type { HighlightTarget, TourPanelId, TourQuestion, TourStep } from '../../core/scenario/stops.ts'
import type { Intervention } from '../../core/simulation/script.ts'

/** Lessons in the order in which they are best taken. */
export const LESSON_CHAPTERS = ['Elections', 'The log', 'Crashes', 'Clients and reads', 'Growing up'] as const

export interface Lesson {
  /** Never changed: addresses and progress use it. */
  readonly id: string
  /** A question that people really ask. */
  readonly title: string
  /** What it is about, in a few words. */
  readonly description: string
  /** `null` for the one that begins the course. */
  readonly chapter: (typeof LESSON_CHAPTERS)[number] | null
  readonly minutes: number
  /** A small picture of the cluster: `L1 f1 f1 f1 x` (views/learn/Vignette.tsx). */
  readonly thumbnail: string
  /** The mistaken belief that it corrects. */
  readonly misconception: string
  /** Scenarios with stops, one after the other: mostly one, more where the same run goes another way. */
  readonly scenes: readonly LessonScene[]
}

export interface LessonScene {
  readonly scenario: Scenario
  /** What the words of each stop claim of the run; a test holds them against it. */
  readonly claims: readonly StepClaims[]
}

/** What can be computed of a moment. Servers are numbers, logs are written as their terms. */
export interface StepClaims {
  /** Every server that takes itself for the leader. */
  readonly leaders?: readonly number[]
  readonly terms?: Readonly<Record<number, number>>
  readonly down?: readonly number[]
  /** The highest index that is committed. */
  readonly committed?: number
  /** Which servers store the entry that a leader of this term put at this index. */
  readonly stored?: { readonly index: number; readonly term: number; readonly on: readonly number[] }
  readonly logs?: Readonly<Record<number, string>>
  /** Who could win an election now. */
  readonly winners?: readonly number[]
  /** What a server's own copy of the data says; `null` for nothing. */
  readonly data?: readonly (readonly [server: number, key: string, value: string | null])[]
  /** The promises that have been broken. */
  readonly violations?: readonly string[]
  /** What is so at the end of what is tried there. */
  readonly afterWhatIf?: StepClaims
}

interface StepOptions {
  readonly targets?: readonly HighlightTarget[]
  readonly shows?: readonly TourPanelId[]
  readonly question?: TourQuestion
  readonly claims?: StepClaims
}

/** A stop as it is written: the moment in ms, the words, and what they point at and claim. */
export interface LessonStep {
  readonly step: TourStep
  readonly claims: StepClaims
}

export const lessonStep = (ms: number, text: string, options: StepOptions = {}): LessonStep => ({
  step: {
    at: micros(Math.round(ms * 1000)),
    skip: null,
    text,
    targets: options.targets ?? [],
    shows: options.shows ?? [],
    question: options.question ?? null,
    notes: '',
  },
  claims: options.claims ?? {},
})

export const lessonScene = (
  definition: Omit<ScenarioOptions, 'name' | 'view'>,
  ...steps: readonly LessonStep[]
): LessonScene => ({
  scenario: {
    ...buildScenario({
      ...definition,
      name: '',
      view: { at: micros(0), skip: null, selection: null, slowdown: 20 },
    }),
    stops: steps.map(({ step }) => step),
  },
  claims: steps.map(({ claims }) => claims),
})

// ── Questions ──

/** An option and what is said of it once it is chosen; the right one is marked. */
type Option = readonly [text: string, reply: string, right?: 'right']

export const multipleChoiceQuestion = (text: string, ...options: readonly Option[]): TourQuestion => {
  const right = options.findIndex(([, , mark]) => mark === 'right')
  return {
    kind: 'choice',
    text,
    options: options.map(([text, reply]) => ({ text, reply })),
    right: right === -1 ? null : right,
  }
}

export const pickServersQuestion = (text: string, right: readonly number[], reply = ''): TourQuestion => ({
  kind: 'servers',
  text,
  right: right.map(serverId),
  reply,
})

/** The cluster itself answers who can win an election now. */
export const electionWinnersQuestion = (text: string, reply = ''): TourQuestion => ({
  kind: 'winners',
  text,
  reply,
})

/** Two runs on one clock show what happens if this is done now, up to a time in ms. */
export const whatIfQuestion = (text: string, act: Intervention, until: number, reply = ''): TourQuestion => ({
  kind: 'what if',
  text,
  act,
  until: micros(until * 1000),
  reply,
})

/** Something to do: press the button, or click the server. The script does it right after this stop. */
export const actionPrompt = (text: string, button: string, server?: number): TourQuestion => ({
  kind: 'do',
  text,
  button,
  server: server === undefined ? null : serverId(server),
})
