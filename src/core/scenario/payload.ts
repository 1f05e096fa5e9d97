import { ByteReader, ByteWriter, DecodeError } from './bytes.ts'
import type { Codec } from './part.ts'
import { SCENARIO_FORMAT_DEFAULTS, type Scenario } from './scenario.ts'
import { SCENARIO_FIELD_CODECS } from './shape.ts'

/**
 * A scenario is encoded as tagged fields in any order, omitting those with default values. Give a new field a
 * new tag, and never change an existing tag or default.
 */
const FIELD_TAGS: { readonly [Name in keyof Scenario]: number } = {
  engine: 1,
  seed: 2,
  servers: 3,
  name: 4,
  settings: 5,
  initial: 6,
  script: 7,
  view: 8,
  stops: 10,
}
const STATE_HASH_TAG = 9
const FIELD_NAMES = Object.keys(FIELD_TAGS) as (keyof Scenario)[]

/** Links without an engine version were created by version 1. */
const OMITTED_VALUES: Partial<Scenario> = { engine: 1, ...SCENARIO_FORMAT_DEFAULTS }

/**
 * Encodes a scenario in the binary link format. `stateHash` is the world's hash at `scenario.view`, or
 * `null`.
 */
export function encodeScenarioBytes(scenario: Scenario, stateHash: number | null): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter()
  for (const name of FIELD_NAMES) {
    if (JSON.stringify(scenario[name]) === JSON.stringify(OMITTED_VALUES[name])) continue
    const codec = SCENARIO_FIELD_CODECS[name] as Codec<unknown>
    codec.write(writer.varint(FIELD_TAGS[name]), scenario[name])
  }
  if (stateHash !== null) writer.varint(STATE_HASH_TAG).uint32(stateHash)
  return writer.toBytes()
}

/**
 * Decodes the binary link format. The caller must still validate the scenario.
 * @throws DecodeError if the bytes are malformed or come from a newer version.
 */
export function decodeScenarioBytes(bytes: Uint8Array): { scenario: unknown; stateHash: number | null } {
  const reader = new ByteReader(bytes)
  const scenario: Record<string, unknown> = { ...OMITTED_VALUES }
  let stateHash: number | null = null
  while (!reader.atEnd) {
    const number = reader.varint()
    const name = FIELD_NAMES.find((one) => FIELD_TAGS[one] === number)
    if (name !== undefined) scenario[name] = SCENARIO_FIELD_CODECS[name].read(reader)
    else if (number === STATE_HASH_TAG) stateHash = reader.uint32()
    else throw new DecodeError('newer')
  }
  return { scenario, stateHash }
}
