// Validates a goal and encodes it for share URLs. The conditions are stored as one JSON string, so that adding a kind
// of condition does not change the binary format. The codecs for their parts are therefore used only to validate.

import { MAX_SERVERS } from '../base/ids.ts'
import { isJsonObject } from '../base/json.ts'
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
  nullableCodec,
  objectCodec,
  textCodec,
  validateFields,
} from './encoding/codec.ts'
import { GOAL_CONTROLS, type GoalMove, type GoalQuestion } from './goal.ts'
import { interventionCodec, nonNegativeIntegerCodec, timestampCodec } from './intervention-codec.ts'

/** The maximum length of any list in a goal. */
const MAX_ITEMS = 50
/** The maximum length of a goal's conditions as JSON. It also limits how deeply conditions are nested. */
const MAX_CONDITIONS_LENGTH = 2000

/** For `validateFields`, whose last argument lists the fields that must be present. */
const NO_REQUIRED_FIELDS: readonly string[] = []

/** A scenario is rejected if a codec's `referencedServers` names a server that it lacks. This skips that check. */
const noServersToCheck = (): readonly number[] => []

const listOf = <T>(item: Codec<T>) => arrayCodec(item, MAX_ITEMS)
const serverCodec = integerCodec<number>(1, MAX_SERVERS)
const serverListCodec = listOf(serverCodec)
const shortTextCodec = textCodec(200)
const nullableTextCodec = nullableCodec(shortTextCodec)

/** Creates a codec that stores a value as JSON text. `validate` returns the first issue, or `null` if there is none. */
const jsonCodec = <T>(validate: Codec<T>['validate']): Codec<T> => ({
  validate,
  write: (writer, data) => void writer.text(JSON.stringify(data)),
  read(reader) {
    const json = reader.text()
    try {
      // Parse no more than the limit. Longer JSON loses its end, and so is rejected like any other malformed text.
      return JSON.parse(json.slice(0, MAX_CONDITIONS_LENGTH))
    } catch {
      throw new DecodeError('broken')
    }
  },
  referencedServers: noServersToCheck,
})

/** Validates an object whose keys are server IDs, all of them optional. */
const byServer = <T>(item: Codec<T>) =>
  jsonCodec<Readonly<Record<number, T>>>((data) =>
    validateFields(
      data,
      Object.fromEntries(Array.from({ length: MAX_SERVERS }, (_, i) => [i + 1, item])),
      NO_REQUIRED_FIELDS,
    ),
  )

/** Validates a value that has two forms: with `first` if it passes `isFirst`, and otherwise with `second`. */
const either = <A, B>(isFirst: (data: unknown) => boolean, first: Codec<A>, second: Codec<B>) =>
  jsonCodec<A | B>((data) => (isFirst(data) ? first : second).validate(data))

/** Extends a codec to also accept a minimum, written `{ atLeast: value }`. */
const orAtLeast = <T>(codec: Codec<T>) =>
  either(isAtLeast, objectCodec<AtLeast<T>>({ atLeast: codec }), codec)

/** An amount is an exact number or a minimum, such as `2` or `{ atLeast: 2 }`. */
const isAmount = (data: unknown) => typeof (isAtLeast(data) ? data.atLeast : data) === 'number'
const amountCodec = orAtLeast(nonNegativeIntegerCodec)
const amountOrServersCodec = either(isAmount, amountCodec, orAtLeast(serverListCodec))
const amountOrAmountByServerCodec = either(isAmount, amountCodec, byServer(amountCodec))

/** Validates an item of `happened`, such as a crash. */
const occurrenceCodec = jsonCodec<RunOccurrence>((data) => {
  const fields = {
    kind: enumCodec(RUN_OCCURRENCE_KINDS),
    server: nullableCodec(serverCodec),
    // Both are counts: at least how many times it happened, and at how many different servers.
    times: nonNegativeIntegerCodec,
    servers: nonNegativeIntegerCodec,
  }
  const requiredFields = ['kind', 'server']
  return validateFields(data, fields, requiredFields)
})

/** Validates `[server, key, value]`, which says what a server's store holds. */
function validateDataRow(row: unknown) {
  // There is no codec for tuples, so treat the row as an object with the fields 0, 1 and 2.
  const itemsByIndex = Array.isArray(row) ? { ...row } : null
  // An array that has its last item also has the two before it.
  const requiredFields = ['2']
  return validateFields(
    itemsByIndex,
    { 0: serverCodec, 1: shortTextCodec, 2: nullableTextCodec },
    requiredFields,
  )
}

/** Validates and encodes the conditions of a goal. It checks their total length first, and then each field. */
const conditionsCodec: Codec<ClusterConditions> = jsonCodec((data) => {
  if (isJsonObject(data)) {
    const lengthIssue = textCodec(MAX_CONDITIONS_LENGTH).validate(JSON.stringify(data))
    if (lengthIssue !== null) return lengthIssue
  }
  return validateFields(data, CONDITION_CODECS, NO_REQUIRED_FIELDS)
})

const CONDITION_CODECS: FieldCodecs<Required<ClusterConditions>> = {
  leaders: amountOrServersCodec,
  down: amountOrServersCodec,
  terms: amountOrAmountByServerCodec,
  lastIndexes: amountOrAmountByServerCodec,
  snapshots: amountOrAmountByServerCodec,
  committed: amountCodec,
  extraEntries: amountCodec,
  stored: objectCodec({ index: nonNegativeIntegerCodec, term: nonNegativeIntegerCodec, on: serverListCodec }),
  logs: byServer(shortTextCodec),
  data: listOf(jsonCodec(validateDataRow)),
  voters: either(Array.isArray, serverListCodec, byServer(serverListCodec)),
  replies: orAtLeast(listOf(nullableTextCodec)),
  clientWaiting: timestampCodec,
  violations: orAtLeast(listOf(shortTextCodec)),
  now: listOf(enumCodec(CLUSTER_SITUATIONS)),
  happened: listOf(occurrenceCodec),
  any: listOf(conditionsCodec),
  not: conditionsCodec,
  inOrder: listOf(conditionsCodec),
}

const movesCodec = listOf(objectCodec<GoalMove>({ wait: timestampCodec, act: interventionCodec }))

/** Returns the codecs for the fields of a goal, given the codec for the text that a lesson shows. */
export const createGoalFieldCodecs = (stepText: Codec<string>): FieldCodecs<Omit<GoalQuestion, 'kind'>> => ({
  text: stepText,
  goal: conditionsCodec,
  allow: listOf(enumCodec(GOAL_CONTROLS)),
  // A button may add a server that the scenario does not have, so its servers are not checked for existence.
  buttons: { ...listOf(interventionCodec), referencedServers: noServersToCheck },
  time: enumCodec(['auto', 'manual']),
  solution: movesCodec,
  // The lesson continues from `solution`, but never plays these alternatives. Their servers are not checked either.
  alsoSolvedBy: { ...listOf(movesCodec), referencedServers: noServersToCheck },
  isImpossible: booleanCodec,
  hints: listOf(stepText),
  reply: stepText,
})
