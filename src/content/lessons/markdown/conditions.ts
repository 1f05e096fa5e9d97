// How conditions on a cluster are written in a lesson's YAML, such as `{leaders: [S1], committed: 2+}`. They state what
// the learner must achieve (`goal`), when that has become impossible (`deadEnd`), and what the author asserts about the
// run (`expect`). See "Conditions" in docs/lessons.md.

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
  type FieldSyntaxes,
  integerSyntax,
  listSyntax,
  mapSyntax,
  nullableSyntax,
  objectSyntax,
  patternSyntax,
  readItems,
  rejectValue,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { serverSyntax, timeSyntax } from './values.ts'

/** Valid values, which an error suggests to an author who has written something else. */
const EXAMPLES = {
  amount: '2+',
  logTerms: '1 1 2',
  occurrences: '[elected S1, write-acknowledged 2 times, crashed on 3 servers]',
}

/** A server, such as `S1`. Conditions hold its ID as a plain number. */
const server: Syntax<number> = serverSyntax

/** A list of servers. It is sorted when it is read, so that the order in which it is written does not matter. */
const servers: Syntax<readonly number[]> = {
  read: (node) => listSyntax(server).read(node).toSorted(),
  write: listSyntax(server).write,
}

/** `2` is exactly two, and `2+` is two or more. */
const amount = patternSyntax<Amount>(
  /^(\d{1,10})(\+?)$/,
  EXAMPLES.amount,
  (digits, plus) => (plus === '' ? Number(digits) : { atLeast: Number(digits) }),
  (value) => (typeof value === 'number' ? `${value}` : `${value.atLeast}+`),
)

const AND_OTHERS = '...'

/** A list that may end with `...`. `[S1]` matches exactly that list, and `[S1, ...]` matches any list that has S1. */
const items = <Item>(list: Syntax<readonly Item[]>): Syntax<Items<Item>> => ({
  read(node) {
    const written = readItems(node)
    if (written.at(-1)?.value !== AND_OTHERS) return list.read(node)
    return { atLeast: list.read({ ...node, value: written.slice(0, -1) }) }
  },
  write: (value) => ('atLeast' in value ? [list.write(value.atLeast), AND_OTHERS].flat() : list.write(value)),
})

/** An amount such as `2+`, or else a value in the syntax `alternative`. Only an amount starts with a digit. */
const amountOr = <Value>(alternative: Syntax<Value>): Syntax<Amount | Value> => ({
  read(node) {
    const isAmount = typeof node.value === 'string' && /^\d/.test(node.value)
    return isAmount ? amount.read(node) : alternative.read(node)
  },
  write(value) {
    // Both `2+` and `[S1, ...]` are held as `{ atLeast }`, so look inside to tell them apart.
    const bound = isAtLeast(value) ? value.atLeast : value
    const isAmount = typeof bound === 'number'
    return isAmount ? amount.write(value as Amount) : alternative.write(value as Value)
  },
})

/** A value for each of some servers, such as `{S1: 2, S2: 3}`. */
const byServer = <Value>(syntax: Syntax<Value>): Syntax<ByServer<Value>> =>
  convertedSyntax(
    mapSyntax(server, syntax),
    (pairs) => Object.fromEntries(pairs),
    (values) => Object.entries(values).map(([id, value]) => [Number(id), value] as const),
  )

/** The terms of a log's entries, such as `1 1 2`, or `empty`. They are held as a string of digits, `112`. */
const logTerms = patternSyntax(
  /^(?:empty|(\d(?: \d)*))$/,
  EXAMPLES.logTerms,
  (terms = '') => terms.replaceAll(' ', ''),
  (terms) => [...terms].join(' ') || 'empty',
)

/** The expected values in the state machines, as a flat list of `[server, key, value]`. */
type StateMachineValues = NonNullable<LessonStepAssertions['data']>

/** Values in the servers' state machines, such as `{S1: {x: 7, y: none}}`. */
const data: Syntax<StateMachineValues> = convertedSyntax(
  mapSyntax(server, mapSyntax(textSyntax, nullableSyntax(textSyntax))),
  (stores) => stores.flatMap(([id, pairs]) => pairs.map(([key, value]) => [id, key, value] as const)),
  (values) => groupByServer(values),
)

