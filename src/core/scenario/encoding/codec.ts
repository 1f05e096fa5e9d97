import { assert } from '../../base/assert.ts'
import { revealInvisibleChars } from '../../base/visible.ts'
import { type ByteReader, type ByteWriter, DecodeError } from './bytes.ts'

/** Validates values of type `T` and converts them to and from the binary format of share URLs. */
export interface Codec<T> {
  /** Returns the first problem in an untrusted value, or `null` if it is a valid `T`. */
  validate(value: unknown): ValidationIssue | null
  write(writer: ByteWriter, value: T): void
  /**
   * Decodes a value, which the caller must still validate.
   * @throws DecodeError if the bytes are malformed.
   */
  read(reader: ByteReader): unknown
  /** Returns the server IDs in a value, so that validation can check that they exist. */
  referencedServers(value: T): readonly number[]
}

/** Creates a codec for integers from `min` to `max` inclusive, encoded as unsigned varints. */
export const integerCodec = <T extends number>(min: number, max: number): Codec<T> => ({
  validate(value) {
    const isValid = Number.isInteger(value) && (value as number) >= min && (value as number) <= max
    return isValid ? null : createValidationIssue(`must be a whole number from ${min} to ${max}`)
  },
  write: (writer, value) => void writer.varint(value),
  read: (reader) => reader.varint(),
  referencedServers: () => [],
})

/** Creates a codec for times from `min` to `max` µs. Whole milliseconds take fewer bytes. */
export const microsCodec = <T extends number>(min: number, max: number): Codec<T> => ({
  ...integerCodec(min, max),
  write: (writer, value) => void writer.time(value),
  read: (reader) => reader.time(),
})

/** Validates a boolean and encodes it as one byte. */
export const booleanCodec: Codec<boolean> = {
  validate: (value) => (typeof value === 'boolean' ? null : createValidationIssue('must be true or false')),
  write: (writer, value) => void writer.varint(value ? 1 : 0),
  read: (reader) => reader.varint() === 1,
  referencedServers: () => [],
}

/**
 * Creates a codec for strings that satisfy `isValid`. `rule` is the error text, such as "must not be empty".
 */
export const stringCodec = (isValid: (value: string) => boolean, rule: string): Codec<string> => ({
  validate: (value) => (typeof value === 'string' && isValid(value) ? null : createValidationIssue(rule)),
  write: (writer, value) => void writer.text(value),
  read: (reader) => reader.text(),
  referencedServers: () => [],
})

/**
 * Creates a codec for one of a fixed list of strings. Share URLs store the index, so never reorder `options`.
 */
export const enumCodec = <T extends string>(options: readonly T[]): Codec<T> => ({
  validate: (value) =>
    options.some((option) => option === value)
      ? null
      : createValidationIssue(`must be one of ${options.join(', ')}`),
  write: (writer, value) => void writer.varint(options.indexOf(value)),
  read: (reader) => options[reader.varint()] ?? throwNewerVersion(),
  referencedServers: () => [],
})

/** Extends a codec to accept `null`, using one extra byte. */
export const nullableCodec = <T>(codec: Codec<T>): Codec<T | null> => ({
  validate: (value) => (value === null ? null : codec.validate(value)),
  write(writer, value) {
    writer.varint(value === null ? 0 : 1)
    if (value !== null) codec.write(writer, value)
  },
  read: (reader) => (reader.varint() === 0 ? null : codec.read(reader)),
  referencedServers: (value) => (value === null ? [] : codec.referencedServers(value)),
})

/** Extends an integer codec to accept `null` without an extra byte: `null` is stored as 0, and n as n + 1. */
export const nullableIntegerCodec = <T extends number>(codec: Codec<T>): Codec<T | null> => ({
  ...nullableCodec(codec),
  write: (writer, value) => void writer.varint(value === null ? 0 : value + 1),
  read(reader) {
    const value = reader.varint()
    return value === 0 ? null : value - 1
  },
})

/** Creates a codec for arrays of up to `maxLength` items, encoded with a length prefix. */
export const arrayCodec = <T>(item: Codec<T>, maxLength: number): Codec<readonly T[]> => ({
  validate(value) {
    if (!Array.isArray(value)) return createValidationIssue('must be a list')
    if (value.length > maxLength) return createValidationIssue(`must have at most ${maxLength} items`)
    for (const [i, element] of value.entries()) {
      const issue = item.validate(element)
      if (issue !== null) return nestIssue(i, issue)
    }
    return null
  },
  write(writer, values) {
    writer.varint(values.length)
    for (const value of values) item.write(writer, value)
  },
  read(reader) {
    const values: unknown[] = []
    for (let left = reader.varint(); left > 0; left--) values.push(item.read(reader))
    return values
  },
  referencedServers: (values) => values.flatMap((value) => item.referencedServers(value)),
})

/** A codec for each field of the object type `T`. */
export type FieldCodecs<T> = { readonly [Name in keyof T]: Codec<T[Name]> }

/**
 * Creates a codec for objects with exactly these fields. Share URLs store them in order, so never reorder
 * `fields`.
 */
export function objectCodec<T extends object>(fields: FieldCodecs<T>): Codec<T> {
  const all = Object.entries(fields) as [keyof T & string, Codec<T[keyof T]>][]
  return {
    validate: (value) => validateFields(value, fields, Object.keys(fields)),
    write(writer, value) {
      for (const [name, codec] of all) codec.write(writer, value[name])
    },
    read: (reader) => Object.fromEntries(all.map(([name, codec]) => [name, codec.read(reader)])),
    referencedServers: (value) => all.flatMap(([name, codec]) => codec.referencedServers(value[name])),
  }
}

