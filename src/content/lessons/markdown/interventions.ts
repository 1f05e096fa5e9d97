// How interventions are written in a lesson. The syntax follows from `INTERVENTION_SCHEMAS`, so a new kind of
// intervention needs no code here unless it has a new type of field.

import type { ServerId } from '#core/base/ids.ts'
import { interventionCodec } from '#core/scenario/intervention-codec.ts'
import {
  INTERVENTION_SCHEMAS,
  type Intervention,
  type InterventionFieldTypes,
} from '#core/simulation/model/script.ts'
import type { ClientPlace } from '#core/simulation/model/topology.ts'
import { MarkdownError } from './error.ts'
import {
  booleanSyntax,
  choiceSyntax,
  describeIssue,
  expected,
  integerSyntax,
  listSyntax,
  nullableSyntax,
  objectSyntax,
  patternSyntax,
  readMap,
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

/** Servers with `|` between the groups, such as `S1 S2 | S3`. */
const groupsSyntax: Syntax<readonly (readonly ServerId[])[]> = {
  read: (node) =>
    textSyntax
      .read(node)
      .split('|')
      .map((group) => (group.match(/\S+/g) ?? []).map((value) => serverSyntax.read({ ...node, value }))),
  write: (groups) => groups.map((group) => group.map(serverSyntax.write).join(' ')).join(' | '),
}

const clientPlaceSyntax: Syntax<ClientPlace> = {
  read: (node) =>
    /^S\d$/.test(textSyntax.read(node))
      ? { kind: 'server', server: serverSyntax.read(node) }
      : { kind: 'site', site: textSyntax.read(node) },
  write: (place) => (place.kind === 'site' ? place.site : serverSyntax.write(place.server)),
}

const messageValueSyntax = patternSyntax<number | boolean>(
  /^(\d{1,10}|true|false)$/,
  '3',
  (text) => JSON.parse(text),
  String,
)

/** The syntax of each type of field. Ranges and the names of variables are checked afterward, by `interventionCodec`. */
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

const OPTIONAL_FIELDS: Partial<Record<Intervention['kind'], Record<string, Syntax<unknown>>>> = {
  Command: { once: booleanSyntax },
  SetVariable: { peer: serverSyntax },
}

/** Returns the name of a kind of intervention in a lesson: `time-out` for `TimeOut`, and the UI's word for `Mend`. */
const formatInterventionKind = (kind: Intervention['kind']): string =>
  kind === 'Mend' ? 'restore' : kind.replace(/(?<!^)[A-Z]/g, '-$&').toLowerCase()

const KINDS_BY_NAME = new Map(
  (Object.keys(INTERVENTION_SCHEMAS) as Intervention['kind'][]).map((kind) => [
    formatInterventionKind(kind),
    kind,
  ]),
)

const listFields = (kind: Intervention['kind']) =>
  Object.entries<FieldType>(INTERVENTION_SCHEMAS[kind][1]).map(([name, type]) => ({
    name,
    syntax: FIELD_SYNTAXES[type],
  }))

const createFieldsSyntax = (kind: Intervention['kind']) => {
  const fields = listFields(kind)
  return objectSyntax<Record<string, unknown>>(
    { ...Object.fromEntries(fields.map(({ name, syntax }) => [name, syntax])), ...OPTIONAL_FIELDS[kind] },
    fields.map(({ name }) => name),
  )
}

const COMMAND_VERBS = ['put', 'get', 'delete', 'increment', 'cas']
const COMMAND_PATTERN = /^(.+?)(?: to (S\d))?( once)?$/
/** A word, or a number with its unit. */
const ARGUMENT_PATTERN = /[\d.]+ m?s\b|\S+/g

/**
 * An intervention. Simple ones are a name and its arguments (`crash S1`, `delay S1>S2#4 50 ms`) or a command
 * (`put x 3 to S1`). Any can be a map (`{change-members: {add: [S4], remove: []}}`, `{change: {preVote: true}}`).
 */
export const interventionSyntax: Syntax<Intervention> = {
  read(node) {
    const intervention = (
      typeof node.value === 'string' ? readWords(node, node.value) : readFields(node)
    ) as Intervention
    const issue = interventionCodec.validate(intervention)
    if (issue === null) return intervention
    const field = listFields(intervention.kind).find(({ name }) => name === issue.path.join())
    const name = typeof node.value === 'string' && issue.range !== undefined && { name: node.value }
    throw new MarkdownError(
      node.line,
      describeIssue(issue, { ...name, syntax: field?.syntax as Syntax<number> | undefined }),
    )
  },
  write(intervention) {
    if (intervention.kind === 'Command') {
      const { command, server, once } = intervention
      const words = commandSyntax.write(command)
      // A key or a value can look like a suffix, as in `put x once`.
      if (COMMAND_PATTERN.exec(`${words}`)?.[1] !== words)
        return { command: createFieldsSyntax('Command').write({ ...intervention }) }
      return `${words}${server === null ? '' : ` to S${server}`}${once ? ' once' : ''}`
    }
    const name = formatInterventionKind(intervention.kind)
    const fields = createFieldsSyntax(intervention.kind).write({ ...intervention })
    const values = Object.values(fields)
    if (values.length === 1 && typeof values[0] === 'string') return `${name} ${values[0]}`
    const isWord = (value: YamlData) =>
      typeof value === 'string' && value.match(ARGUMENT_PATTERN)?.length === 1
    if (values.length === listFields(intervention.kind).length && values.every(isWord))
      return [name, ...values].join(' ')
    return { [name]: values.length === 1 ? (values[0] ?? '') : fields }
  },
}

const findKind = (line: number, name: string) =>
  KINDS_BY_NAME.get(name) ?? unknownName(line, name, [...KINDS_BY_NAME.keys(), ...COMMAND_VERBS])

function readWords(node: YamlNode, text: string): unknown {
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
  const values = fields.length === 1 && args.length > 1 ? [args.join(' ')] : args
  if (values.length !== fields.length)
    expected(node, [name, ...fields.map((field) => field.name.toUpperCase())].join(' '))
  return {
    kind,
    ...Object.fromEntries(fields.map(({ name, syntax }, i) => [name, syntax.read(word(values[i]))])),
  }
}

function readFields(node: YamlNode): unknown {
  const [entry, ...others] = Array.isArray(node.value) ? [] : readMap(node)
  if (entry === undefined || others.length > 0) return expected(node, 'crash S1')
  const [name, value] = entry
  const kind = findKind(value.line, name)
  const [only, ...rest] = listFields(kind)
  return only !== undefined && rest.length === 0
    ? { kind, [only.name]: only.syntax.read(value) }
    : { kind, ...createFieldsSyntax(kind).read(value) }
}
