import {
  type ClientId,
  isServer,
  type LogIndex,
  MAX_MESSAGE_COPIES,
  MAX_SERVERS,
  type Micros,
  type NodeId,
  type ServerId,
  type Term,
} from '../base/ids.ts'
import { revealInvisibleChars } from '../base/visible.ts'
import { BUG_IDS, BUG_TRAITS } from '../bugs/bugs.ts'
import { t } from '../i18n/translate.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'
import { NETWORK_LINK_SETTING_KEYS } from '../simulation/cluster/network.ts'
import {
  EDITABLE_VARIABLES,
  type EditableVariable,
  type EditedEntry,
  isBooleanField,
  isLeaderVariable,
  MAX_EDITED_ENTRIES,
  MAX_EDITED_NUMBER,
  MAX_EDITED_TIMEOUT,
  MESSAGE_FIELDS,
} from '../simulation/model/edit.ts'
import {
  INTERVENTION_SCHEMAS,
  type Intervention,
  type InterventionFieldTypes,
  type MessageId,
} from '../simulation/model/script.ts'
import {
  BASIC_CLUSTER_SETTINGS,
  type NetworkLinkSettings,
  type Settings,
} from '../simulation/model/settings.ts'
import { type ClientPlace, MAX_SITE_LATENCY, MAX_SITES, type Site } from '../simulation/model/topology.ts'
import { DecodeError } from './encoding/bytes.ts'
import {
  arrayCodec,
  booleanCodec,
  type Codec,
  createValidationIssue,
  enumCodec,
  type FieldCodecs,
  integerCodec,
  isJsonObject,
  microsCodec,
  nullableCodec,
  nullableIntegerCodec,
  objectCodec,
  stringCodec,
  taggedUnionCodec,
  type UnionVariantCodecs,
  validateFields,
} from './encoding/codec.ts'
import { diffSettings, type SettingRow } from './settings/definition.ts'
import { SETTING_TABLE } from './settings/table.ts'
import { REMOVED_BUG_NUMBERS } from './upgrade.ts'

/** Every setting with its tag and codec, in the order in which links list them. */
const ENCODED_SETTINGS = [
  ...SETTING_TABLE.map((row) => ({ key: row.key, number: row.number, codec: codecForSetting(row) })),
  ...BUG_IDS.map((key) => ({ key, number: BUG_TRAITS[key].number, codec: booleanCodec })),
]

/** Removed bugs are still read, so that `validateScenario` can say what a link needs. */
const READABLE_SETTINGS = [
  ...ENCODED_SETTINGS,
  ...Object.entries(REMOVED_BUG_NUMBERS).map(([key, number]) => ({ key, number, codec: booleanCodec })),
]

const settingCodecs = Object.fromEntries(
  ENCODED_SETTINGS.map(({ key, codec }) => [key, codec]),
) as FieldCodecs<Settings>

function codecForSetting(row: SettingRow): Codec<never> {
  if (row.kind === 'switch') return booleanCodec
  if (row.kind === 'choice') return enumCodec(row.choices.map(({ value }) => value))
  return row.kind === 'time' ? microsCodec(row.min, row.max) : integerCodec(row.min, row.max)
}

/** Encodes a subset of the settings as a count followed by tag-value pairs. */
const partialSettingsCodec: Codec<Partial<Settings>> = {
  validate: (value) => validateFields(value, settingCodecs, []),
  write(writer, settings) {
    const given = ENCODED_SETTINGS.filter(({ key }) => settings[key] !== undefined)
    writer.varint(given.length)
    for (const { number, key } of given)
      (settingCodecs[key] as Codec<unknown>).write(writer.varint(number), settings[key])
  },
  read(reader) {
    const settings: Record<string, unknown> = {}
    for (let left = reader.varint(); left > 0; left--) {
      const number = reader.varint()
      const row = READABLE_SETTINGS.find((definition) => definition.number === number)
      if (row === undefined) throw new DecodeError('newer')
      settings[row.key] = row.codec.read(reader)
    }
    return settings
  },
  referencedServers: () => [],
}

/**
 * Validates a complete `Settings` object and encodes only the values that differ from
 * `BASIC_CLUSTER_SETTINGS`.
 */
