import { MAX_SERVERS } from '../base/ids.ts'
import {
  type AtLeast,
  CLUSTER_SITUATIONS,
  type ClusterConditions,
  isAtLeast,
  RUN_OCCURRENCE_KINDS,
  type RunOccurrence,
} from './conditions.ts'
import { DecodeError } from './encoding/bytes.ts'
import {
  arrayCodec,
  booleanCodec,
  type Codec,
  enumCodec,
  type FieldCodecs,
  integerCodec,
  isJsonObject,
  nullableCodec,
  objectCodec,
  textCodec,
  validateFields,
} from './encoding/codec.ts'
import { GOAL_CONTROLS, type GoalMove, type GoalQuestion } from './goal.ts'
import { nonNegativeIntegerCodec as count, interventionCodec, timestampCodec } from './intervention-codec.ts'

const MAX_ITEMS = 50
/** The maximum length of a goal as JSON. It also limits how deeply conditions are nested. */
const MAX_CONDITIONS_LENGTH = 2000

const list = <T>(item: Codec<T>) => arrayCodec(item, MAX_ITEMS)
const server = integerCodec<number>(1, MAX_SERVERS)
const servers = list(server)
const text = textCodec(200)
const value = nullableCodec(text)

/** Conditions are stored as JSON, so that a new one needs no tag. Their parts therefore need only validation. */
const jsonCodec = <T>(validate: Codec<T>['validate']): Codec<T> => ({
  validate,
  write: (writer, data) => void writer.text(JSON.stringify(data)),
  read(reader) {
    const json = reader.text()
    try {
      return JSON.parse(json.slice(0, MAX_CONDITIONS_LENGTH))
    } catch {
      throw new DecodeError('broken')
    }
  },
  referencedServers: () => [],
})

const byServer = <T>(item: Codec<T>) =>
  jsonCodec<Readonly<Record<number, T>>>((data) =>
    validateFields(
      data,
      Object.fromEntries(Array.from({ length: MAX_SERVERS }, (_, i) => [i + 1, item])),
      [],
    ),
  )

/** Validates a value that has two forms, as `first` if it passes `isFirst`. */
const either = <A, B>(isFirst: (data: unknown) => boolean, first: Codec<A>, second: Codec<B>) =>
  jsonCodec<A | B>((data) => (isFirst(data) ? first : second).validate(data))

const orAtLeast = <T>(codec: Codec<T>) =>
  either(isAtLeast, objectCodec<AtLeast<T>>({ atLeast: codec }), codec)

const isAmount = (data: unknown) => typeof (isAtLeast(data) ? data.atLeast : data) === 'number'
const amount = orAtLeast(count)
const serversOrAmount = either(isAmount, amount, orAtLeast(servers))
const amounts = either(isAmount, amount, byServer(amount))

const occurrence = jsonCodec<RunOccurrence>((data) =>
  validateFields(
    data,
    { kind: enumCodec(RUN_OCCURRENCE_KINDS), server: nullableCodec(server), times: count, servers: count },
    ['kind', 'server'],
  ),
)

/** Validates and encodes the conditions of a goal. */
const conditionsCodec: Codec<ClusterConditions> = jsonCodec(
  (data) =>
    (isJsonObject(data) ? textCodec(MAX_CONDITIONS_LENGTH).validate(JSON.stringify(data)) : null) ??
    validateFields(data, CONDITION_CODECS, []),
)

const CONDITION_CODECS: FieldCodecs<Required<ClusterConditions>> = {
  leaders: serversOrAmount,
  down: serversOrAmount,
  terms: amounts,
  lastIndexes: amounts,
  snapshots: amounts,
  committed: amount,
  extraEntries: amount,
  stored: objectCodec({ index: count, term: count, on: servers }),
  logs: byServer(text),
  data: list(
    jsonCodec((row) =>
      validateFields(Array.isArray(row) && { ...row }, { 0: server, 1: text, 2: value }, ['2']),
    ),
  ),
  voters: either(Array.isArray, servers, byServer(servers)),
  replies: orAtLeast(list(value)),
  clientWaiting: timestampCodec,
  violations: orAtLeast(list(text)),
  now: list(enumCodec(CLUSTER_SITUATIONS)),
  happened: list(occurrence),
  any: list(conditionsCodec),
  not: conditionsCodec,
  inOrder: list(conditionsCodec),
}

const moves = list(objectCodec<GoalMove>({ wait: timestampCodec, act: interventionCodec }))

/** Returns the codecs for the fields of a goal, given the one for a step's text. */
export const createGoalFieldCodecs = (stepText: Codec<string>): FieldCodecs<Omit<GoalQuestion, 'kind'>> => ({
  text: stepText,
  goal: conditionsCodec,
  allow: list(enumCodec(GOAL_CONTROLS)),
  // A button may add a server that the scenario's script does not.
  buttons: { ...list(interventionCodec), referencedServers: () => [] },
  time: enumCodec(['auto', 'manual']),
  solution: moves,
  alsoSolvedBy: { ...list(moves), referencedServers: () => [] },
  isImpossible: booleanCodec,
  hints: list(stepText),
  reply: stepText,
})
