import { FIGURE_3_PROPERTIES, NON_FATAL_SAFETY_PROPERTIES } from '#core/check/properties.ts'
import {
  type Amount,
  type ByServer,
  CLUSTER_SITUATIONS,
  type ClusterConditions,
  type Items,
  isAtLeast,
  RUN_OCCURRENCE_KINDS,
  type RunOccurrence,
} from '#core/scenario/conditions.ts'
import type { LessonStepAssertions } from '../lesson.ts'
import { acceptFormerConditions, rejectFormerOccurrence } from './former-names.ts'
import {
  choiceSyntax,
  convertedSyntax,
  expected,
  type FieldSyntaxes,
  integerSyntax,
  listSyntax,
  mapSyntax,
  nullableSyntax,
  objectSyntax,
  patternSyntax,
  readItems,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { serverSyntax, timeSyntax } from './values.ts'

const server: Syntax<number> = serverSyntax

/** Servers in any order. */
const servers: Syntax<readonly number[]> = {
  read: (node) => listSyntax(server).read(node).toSorted(),
  write: listSyntax(server).write,
}

/** `2` is exactly two, and `2+` is two or more. */
const amount = patternSyntax<Amount>(
  /^(\d{1,10})(\+?)$/,
  '2+',
  (digits, plus) => (plus === '' ? Number(digits) : { atLeast: Number(digits) }),
  (value) => (typeof value === 'number' ? `${value}` : `${value.atLeast}+`),
)

const AND_OTHERS = '...'

/** `[S1]` is exactly that list, and `[S1, ...]` is any that has S1. */
const items = <Item>(list: Syntax<readonly Item[]>): Syntax<Items<Item>> => ({
  read(node) {
    const written = readItems(node)
    if (written.at(-1)?.value !== AND_OTHERS) return list.read(node)
    return { atLeast: list.read({ ...node, value: written.slice(0, -1) }) }
  },
  write: (value) => ('atLeast' in value ? [list.write(value.atLeast), AND_OTHERS].flat() : list.write(value)),
})

/** An amount, or a value of another kind. */
const amountOr = <Value>(other: Syntax<Value>): Syntax<Amount | Value> => ({
  read: (node) => (typeof node.value === 'string' && /^\d/.test(node.value) ? amount : other).read(node),
  write: (value) =>
    typeof (isAtLeast(value) ? value.atLeast : value) === 'number'
      ? amount.write(value as Amount)
      : other.write(value as Value),
})

/** A value for each of some servers, such as `{S1: 2, S2: 3}`. */
const byServer = <Value>(syntax: Syntax<Value>): Syntax<ByServer<Value>> =>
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

/** Something that has happened: `elected`, `entries-erased S1`, `crashed S1 2 times` or `crashed on 3 servers`. */
const occurrenceSyntax: Syntax<RunOccurrence> = {
  read(node) {
    const [, kind = '', id, times, count] =
      /^(\S+)(?: (S\S*))?(?: (\d{1,9}) times)?(?: on (\d) servers)?$/.exec(textSyntax.read(node)) ??
      expected(node, '[elected S1, write-acknowledged 2 times, crashed on 3 servers]')
    rejectFormerOccurrence(node.line, kind)
    return {
      kind: occurrenceKindSyntax.read({ ...node, value: kind }),
      server: id === undefined ? null : server.read({ ...node, value: id }),
      ...(times !== undefined && { times: Number(times) }),
      ...(count !== undefined && { servers: Number(count) }),
    }
  },
  write: ({ kind, server, times, servers }) =>
    [
      kind,
      ...(server === null ? [] : [`S${server}`]),
      ...(times === undefined ? [] : [`${times} times`]),
      ...(servers === undefined ? [] : [`on ${servers} servers`]),
    ].join(' '),
}

/** The voters according to some servers, or as a plain list, those of the committed configuration. */
const voters: Syntax<NonNullable<ClusterConditions['voters']>> = {
  read: (node) => (node.value instanceof Map ? byServer(servers) : servers).read(node),
  write: (value) =>
    Array.isArray(value) ? servers.write(value) : byServer(servers).write(value as ByServer<number[]>),
}

// A misspelled property would make any goal look impossible.
const property = choiceSyntax<string>([
  ...FIGURE_3_PROPERTIES,
  ...NON_FATAL_SAFETY_PROPERTIES,
  'CommitRises',
  'LogTermsRise',
  'StoreFollowsLog',
])

const nested: Syntax<ClusterConditions> = {
  read: (node) => conditionsSyntax.read(node),
  write: (conditions) => conditionsSyntax.write(conditions),
}

const CONDITION_SYNTAXES: FieldSyntaxes<ClusterConditions> = {
  leaders: amountOr(items(servers)),
  down: amountOr(items(servers)),
  terms: amountOr(byServer(amount)),
  committed: amount,
  stored: objectSyntax({ index: integerSyntax, term: integerSyntax, on: servers }, ['index', 'term', 'on']),
  logs: byServer(logTerms),
  lastIndexes: amountOr(byServer(amount)),
  extraEntries: amount,
  snapshots: amountOr(byServer(amount)),
  data,
  voters,
  replies: items(listSyntax(nullableSyntax(textSyntax))),
  clientWaiting: timeSyntax,
  violations: items(listSyntax(property)),
  now: listSyntax(choiceSyntax(CLUSTER_SITUATIONS)),
  happened: listSyntax(occurrenceSyntax),
  any: listSyntax(nested),
  not: nested,
  inOrder: listSyntax(nested),
}

/** A step's `goal` field. */
export const conditionsSyntax: Syntax<ClusterConditions> = acceptFormerConditions(
  objectSyntax(CONDITION_SYNTAXES),
  { nested, property },
)

/** A step's `expect` field. */
export const claimsSyntax: Syntax<LessonStepAssertions> = acceptFormerConditions(
  objectSyntax<LessonStepAssertions>({
    ...CONDITION_SYNTAXES,
    winners: servers,
    afterWhatIf: { read: (node) => claimsSyntax.read(node), write: (claims) => claimsSyntax.write(claims) },
  }),
  { nested, property },
)
