// The syntax follows from `INTERVENTION_SCHEMAS`, so a new kind of intervention needs no code here unless it has a new
// type of field.

import { dequal } from 'dequal'
import type { ServerId } from '#core/base/ids.ts'
import { interventionCodec } from '#core/scenario/intervention-codec.ts'
import {
  INTERVENTION_SCHEMAS,
  type InterventionFieldTypes,
} from '#core/simulation/model/intervention-schemas.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'
import { MarkdownError } from './error.ts'
import {
  booleanSyntax,
  choiceSyntax,
  describeIssue,
  integerSyntax,
  listSyntax,
  nullableSyntax,
  objectSyntax,
  patternSyntax,
  readMap,
  rejectValue,
  type Syntax,
  textSyntax,
  unknownName,
} from './syntax.ts'
import {
  clientSyntax,
  commandSyntax,
  messageSyntax,
  serverSyntax,
  serversSyntax,
  settingsSyntax,
  timeSyntax,
} from './values.ts'
import type { YamlData, YamlNode } from './yaml.ts'

type FieldType = keyof InterventionFieldTypes

/** Valid values, which an error suggests to an author who has written something else. */
const EXAMPLES = { messageValue: '3', intervention: 'crash S1' }

/** Servers with `|` between the groups, such as `S1 S2 | S3`. */
const groupsSyntax: Syntax<readonly (readonly ServerId[])[]> = {
  read: (node) =>
    textSyntax
      .read(node)
      .split('|')
      .map((group) => (group.match(/\S+/g) ?? []).map((value) => serverSyntax.read({ ...node, value }))),
  write: (groups) => groups.map((group) => group.map(serverSyntax.write).join(' ')).join(' | '),
}

/** Where a client is in the network: next to a server, such as `S1`, or at the site with the given name. */
const clientPlaceSyntax: Syntax<ClientPlace> = {
  read: (node) =>
    /^S\d$/.test(textSyntax.read(node))
      ? { kind: 'server', server: serverSyntax.read(node) }
      : { kind: 'site', site: textSyntax.read(node) },
  write: (place) => (place.kind === 'site' ? place.site : serverSyntax.write(place.server)),
}

/** A new value for a field of a message: a number, `true` or `false`. */
const messageValueSyntax = patternSyntax<number | boolean>(
  /^(\d{1,10}|true|false)$/,
  EXAMPLES.messageValue,
  (text) => JSON.parse(text),
  String,
)

/** The syntax of each type of field. `interventionCodec` checks ranges and the names of variables afterward. */
const FIELD_SYNTAXES: Readonly<Record<FieldType, Syntax<unknown>>> = {
  server: serverSyntax,
  anyServer: nullableSyntax(serverSyntax),
  servers: serversSyntax,
  survivors: serversSyntax,
  groups: groupsSyntax,
  client: clientSyntax,
  serial: integerSyntax,
  command: commandSyntax,
  message: messageSyntax,
  time: timeSyntax,
  clockRate: integerSyntax,
  diskLatency: nullableSyntax(timeSyntax),
  storage: choiceSyntax(['vote', 'disk']),
  entryCount: integerSyntax,
  stallDuration: timeSyntax,
  settings: settingsSyntax,
  linkSettings: nullableSyntax(settingsSyntax),
  site: textSyntax,
  sites: listSyntax(objectSyntax({ name: textSyntax, servers: serversSyntax }, ['name', 'servers'])),
  siteLatency: timeSyntax,
  siteLatencies: listSyntax(listSyntax(timeSyntax)),
  clientPlace: nullableSyntax(clientPlaceSyntax),
  variable: textSyntax,
  variableValue: nullableSyntax(integerSyntax),
  index: integerSyntax,
  entries: listSyntax(objectSyntax({ term: integerSyntax, command: commandSyntax }, ['term'])),
  timeout: timeSyntax,
  messageField: textSyntax,
  messageValue: messageValueSyntax,
}

/** The fields that may be left out. `INTERVENTION_SCHEMAS` lists only the required ones. */
const OPTIONAL_FIELDS: Partial<Record<Intervention['kind'], Record<string, Syntax<unknown>>>> = {
  Command: { once: booleanSyntax },
  SetVariable: { peer: serverSyntax },
}

/** Returns the name of a kind of intervention in a lesson, such as `time-out`. `Mend` is `restore`, as in the UI. */
const formatInterventionKind = (kind: Intervention['kind']): string =>
  kind === 'Mend' ? 'restore' : kind.replace(/(?<!^)[A-Z]/g, '-$&').toLowerCase()

const KINDS_BY_NAME = new Map(
  (Object.keys(INTERVENTION_SCHEMAS) as Intervention['kind'][]).map((kind) => [
    formatInterventionKind(kind),
    kind,
  ]),
)

/** Lists the required fields of a kind of intervention, in the order in which they are written. */
function listFields(kind: Intervention['kind']) {
  const [_tag, fieldTypes] = INTERVENTION_SCHEMAS[kind]
  return Object.entries<FieldType>(fieldTypes).map(([name, type]) => ({ name, syntax: FIELD_SYNTAXES[type] }))
}

/** Returns the syntax of the map that holds all fields of a kind of intervention, including the optional ones. */
const createFieldsSyntax = (kind: Intervention['kind']) => {
  const fields = listFields(kind)
  return objectSyntax<Record<string, unknown>>(
    { ...Object.fromEntries(fields.map(({ name, syntax }) => [name, syntax])), ...OPTIONAL_FIELDS[kind] },
    fields.map(({ name }) => name),
  )
}