/** Turns a list of `[server, key, value]` into one of `[server, [[key, value], …]]`. */
function groupByServer(values: StateMachineValues) {
  const serverIds = new Set(values.map(([id]) => id))
  return [...serverIds].map((id) => {
    const pairs = values.filter(([owner]) => owner === id).map(([, key, value]) => [key, value] as const)
    return [id, pairs] as const
  })
}

/** Captures a kind, and then three optional parts: a server, `N times` and `on N servers`. */
const OCCURRENCE_PATTERN = /^(\S+)(?: (S\S*))?(?: (\d{1,9}) times)?(?: on (\d) servers)?$/
const occurrenceKindSyntax = choiceSyntax(RUN_OCCURRENCE_KINDS)

/** Something that has happened: `elected`, `entries-erased S1`, `crashed S1 2 times` or `crashed on 3 servers`. */
const occurrenceSyntax: Syntax<RunOccurrence> = {
  read(node) {
    const match = OCCURRENCE_PATTERN.exec(textSyntax.read(node))
    if (match === null) return rejectValue(node, EXAMPLES.occurrences)
    const [, kind = '', id, times, serverCount] = match
    // A kind that only earlier versions accepted gets an error of its own.
    rejectFormerOccurrence(node.line, kind)
    return {
      kind: occurrenceKindSyntax.read({ ...node, value: kind }),
      server: id === undefined ? null : server.read({ ...node, value: id }),
      ...(times !== undefined && { times: Number(times) }),
      ...(serverCount !== undefined && { servers: Number(serverCount) }),
    }
  },
  write: ({ kind, server: id, times, servers: serverCount }) =>
    [
      kind,
      ...(id === null ? [] : [`S${id}`]),
      ...(times === undefined ? [] : [`${times} times`]),
      ...(serverCount === undefined ? [] : [`on ${serverCount} servers`]),
    ].join(' '),
}

/** The voters of the committed configuration, as in `[S1, S2]`, or those that each server knows: `{S1: [S1, S2]}`. */
const voters: Syntax<NonNullable<ClusterConditions['voters']>> = {
  read: (node) => (node.value instanceof Map ? byServer(servers) : servers).read(node),
  write: (value) =>
    Array.isArray(value) ? servers.write(value) : byServer(servers).write(value as ByServer<number[]>),
}

/** The name of a safety property. Unknown names are rejected, or a typo would make a goal impossible to reach. */
const property = choiceSyntax<string>([
  ...FIGURE_3_PROPERTIES,
  ...NON_FATAL_SAFETY_PROPERTIES,
  'CommitRises',
  'LogTermsRise',
  'StoreFollowsLog',
])

/** Conditions inside a condition. The functions defer the use of `conditionsSyntax`, which is defined below. */
const nested: Syntax<ClusterConditions> = {
  read: (node) => conditionsSyntax.read(node),
  write: (conditions) => conditionsSyntax.write(conditions),
}

/** The syntax of each condition. `ClusterConditions` says what they mean. */
const CONDITION_SYNTAXES: FieldSyntaxes<ClusterConditions> = {
  leaders: amountOr(items(servers)),
  down: amountOr(items(servers)),
  // In `terms`, `lastIndexes` and `snapshots`, a single amount is compared with the highest value in the cluster.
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

/** The syntaxes that the conditions of earlier versions of the format share with the current ones. */
const PARTS_OF_FORMER_CONDITIONS = { nested, property }

/** A step's `goal` or `deadEnd` field. Conditions with the names of earlier versions are accepted too. */
export const conditionsSyntax: Syntax<ClusterConditions> = acceptFormerConditions(
  objectSyntax(CONDITION_SYNTAXES),
  PARTS_OF_FORMER_CONDITIONS,
)

/** A step's `expect` field, which accepts every condition, and also `winners` and `afterWhatIf`. */
export const assertionsSyntax: Syntax<LessonStepAssertions> = acceptFormerConditions(
  objectSyntax<LessonStepAssertions>({
    ...CONDITION_SYNTAXES,
    winners: servers,
    afterWhatIf: {
      read: (node) => assertionsSyntax.read(node),
      write: (assertions) => assertionsSyntax.write(assertions),
    },
  }),
  PARTS_OF_FORMER_CONDITIONS,
)