/** Checks an object for unknown, missing and invalid fields. Returns the first problem, or `null`. */
export function validateFields<T>(
  value: unknown,
  fields: FieldCodecs<T>,
  required: readonly string[],
): ValidationIssue | null {
  if (!isJsonObject(value)) return createValidationIssue('must be an object')
  const missing = required.find((name) => !Object.hasOwn(value, name))
  if (missing !== undefined) return nestIssue(missing, createValidationIssue('is missing'))
  for (const [name, inner] of Object.entries(value)) {
    if (!Object.hasOwn(fields, name))
      return createValidationIssue(`has a field that is not known, ${quoted(name)}`)
    const issue = fields[name as keyof T].validate(inner)
    if (issue !== null) return nestIssue(name, issue)
  }
  return null
}

/** Whether a value is an object other than `null` or an array. */
export const isJsonObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

type Tagged = { readonly kind: string }
type OfKind<T extends Tagged, Kind> = Omit<Extract<T, { readonly kind: Kind }>, 'kind'>

/**
 * How to encode each variant of a union: a number that identifies it, and a codec for each field. Share URLs
 * store these numbers, so never reuse one.
 */
export type UnionVariantCodecs<T extends Tagged> = {
  readonly [Kind in T['kind']]: readonly [number: number, fields: FieldCodecs<OfKind<T, Kind>>]
}

interface UnionCodec<T> extends Codec<T> {
  /** Decodes the fields of a union variant, given the number that identifies the variant. */
  readFields(number: number, reader: ByteReader): unknown
}

/**
 * Creates a codec for a union discriminated by `kind`. `typeName` appears in error messages. `legacyKinds`
 * lists older encodings that are still read but no longer written.
 */
export function taggedUnionCodec<T extends Tagged>(
  typeName: string,
  kinds: UnionVariantCodecs<T>,
  legacyKinds: Partial<UnionVariantCodecs<T>> = {},
): UnionCodec<T> {
  const listVariants = (codecs: object) =>
    Object.entries(codecs).map(([kind, [number, fields]]) => ({
      kind,
      number,
      codec: objectCodec<object>(fields),
    }))
  const [current, legacy] = [listVariants(kinds), listVariants(legacyKinds)]
  const byKind = new Map(current.map((variant) => [variant.kind, variant]))
  const byNumber = new Map([...current, ...legacy].map((variant) => [variant.number, variant]))
  assert(byNumber.size === current.length + legacy.length, `no number of a kind of ${typeName} is used twice`)
  const variantOf = ({ kind }: T) => {
    const variant = byKind.get(kind)
    assert(variant !== undefined, `there is the ${typeName} ${kind}`)
    return variant
  }
  const readFields = (number: number, reader: ByteReader) => {
    const { kind, codec } = byNumber.get(number) ?? throwNewerVersion()
    return { kind, ...(codec.read(reader) as object) }
  }
  return {
    validate(value) {
      if (!isJsonObject(value)) return createValidationIssue('must be an object')
      const { kind, ...fields } = value
      if (typeof kind !== 'string')
        return nestIssue('kind', createValidationIssue(`must name a kind of ${typeName}`))
      const variant = byKind.get(kind)
      return variant === undefined
        ? nestIssue('kind', createValidationIssue(`there is no ${typeName} ${quoted(kind)}`))
        : variant.codec.validate(fields)
    },
    write(writer, value) {
      const { number, codec } = variantOf(value)
      codec.write(writer.varint(number), value)
    },
    read: (reader) => readFields(reader.varint(), reader),
    readFields,
    referencedServers: (value) => variantOf(value).codec.referencedServers(value),
  }
}

/** Throws the `DecodeError` for an unknown tag, which a newer version of the app must have written. */
function throwNewerVersion(): never {
  throw new DecodeError('newer')
}

/** A problem in untrusted input: the path to the invalid field, and a message such as "must be a list". */
interface ValidationIssue {
  readonly path: readonly (string | number)[]
  readonly text: string
}

/** Creates a validation error that applies to a whole value rather than to one of its fields. */
export const createValidationIssue = (text: string): ValidationIssue => ({ path: [], text })

/** Prepends a field name or array index to an issue's path. */
const nestIssue = (location: string | number, { path, text }: ValidationIssue): ValidationIssue => ({
  path: [location, ...path],
  text,
})

/** Quotes untrusted text for an error message, truncating it and replacing invisible characters. */
const quoted = (text: string): string => `"${revealInvisibleChars(text.slice(0, 40))}"`

/** Formats an issue for the user, as in "Script line 3: act.server must be a whole number from 1 to 9." */
export function formatValidationIssue({ path, text }: ValidationIssue): string {
  const [location, rest] = splitLocation(path)
  const field = rest.map((part) => (typeof part === 'number' ? `[${part + 1}]` : `.${part}`)).join('')
  const fieldPath = field.replace(/^\./, '')
  const colon = text.startsWith('there is') ? ':' : ''
  if (location === '') return `${fieldPath || 'It'}${colon} ${text}.`
  return `${location}${fieldPath === '' ? ' ' : `: ${fieldPath}${colon} `}${text}.`
}

function splitLocation(path: ValidationIssue['path']): [place: string, rest: ValidationIssue['path']] {
  const [list, i, inner, j] = path
  if (typeof i !== 'number') return ['', path]
  if (list === 'script') return [`Script line ${i + 1}`, path.slice(2)]
  if (list === 'stops') return [`Stop ${i + 1}`, path.slice(2)]
  if (inner === 'log' && typeof j === 'number')
    return [`Initial log of S${i + 1}, entry ${j + 1}`, path.slice(4)]
  return [`Initial state of S${i + 1}`, path.slice(2)]
}