export const settingsCodec: Codec<Settings> = {
  validate: (value) => validateFields(value, settingCodecs, Object.keys(settingCodecs)),
  write: (writer, settings) =>
    partialSettingsCodec.write(writer, diffSettings(BASIC_CLUSTER_SETTINGS, settings)),
  read: (reader) => ({
    ...BASIC_CLUSTER_SETTINGS,
    ...(partialSettingsCodec.read(reader) as Partial<Settings>),
  }),
  referencedServers: () => [],
}

const linkSettingCodecs = Object.fromEntries(
  NETWORK_LINK_SETTING_KEYS.map((key) => [key, settingCodecs[key]]),
) as FieldCodecs<NetworkLinkSettings>

/** Encodes the network settings that override the defaults for one server-to-server link. */
const linkSettingsCodec: Codec<NetworkLinkSettings> = {
  ...(partialSettingsCodec as Codec<NetworkLinkSettings>),
  validate: (value) => validateFields(value, linkSettingCodecs, NETWORK_LINK_SETTING_KEYS),
}

const MAX_COUNT = 1_000_000_000
const MAX_WORD_LENGTH = 16

/** Validates and encodes a simulated time in µs, up to about 11 days. */
export const timestampCodec = microsCodec<Micros>(0, 1_000_000_000_000)
/** Validates and encodes an integer from 0 to one billion. */
export const nonNegativeIntegerCodec = integerCodec<number>(0, MAX_COUNT)
/** Validates and encodes a server ID. Whether that server exists is checked separately. */
export const serverIdCodec: Codec<ServerId> = {
  ...integerCodec(1, MAX_SERVERS),
  referencedServers: (id) => [id],
}

/** Whether a key or value has no invisible characters and at most `MAX_WORD_LENGTH` code points. */
const isWord = (value: string): boolean =>
  [...value].length <= MAX_WORD_LENGTH && revealInvisibleChars(value) === value
const key = stringCodec(
  (value) => isWord(value) && value.trim() !== '',
  (field) =>
    t('{field} must contain 1 to {maxLength} visible characters.', { field, maxLength: MAX_WORD_LENGTH }),
)
const value = stringCodec(isWord, (field) =>
  t('{field} must contain at most {maxLength} visible characters.', { field, maxLength: MAX_WORD_LENGTH }),
)

/** Validates and encodes a key-value command. Keys and values have at most 16 characters. */
export const keyValueCommandCodec: Codec<KeyValueCommand> = taggedUnionCodec<KeyValueCommand>('command', {
  Put: [1, { key, value }],
  Get: [2, { key }],
  Delete: [3, { key }],
  CompareAndSet: [4, { key, expected: value, value }],
  Increment: [5, { key }],
})

const nodeIdCodec: Codec<NodeId> = {
  ...integerCodec(1, 16),
  validate: (id) =>
    Number.isInteger(id) && (id as number) >= 1 && (id as number) <= 16 && id !== 10
      ? null
      : createValidationIssue((field) =>
          t('{field} must be a server ID (1 to 9) or a client ID (11 to 16).', { field }),
        ),
}

/** The original encoding of message IDs, which is still read from old share URLs. */
export const legacyMessageIdCodec: Codec<MessageId> = {
  ...objectCodec<MessageId>({
    from: nodeIdCodec,
    to: nodeIdCodec,
    n: integerCodec(1, MAX_COUNT),
    copy: integerCodec(0, MAX_MESSAGE_COPIES),
  }),
  referencedServers: ({ from, to }) => [...new Set([from, to])].filter((id) => isServer(id as NodeId)),
}

/**
 * Validates and encodes a message ID. To keep URLs short, sender and recipient share one byte, and the copy
 * number is written only for duplicates.
 */
export const messageIdCodec: Codec<MessageId> = {
  ...legacyMessageIdCodec,
  write(writer, { from: sender, to: receiver, n, copy }) {
    writer.byte((sender - 1) * 16 + receiver - 1).varint(n * 2 + (copy > 0 ? 1 : 0))
    if (copy > 0) writer.varint(copy)
  },
  read(reader) {
    const ends = reader.byte()
    const head = reader.varint()
    const copy = head % 2 === 1 ? reader.varint() : 0
    return { from: (ends >> 4) + 1, to: (ends & 15) + 1, n: Math.floor(head / 2), copy }
  },
}

const siteLatency = microsCodec<Micros>(1, MAX_SITE_LATENCY)

const editedNumber = integerCodec<number>(0, MAX_EDITED_NUMBER)
const editedTerm = integerCodec<Term>(1, MAX_EDITED_NUMBER)
const editedIndex = integerCodec<LogIndex>(1, MAX_EDITED_NUMBER)

