import type { LessonStepAssertions } from '../lesson.ts'
import {
  convertedSyntax,
  integerSyntax,
  listSyntax,
  mapSyntax,
  nullableSyntax,
  objectSyntax,
  patternSyntax,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { serverSyntax } from './values.ts'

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

/** A step's `expect` field. */
export const claimsSyntax: Syntax<LessonStepAssertions> = objectSyntax<LessonStepAssertions>({
  leaders: servers,
  terms: byServer(integerSyntax),
  down: servers,
  committed: integerSyntax,
  stored: objectSyntax({ index: integerSyntax, term: integerSyntax, on: servers }, ['index', 'term', 'on']),
  logs: byServer(logTerms),
  winners: servers,
  data,
  voters: byServer(servers),
  snapshots: byServer(integerSyntax),
  lastIndexes: byServer(integerSyntax),
  replies: listSyntax(nullableSyntax(textSyntax)),
  violations: listSyntax(textSyntax),
  afterWhatIf: { read: (node) => claimsSyntax.read(node), write: (claims) => claimsSyntax.write(claims) },
})
