import { MAX_SERVERS, type Term } from '../base/ids.ts'
import type { InitialServerState, ScriptItem } from '../simulation/script.ts'
import { DecodeError } from './bytes.ts'
import {
  commandCodec,
  countCodec,
  interventionCodec,
  legacyMessageIdCodec,
  messageIdCodec,
  serverIdCodec,
  timestampCodec,
} from './intervention.ts'
import {
  arrayCodec,
  type Codec,
  type FieldCodecs,
  integerCodec,
  nullableCodec,
  nullableIntegerCodec,
  objectCodec,
  stringCodec,
  taggedUnionCodec,
} from './part.ts'
import {
  ENGINE_VERSION,
  MAX_SCENARIO_NAME_LENGTH,
  MAX_SCRIPT_LENGTH,
  type Scenario,
  type ScenarioSelection,
  type ScenarioViewState,
} from './scenario.ts'
import { settingsCodec } from './settings-part.ts'
import { tourStepsCodec } from './stops-part.ts'

const MAX_TERM = 1_000_000
const MAX_INITIAL_ENTRIES = 1000

const engine: Codec<number> = {
  ...integerCodec(1, ENGINE_VERSION),
  read(reader) {
    const value = reader.varint()
    if (value > ENGINE_VERSION) throw new DecodeError('newer')
    return value
  },
}

const name = stringCodec(
  (value) => value.length <= MAX_SCENARIO_NAME_LENGTH,
  `must be a text of at most ${MAX_SCENARIO_NAME_LENGTH} characters`,
)

const seed: Codec<number> = {
  ...integerCodec(0, 0xffff_ffff),
  write: (writer, value) => void writer.uint32(value),
  read: (reader) => reader.uint32(),
}

const logs = arrayCodec(
  objectCodec<InitialServerState>({
    currentTerm: integerCodec<Term>(0, MAX_TERM),
    votedFor: nullableIntegerCodec(serverIdCodec),
    log: arrayCodec(
      objectCodec({ term: integerCodec<Term>(1, MAX_TERM), command: commandCodec }),
      MAX_INITIAL_ENTRIES,
    ),
  }),
  MAX_SERVERS,
)

/** Times are delta-encoded. The low bit of each delta indicates whether a nonzero `skip` follows. */
const script: Codec<readonly ScriptItem[]> = {
  ...arrayCodec(
    objectCodec<ScriptItem>({ at: timestampCodec, skip: countCodec, act: interventionCodec }),
    MAX_SCRIPT_LENGTH,
  ),
  write(writer, items) {
    writer.varint(items.length)
    let last = 0
    for (const { at, skip, act } of items) {
      writer.varint((at - last) * 2 + (skip > 0 ? 1 : 0))
      if (skip > 0) writer.varint(skip)
      interventionCodec.write(writer, act)
      last = at
    }
  },
  read(reader) {
    const items: unknown[] = []
    let at = 0
    for (let left = reader.varint(); left > 0; left--) {
      const head = reader.varint()
      at += Math.floor(head / 2)
      items.push({ at, skip: head % 2 === 1 ? reader.varint() : 0, act: interventionCodec.read(reader) })
    }
    return items
  },
}

const selection = taggedUnionCodec<ScenarioSelection>(
  'selection',
  { server: [1, { server: serverIdCodec }], message: [3, { message: messageIdCodec }] },
  { message: [2, { message: legacyMessageIdCodec }] },
)

const view = objectCodec<ScenarioViewState>({
  at: timestampCodec,
  skip: nullableIntegerCodec(countCodec),
  selection: nullableCodec(selection),
  slowdown: nullableIntegerCodec(integerCodec(1, 10_000)),
})

/** The validation rules and binary encoding of each field of a `Scenario`. */
export const SCENARIO_FIELD_CODECS: FieldCodecs<Scenario> = {
  engine,
  name,
  seed,
  servers: integerCodec(1, MAX_SERVERS),
  settings: settingsCodec,
  // Links omit this field when it is `null`, so it needs no presence byte.
  initial: {
    ...nullableCodec(logs),
    write: (writer, value) => logs.write(writer, value ?? []),
    read: logs.read,
  },
  script,
  view,
  stops: tourStepsCodec,
}