/** Encodes an entry's term, doubled and with 1 added if a command follows. */
const editedEntryCodec: Codec<EditedEntry> = {
  validate: (entry) => validateFields(entry, { term: editedTerm, command: keyValueCommandCodec }, ['term']),
  write(writer, { term, command }) {
    writer.varint(term * 2 + (command === undefined ? 0 : 1))
    if (command !== undefined) keyValueCommandCodec.write(writer, command)
  },
  read(reader) {
    const head = reader.varint()
    const term = Math.floor(head / 2)
    return head % 2 === 0 ? { term } : { term, command: keyValueCommandCodec.read(reader) }
  },
  referencedServers: () => [],
}

/** Encodes `false` as 0, `true` as 1 and a number n as n + 2. */
const messageValueCodec: Codec<number | boolean> = {
  validate: (value) => (typeof value === 'boolean' ? null : editedNumber.validate(value)),
  write: (writer, value) => void writer.varint(typeof value === 'boolean' ? Number(value) : value + 2),
  read(reader) {
    const encoded = reader.varint()
    return encoded < 2 ? encoded === 1 : encoded - 2
  },
  referencedServers: () => [],
}

const FIELDS: { readonly [Type in keyof InterventionFieldTypes]: Codec<InterventionFieldTypes[Type]> } = {
  server: serverIdCodec,
  anyServer: nullableIntegerCodec(serverIdCodec),
  servers: arrayCodec(serverIdCodec, MAX_SERVERS),
  survivors: arrayCodec(serverIdCodec, MAX_SERVERS),
  groups: arrayCodec(arrayCodec(serverIdCodec, MAX_SERVERS), MAX_SERVERS),
  client: integerCodec<ClientId>(11, 12),
  serial: integerCodec(1, MAX_COUNT),
  command: keyValueCommandCodec,
  message: messageIdCodec,
  time: timestampCodec,
  clockRate: integerCodec(100, 10_000),
  diskLatency: nullableIntegerCodec(integerCodec<Micros>(0, 10_000_000)),
  entryCount: integerCodec(1, 1000),
  stallDuration: integerCodec<Micros>(0, 60_000_000),
  storage: enumCodec(['vote', 'disk']),
  settings: partialSettingsCodec,
  linkSettings: nullableCodec(linkSettingsCodec),
  site: key,
  sites: arrayCodec(
    objectCodec<Site>({ name: key, servers: arrayCodec(serverIdCodec, MAX_SERVERS) }),
    MAX_SITES,
  ),
  siteLatency,
  siteLatencies: arrayCodec(arrayCodec(siteLatency, MAX_SITES), MAX_SITES),
  clientPlace: nullableCodec(
    taggedUnionCodec<ClientPlace>('place', {
      site: [1, { site: key }],
      server: [2, { server: serverIdCodec }],
    }),
  ),
  variable: enumCodec(EDITABLE_VARIABLES),
  variableValue: nullableIntegerCodec(editedNumber),
  index: editedIndex,
  entries: arrayCodec(editedEntryCodec, MAX_EDITED_ENTRIES),
  timeout: microsCodec<Micros>(0, MAX_EDITED_TIMEOUT),
  messageField: enumCodec(MESSAGE_FIELDS),
  messageValue: messageValueCodec,
}

const kinds = Object.fromEntries(
  Object.entries(INTERVENTION_SCHEMAS).map(([kind, [number, fields]]) => {
    const parts = Object.entries(fields).map(([name, type]) => [name, FIELDS[type]])
    return [kind, [number, Object.fromEntries(parts)]]
  }),
) as unknown as UnionVariantCodecs<Intervention>

const anyKind = taggedUnionCodec<Intervention>('intervention', kinds, {
  Drop: [15, { message: legacyMessageIdCodec }],
  Delay: [16, { message: legacyMessageIdCodec, by: timestampCodec }],
  Duplicate: [17, { message: legacyMessageIdCodec }],
  Deliver: [18, { message: legacyMessageIdCodec }],
})

/**
 * The interventions, such as `Crash`, whose only field is a server ID. To keep share URLs short, the kind and
 * the ID are encoded as one number (32 or more).
 */
const SINGLE_SERVER_KINDS = [
  'Crash',
  'Restart',
  'Pause',
  'Resume',
  'TimeOut',
  'Heartbeat',
  'Isolate',
] as const
const FIRST_ON_SERVER = 32

