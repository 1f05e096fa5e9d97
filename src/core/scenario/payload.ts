import { ByteReader, ByteWriter, Unreadable } from './bytes.ts'
import type { Part } from './part.ts'
import { type Scenario, USUAL } from './scenario.ts'
import { SCENARIO } from './shape.ts'

/**
 * A scenario as bytes: numbered fields in any order, each left out where it has its usual value. A new field gets a new
 * number; what a number means, and what is usual, never changes.
 */
const NUMBERS: { readonly [Name in keyof Scenario]: number } = {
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
const STATE_HASH = 9
const NAMES = Object.keys(NUMBERS) as (keyof Scenario)[]

/** Links without an engine were made by the first. */
const LEFT_OUT: Partial<Scenario> = { engine: 1, ...USUAL }

/** `stateHash` is that of the world at the view's position, for the reader to compare; `null` if it is not known. */
export function writePayload(scenario: Scenario, stateHash: number | null): Uint8Array<ArrayBuffer> {
  const to = new ByteWriter()
  for (const name of NAMES) {
    if (JSON.stringify(scenario[name]) === JSON.stringify(LEFT_OUT[name])) continue
    const part = SCENARIO[name] as Part<unknown>
    part.write(to.varint(NUMBERS[name]), scenario[name])
  }
  if (stateHash !== null) to.varint(STATE_HASH).uint32(stateHash)
  return to.done()
}

/** What the bytes say, still to be checked. Throws Unreadable where they say nothing. */
export function readPayload(bytes: Uint8Array): { scenario: unknown; stateHash: number | null } {
  const from = new ByteReader(bytes)
  const scenario: Record<string, unknown> = { ...LEFT_OUT }
  let stateHash: number | null = null
  while (!from.atEnd) {
    const number = from.varint()
    const name = NAMES.find((one) => NUMBERS[one] === number)
    if (name !== undefined) scenario[name] = SCENARIO[name].read(from)
    else if (number === STATE_HASH) stateHash = from.uint32()
    else throw new Unreadable('newer')
  }
  return { scenario, stateHash }
}
