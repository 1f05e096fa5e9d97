import { assert } from '../base/assert.ts'
import { type ByteReader, type ByteWriter, Unreadable } from './bytes.ts'
import { at, type Fault, fault, quoted } from './fault.ts'

/** One kind of value in a scenario: what it may be, how links hold it, and which servers it names. */
export interface Part<T> {
  /** What is wrong with a value from outside; `null` if it is a T. */
  faultIn(value: unknown): Fault | null
  write(to: ByteWriter, value: T): void
  /** What the bytes say, still to be checked. */
  read(from: ByteReader): unknown
  serversIn(value: T): readonly number[]
}

export const whole = <T extends number>(min: number, max: number): Part<T> => ({
  faultIn(value) {
    const fits = Number.isInteger(value) && (value as number) >= min && (value as number) <= max
    return fits ? null : fault(`must be a whole number from ${min} to ${max}`)
  },
  write: (to, value) => void to.varint(value),
  read: (from) => from.varint(),
  serversIn: () => [],
})

export const time = <T extends number>(min: number, max: number): Part<T> => ({
  ...whole(min, max),
  write: (to, value) => void to.time(value),
  read: (from) => from.time(),
})

export const flag: Part<boolean> = {
  faultIn: (value) => (typeof value === 'boolean' ? null : fault('must be true or false')),
  write: (to, value) => void to.varint(value ? 1 : 0),
  read: (from) => from.varint() === 1,
  serversIn: () => [],
}

/** `fits` says which texts it may be, and `rule` the same in words. */
export const text = (fits: (value: string) => boolean, rule: string): Part<string> => ({
  faultIn: (value) => (typeof value === 'string' && fits(value) ? null : fault(rule)),
  write: (to, value) => void to.text(value),
  read: (from) => from.text(),
  serversIn: () => [],
})

/** One of a few words. Links name it by its place, so their order never changes. */
export const oneOf = <T extends string>(words: readonly T[]): Part<T> => ({
  faultIn: (value) =>
    words.some((word) => word === value) ? null : fault(`must be one of ${words.join(', ')}`),
  write: (to, value) => void to.varint(words.indexOf(value)),
  read: (from) => words[from.varint()] ?? newer(),
  serversIn: () => [],
})

export const orNull = <T>(part: Part<T>): Part<T | null> => ({
  faultIn: (value) => (value === null ? null : part.faultIn(value)),
  write(to, value) {
    to.varint(value === null ? 0 : 1)
    if (value !== null) part.write(to, value)
  },
  read: (from) => (from.varint() === 0 ? null : part.read(from)),
  serversIn: (value) => (value === null ? [] : part.serversIn(value)),
})

/** Takes one number in a link, where `orNull` takes two. */
export const wholeOrNull = <T extends number>(part: Part<T>): Part<T | null> => ({
  ...orNull(part),
  write: (to, value) => void to.varint(value === null ? 0 : value + 1),
  read(from) {
    const value = from.varint()
    return value === 0 ? null : value - 1
  },
})

export const list = <T>(item: Part<T>, most: number): Part<readonly T[]> => ({
  faultIn(value) {
    if (!Array.isArray(value)) return fault('must be a list')
    if (value.length > most) return fault(`must have at most ${most} items`)
    for (const [i, one] of value.entries()) {
      const found = item.faultIn(one)
      if (found !== null) return at(i, found)
    }
    return null
  },
  write(to, values) {
    to.varint(values.length)
    for (const value of values) item.write(to, value)
  },
  read(from) {
    const values: unknown[] = []
    for (let left = from.varint(); left > 0; left--) values.push(item.read(from))
    return values
  },
  serversIn: (values) => values.flatMap((value) => item.serversIn(value)),
})

export type Fields<T> = { readonly [Name in keyof T]: Part<T[Name]> }

/** An object with these fields and no others. Links hold them in this order, which never changes. */
export function record<T extends object>(fields: Fields<T>): Part<T> {
  const all = Object.entries(fields) as [keyof T & string, Part<T[keyof T]>][]
  return {
    faultIn: (value) => faultInFields(value, fields, Object.keys(fields)),
    write(to, value) {
      for (const [name, part] of all) part.write(to, value[name])
    },
    read: (from) => Object.fromEntries(all.map(([name, part]) => [name, part.read(from)])),
    serversIn: (value) => all.flatMap(([name, part]) => part.serversIn(value[name])),
  }
}

/** What is wrong with an object that may have some fields and must have the `required` ones. */
export function faultInFields<T>(
  value: unknown,
  fields: Fields<T>,
  required: readonly string[],
): Fault | null {
  if (!isObject(value)) return fault('must be an object')
  const missing = required.find((name) => !Object.hasOwn(value, name))
  if (missing !== undefined) return at(missing, fault('is missing'))
  for (const [name, inner] of Object.entries(value)) {
    if (!Object.hasOwn(fields, name)) return fault(`has a field that is not known, ${quoted(name)}`)
    const found = fields[name as keyof T].faultIn(inner)
    if (found !== null) return at(name, found)
  }
  return null
}

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

type Kinded = { readonly kind: string }
type OfKind<T extends Kinded, Kind> = Omit<Extract<T, { readonly kind: Kind }>, 'kind'>

/** For each kind the number that stands for it in links, which is never given to another, and its fields. */
export type Kinds<T extends Kinded> = {
  readonly [Kind in T['kind']]: readonly [number: number, fields: Fields<OfKind<T, Kind>>]
}

export interface Union<T> extends Part<T> {
  /** Reads what follows a kind's number. */
  readFields(number: number, from: ByteReader): unknown
}

/**
 * An object whose `kind` decides its fields. Links may still hold a kind in the way it was written at `first`, under
 * another number.
 */
export function union<T extends Kinded>(
  what: string,
  kinds: Kinds<T>,
  first: Partial<Kinds<T>> = {},
): Union<T> {
  const listed = (some: object) =>
    Object.entries(some).map(([kind, [number, fields]]) => ({ kind, number, part: record<object>(fields) }))
  const [now, before] = [listed(kinds), listed(first)]
  const byKind = new Map(now.map((one) => [one.kind, one]))
  const byNumber = new Map([...now, ...before].map((one) => [one.number, one]))
  assert(byNumber.size === now.length + before.length, `no number of a kind of ${what} is used twice`)
  const known = ({ kind }: T) => {
    const one = byKind.get(kind)
    assert(one !== undefined, `there is the ${what} ${kind}`)
    return one
  }
  const readFields = (number: number, from: ByteReader) => {
    const { kind, part } = byNumber.get(number) ?? newer()
    return { kind, ...(part.read(from) as object) }
  }
  return {
    faultIn(value) {
      if (!isObject(value)) return fault('must be an object')
      const { kind, ...fields } = value
      if (typeof kind !== 'string') return at('kind', fault(`must name a kind of ${what}`))
      const one = byKind.get(kind)
      return one === undefined
        ? at('kind', fault(`there is no ${what} ${quoted(kind)}`))
        : one.part.faultIn(fields)
    },
    write(to, value) {
      const { number, part } = known(value)
      part.write(to.varint(number), value)
    },
    read: (from) => readFields(from.varint(), from),
    readFields,
    serversIn: (value) => known(value).part.serversIn(value),
  }
}

/** Only a later version can have written what is not known here. */
function newer(): never {
  throw new Unreadable('newer')
}
