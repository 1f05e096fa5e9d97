import { FIGURE_3_PROPERTIES, NON_FATAL_SAFETY_PROPERTIES } from '#core/check/properties.ts'
import {
  type ClusterConditions,
  RUN_OCCURRENCE_KINDS,
  type RunOccurrence,
} from '#core/scenario/conditions.ts'
import type { LessonStepAssertions } from '../lesson.ts'
import {
  booleanSyntax,
  choiceSyntax,
  convertedSyntax,
  type FieldSyntaxes,
  integerSyntax,
  listSyntax,
  mapSyntax,
  nullableSyntax,
  objectSyntax,
  patternSyntax,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { serverSyntax, timeSyntax } from './values.ts'

const server: Syntax<number> = serverSyntax
const servers = listSyntax(server)

/** A value for each of some servers, such as `{S1: 2, S2: 3}`. */
const byServer = <Value>(syntax: Syntax<Value>): Syntax<Readonly<Record<number, Value>>> =>
  convertedSyntax(
    mapSyntax(server, syntax),
    (pairs) => Object.fromEntries(pairs),
    (values) => Object.entries(values).map(([id, value]) => [Number(id), value] as const),
  )

/** The terms of a log's entries, such as `1 1 2`, or `empty`. */
const logTerms = patternSyntax(
  /^(?:empty|(\d(?: \d)*))$/,
  '1 1 2',
  (terms = '') => terms.replaceAll(' ', ''),
  (terms) => [...terms].join(' ') || 'empty',
)

/** Values in the servers' state machines, such as `{S1: {x: 7, y: none}}`. */
const data: Syntax<NonNullable<LessonStepAssertions['data']>> = convertedSyntax(
  mapSyntax(server, mapSyntax(textSyntax, nullableSyntax(textSyntax))),
  (stores) => stores.flatMap(([id, pairs]) => pairs.map(([key, value]) => [id, key, value] as const)),
  (values) =>
    [...new Set(values.map(([id]) => id))].map(
      (id) =>
        [
          id,
          values.filter(([owner]) => owner === id).map(([, key, value]) => [key, value] as const),
        ] as const,
    ),
)

const occurrenceKindSyntax = choiceSyntax(RUN_OCCURRENCE_KINDS)

/** Something that has happened, optionally at one server: `entries-erased S1`. */
const occurrenceSyntax: Syntax<RunOccurrence> = {
  read(node) {
    const [kind = '', ...rest] = textSyntax.read(node).split(' ')
    return {
      kind: occurrenceKindSyntax.read({ ...node, value: kind }),
      server: rest.length === 0 ? null : server.read({ ...node, value: rest.join(' ') }),
    }
  },
  write: ({ kind, server }) => (server === null ? kind : `${kind} S${server}`),
}

const nested: Syntax<ClusterConditions> = {
  read: (node) => conditionsSyntax.read(node),
  write: (conditions) => conditionsSyntax.write(conditions),
}

const CONDITION_SYNTAXES: FieldSyntaxes<ClusterConditions> = {
  leaders: servers,
  terms: byServer(integerSyntax),
  down: servers,
  committed: integerSyntax,
  stored: objectSyntax({ index: integerSyntax, term: integerSyntax, on: servers }, ['index', 'term', 'on']),
  logs: byServer(logTerms),
  data,
  voters: byServer(servers),
  snapshots: byServer(integerSyntax),
  lastIndexes: byServer(integerSyntax),
  replies: listSyntax(nullableSyntax(textSyntax)),
  violations: listSyntax(textSyntax),
  leader: server,
  leadersAtOnce: integerSyntax,
  leadersInOneTerm: integerSyntax,
  splitVote: booleanSyntax,
  termAtLeast: integerSyntax,
  termsAheadOfLeader: integerSyntax,
  untouchedLeaderDeposed: booleanSyntax,
  committedAtLeast: integerSyntax,
  entriesAheadOfLeader: integerSyntax,
  logsEqual: booleanSyntax,
  logsConflict: booleanSyntax,
  oldEntryOnMajority: booleanSyntax,
  members: servers,
  allRunning: booleanSyntax,
  serversCrashed: integerSyntax,
  writesAcknowledged: integerSyntax,
  acknowledgedWriteLost: booleanSyntax,
  allAnswered: integerSyntax,
  clientWaiting: timeSyntax,
  readReturned: nullableSyntax(textSyntax),
  // A misspelled property would make any goal look impossible.
  violation: choiceSyntax<string>([
    ...FIGURE_3_PROPERTIES,
    ...NON_FATAL_SAFETY_PROPERTIES,
    'CommitRises',
    'LogTermsRise',
    'StoreFollowsLog',
  ]),
  happened: listSyntax(occurrenceSyntax),
  all: listSyntax(nested),
  any: listSyntax(nested),
  not: nested,
  inOrder: listSyntax(nested),
}

/** A step's `goal` field. */
export const conditionsSyntax: Syntax<ClusterConditions> = objectSyntax(CONDITION_SYNTAXES)

/** A step's `expect` field. */
export const claimsSyntax: Syntax<LessonStepAssertions> = objectSyntax<LessonStepAssertions>({
  ...CONDITION_SYNTAXES,
  winners: servers,
  afterWhatIf: { read: (node) => claimsSyntax.read(node), write: (claims) => claimsSyntax.write(claims) },
})