type OnServer = Extract<Intervention, { kind: (typeof SINGLE_SERVER_KINDS)[number] }>
const isOnServer = (intervention: Intervention): intervention is OnServer =>
  SINGLE_SERVER_KINDS.some((kind) => kind === intervention.kind)

/** Precedes a `Command` that has the optional field `once`. */
const SENT_ONCE_TAG = 113

const commandFields = { server: FIELDS.anyServer, command: FIELDS.command }
const commandCodec = objectCodec(commandFields)

const VARIABLE_VALUES: Readonly<Record<EditableVariable, Codec<never>>> = {
  currentTerm: editedNumber,
  votedFor: {
    ...serverIdCodec,
    validate: (id) =>
      id === null || serverIdCodec.validate(id) === null
        ? null
        : createValidationIssue((field) =>
            t(/* id: invalidVote */ '{field} must be a server’s number, or null for no vote.', { field }),
          ),
  },
  commitIndex: editedNumber,
  lastApplied: editedNumber,
  nextIndex: editedIndex,
  matchIndex: editedNumber,
}

/** Validates the interventions whose fields are optional, or depend on each other. */
function validateIntervention(intervention: unknown): ReturnType<typeof anyKind.validate> {
  if (!isJsonObject(intervention)) return anyKind.validate(intervention)
  const { kind, ...fields } = intervention
  const requireAll = (codecs: FieldCodecs<Record<string, never>>) =>
    validateFields(fields, codecs, Object.keys(codecs))
  if (kind === 'Command')
    return validateFields(fields, { ...commandFields, once: booleanCodec }, Object.keys(commandFields))
  if (kind === 'SetVariable') {
    const name = EDITABLE_VARIABLES.find((known) => known === fields['name'])
    if (name === undefined) return validateFields({ name: fields['name'] }, { name: FIELDS.variable }, [])
    const hasPeer = fields['peer'] !== undefined
    if (isLeaderVariable(name) ? !hasPeer || fields['peer'] === fields['server'] : hasPeer)
      return createValidationIssue(() =>
        t(
          /* id: invalidPeer */ 'A leader has a nextIndex and a matchIndex for each other server. Give that server as "peer" for these two variables only.',
        ),
      )
    const peer = isLeaderVariable(name) && { peer: serverIdCodec }
    return requireAll({ server: serverIdCodec, name: FIELDS.variable, ...peer, value: VARIABLE_VALUES[name] })
  }
  const field = MESSAGE_FIELDS.find((known) => known === fields['field'])
  if (kind !== 'SetMessageField' || field === undefined) return anyKind.validate(intervention)
  const value = isBooleanField(field) ? booleanCodec : editedNumber
  return requireAll({ message: messageIdCodec, field: FIELDS.messageField, value })
}

/** Validates and encodes an intervention, using the tags and fields declared in `INTERVENTION_SCHEMAS`. */
export const interventionCodec: Codec<Intervention> = {
  ...anyKind,
  validate: validateIntervention,
  referencedServers: (intervention) => [
    ...anyKind.referencedServers(intervention),
    ...(intervention.kind === 'SetVariable' && intervention.peer !== undefined ? [intervention.peer] : []),
  ],
  write(writer, intervention) {
    if (intervention.kind === 'Command' && intervention.once)
      commandCodec.write(writer.varint(SENT_ONCE_TAG), intervention)
    else if (!isOnServer(intervention)) anyKind.write(writer, intervention)
    else
      writer.varint(
        FIRST_ON_SERVER +
          SINGLE_SERVER_KINDS.indexOf(intervention.kind) * MAX_SERVERS +
          intervention.server -
          1,
      )
    if (intervention.kind === 'SetVariable' && intervention.peer !== undefined)
      serverIdCodec.write(writer, intervention.peer)
  },
  read(reader) {
    const number = reader.varint()
    if (number === SENT_ONCE_TAG)
      return { kind: 'Command', ...(commandCodec.read(reader) as object), once: true }
    const offset = number - FIRST_ON_SERVER
    const kind = SINGLE_SERVER_KINDS[Math.floor(offset / MAX_SERVERS)]
    if (kind !== undefined) return { kind, server: (offset % MAX_SERVERS) + 1 }
    const intervention = anyKind.readFields(number, reader) as Intervention
    return intervention.kind === 'SetVariable' && isLeaderVariable(intervention.name)
      ? { ...intervention, peer: serverIdCodec.read(reader) }
      : intervention
  },
}