const COMMAND_VERBS = ['put', 'get', 'delete', 'increment', 'cas']
/** Splits `put x 3 to S1 once` into the command and its two optional suffixes. */
const COMMAND_PATTERN = /^(.+?)(?: to (S\d))?( once)?$/
/** A word, or a number with its unit. */
const ARGUMENT_PATTERN = /[\d.]+ m?s\b|\S+/g

/**
 * An intervention, in one of two forms:
 * - The short form is a name and its arguments (`crash S1`, `delay S1>S2#4 50 ms`), or a command (`put x 3 to S1`).
 *   `S1>S2#4` is the fourth message from S1 to S2.
 * - The map form fits every kind: `{change-members: {add: [S4], remove: []}}`, `{change: {preVote: true}}`.
 */
export const interventionSyntax: Syntax<Intervention> = {
  read(node) {
    const intervention = (
      typeof node.value === 'string' ? readShortForm(node, node.value) : readMapForm(node)
    ) as Intervention
    const issue = interventionCodec.validate(intervention)
    if (issue === null) return intervention
    const invalidField = listFields(intervention.kind).find(({ name }) => dequal(issue.path, [name]))
    // The syntax is used only to write the limits of a number that is out of range.
    const syntax = invalidField?.syntax as Syntax<number> | undefined
    // The short form has no field names, so an error about a number's range quotes the whole intervention.
    if (typeof node.value === 'string' && issue.range !== undefined)
      throw new MarkdownError(node.line, describeIssue(issue, { name: node.value, syntax }))
    throw new MarkdownError(node.line, describeIssue(issue, { syntax }))
  },
  write: (intervention) =>
    intervention.kind === 'Command' ? writeCommand(intervention) : writeNamedIntervention(intervention),
}

function writeCommand(intervention: Extract<Intervention, { kind: 'Command' }>): YamlData {
  const { command, server, once } = intervention
  const words = commandSyntax.write(command)
  // If a key or a value would be read as a suffix, as in `put x once`, the command is written as a map instead.
  const wordsWithoutSuffixes = COMMAND_PATTERN.exec(`${words}`)?.[1]
  const isAmbiguous = wordsWithoutSuffixes !== words
  if (isAmbiguous) return { command: createFieldsSyntax('Command').write({ ...intervention }) }
  return `${words}${server === null ? '' : ` to S${server}`}${once ? ' once' : ''}`
}

/** Writes an intervention as its name and arguments if those can be read back, and otherwise as a map. */
function writeNamedIntervention(intervention: Intervention): YamlData {
  const name = formatInterventionKind(intervention.kind)
  const fields = createFieldsSyntax(intervention.kind).write({ ...intervention })
  const values = Object.values(fields)
  // A single text may have any number of words: `partition S1 S2 | S3`.
  if (values.length === 1 && typeof values[0] === 'string' && values[0] !== '') return `${name} ${values[0]}`
  // Several values are told apart by position, so each must be one argument: `cut S1 S2`.
  const hasOnlyRequiredFields = values.length === listFields(intervention.kind).length
  if (hasOnlyRequiredFields && values.every(isOneArgument)) return [name, ...values].join(' ')
  // In the map form, a single value needs no field name: `{change: {preVote: true}}`.
  return { [name]: values.length === 1 ? (values[0] ?? '') : fields }
}

const isOneArgument = (value: YamlData): boolean =>
  typeof value === 'string' && value.match(ARGUMENT_PATTERN)?.length === 1

const findKind = (line: number, name: string) =>
  KINDS_BY_NAME.get(name) ?? unknownName(line, name, [...KINDS_BY_NAME.keys(), ...COMMAND_VERBS])

/** Reads the short form, such as `crash S1` or `put x 3 to S1`. The caller validates the result. */
function readShortForm(node: YamlNode, text: string): unknown {
  const word = (value = '') => ({ line: node.line, value })
  const [name = '', ...args] = text.match(ARGUMENT_PATTERN) ?? []
  if (COMMAND_VERBS.includes(name)) {
    const [, command, server, once] = COMMAND_PATTERN.exec(text) ?? []
    return {
      kind: 'Command',
      server: server === undefined ? null : serverSyntax.read(word(server)),
      command: commandSyntax.read(word(command)),
      ...(once === undefined ? {} : { once: true }),
    }
  }
  const kind = findKind(node.line, name)
  const fields = listFields(kind)
  // A single field takes all of the words, as in `partition S1 S2 | S3`.
  const values = fields.length === 1 && args.length > 1 ? [args.join(' ')] : args
  if (values.length !== fields.length)
    rejectValue(node, [name, ...fields.map((field) => field.name.toUpperCase())].join(' '))
  return {
    kind,
    ...Object.fromEntries(fields.map(({ name, syntax }, i) => [name, syntax.read(word(values[i]))])),
  }
}

/** Reads the map form, `{name: fields}`, or `{name: value}` for a single field. The caller validates the result. */
function readMapForm(node: YamlNode): unknown {
  const [entry, ...others] = Array.isArray(node.value) ? [] : readMap(node)
  if (entry === undefined || others.length > 0) return rejectValue(node, EXAMPLES.intervention)
  const [name, value] = entry
  const kind = findKind(value.line, name)
  const [firstField, ...otherFields] = listFields(kind)
  return firstField !== undefined && otherFields.length === 0
    ? { kind, [firstField.name]: firstField.syntax.read(value) }
    : { kind, ...createFieldsSyntax(kind).read(value) }
}
