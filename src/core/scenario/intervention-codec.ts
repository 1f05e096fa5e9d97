// Validates interventions and encodes them for share URLs. An intervention is written as a tag (a number that
// identifies its kind) followed by its fields. This file starts with the codecs for those fields, such as settings and
// commands. Existing links must keep working, so never change a tag or an encoding.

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
import { isJsonObject } from '../base/json.ts'
import { revealInvisibleChars } from '../base/visible.ts'
import { BUG_IDS, BUG_TRAITS } from '../bugs/bugs.ts'
import { t } from '../i18n/translate.ts'
import type { KeyValueCommand } from '../raft/model/commands.ts'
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
  type InterventionFieldTypes,
} from '../simulation/model/intervention-schemas.ts'
import type { Intervention, MessageId } from '../simulation/model/script.ts'
import {
  BASIC_CLUSTER_SETTINGS,
  NETWORK_LINK_SETTING_KEYS,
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

/** For `validateFields`, whose last argument lists the fields that must be present. */
const NO_REQUIRED_FIELDS: readonly string[] = []

/** The `referencedServers` of a value that names no server. */
const noServers = (): readonly number[] => []

/** Every setting with its tag and codec, in the order in which links list them. */
const ENCODED_SETTINGS = [
  ...SETTING_TABLE.map((row) => ({ key: row.key, tag: row.number, codec: codecForSetting(row) })),
  ...BUG_IDS.map((key) => ({ key, tag: BUG_TRAITS[key].number, codec: booleanCodec })),
]

/**
 * The settings that decoding recognizes. They include the deliberate bugs that the app no longer has, so that the error
 * for an old link can name the bug that it uses.
 */
const READABLE_SETTINGS = [
  ...ENCODED_SETTINGS,
  ...Object.entries(REMOVED_BUG_NUMBERS).map(([key, tag]) => ({ key, tag, codec: booleanCodec })),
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
  validate: (value) => validateFields(value, settingCodecs, NO_REQUIRED_FIELDS),
  write(writer, settings) {
    const presentSettings = ENCODED_SETTINGS.filter(({ key }) => settings[key] !== undefined)
    writer.varint(presentSettings.length)
    for (const { tag, key } of presentSettings)
      (settingCodecs[key] as Codec<unknown>).write(writer.varint(tag), settings[key])
  },
  read(reader) {
    const settings: Record<string, unknown> = {}
    for (let remaining = reader.varint(); remaining > 0; remaining--) {
      const tag = reader.varint()
      const row = READABLE_SETTINGS.find((definition) => definition.tag === tag)
      // An unknown tag suggests that a newer version of the app wrote the link.
      if (row === undefined) throw new DecodeError('newer')
      settings[row.key] = row.codec.read(reader)
    }
    return settings
  },
  referencedServers: noServers,
}

/** Validates a complete `Settings` object and encodes only the values that differ from `BASIC_CLUSTER_SETTINGS`. */
export const settingsCodec: Codec<Settings> = {
  validate: (value) => validateFields(value, settingCodecs, Object.keys(settingCodecs)),
  write: (writer, settings) =>
    partialSettingsCodec.write(writer, diffSettings(BASIC_CLUSTER_SETTINGS, settings)),
  read: (reader) => ({
    ...BASIC_CLUSTER_SETTINGS,
    ...(partialSettingsCodec.read(reader) as Partial<Settings>),
  }),
  referencedServers: noServers,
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
const MAX_KEY_OR_VALUE_LENGTH = 16

/** Validates and encodes a simulated time in µs, up to about 11 days. */
export const timestampCodec = microsCodec<Micros>(0, 1_000_000_000_000)
/** Validates and encodes an integer from 0 to one billion. */
export const nonNegativeIntegerCodec = integerCodec<number>(0, MAX_COUNT)
/** Validates and encodes a server ID. Whether that server exists is checked separately. */
export const serverIdCodec: Codec<ServerId> = {
  ...integerCodec(1, MAX_SERVERS),
  referencedServers: (id) => [id],
}

/** Whether a key or value has no invisible characters and at most `MAX_KEY_OR_VALUE_LENGTH` code points. */
const isValidKeyOrValue = (value: string): boolean =>
  [...value].length <= MAX_KEY_OR_VALUE_LENGTH && revealInvisibleChars(value) === value
const keyCodec = stringCodec(
  (value) => isValidKeyOrValue(value) && value.trim() !== '',
  (field) =>
    t('{field} must contain 1 to {maxLength} visible characters.', {
      field,
      maxLength: MAX_KEY_OR_VALUE_LENGTH,
    }),
)
const valueCodec = stringCodec(isValidKeyOrValue, (field) =>
  t('{field} must contain at most {maxLength} visible characters.', {
    field,
    maxLength: MAX_KEY_OR_VALUE_LENGTH,
  }),
)

/** Validates and encodes a key-value command. Keys and values have at most 16 characters. */
export const keyValueCommandCodec: Codec<KeyValueCommand> = taggedUnionCodec<KeyValueCommand>('command', {
  Put: [1, { key: keyCodec, value: valueCodec }],
  Get: [2, { key: keyCodec }],
  Delete: [3, { key: keyCodec }],
  CompareAndSet: [4, { key: keyCodec, expected: valueCodec, value: valueCodec }],
  Increment: [5, { key: keyCodec }],
})

/** A node is a server, with an ID from 1 to 9, or a client, with an ID from 11 to 16. */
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
 * Validates and encodes a message ID. To keep URLs short, the first byte holds the sender in its high four bits and the
 * recipient in its low four, each minus 1. Then comes twice `n`, plus 1 if a copy number follows.
 */
export const messageIdCodec: Codec<MessageId> = {
  ...legacyMessageIdCodec,
  write(writer, { from: sender, to: receiver, n, copy }) {
    writer.byte((sender - 1) * 16 + receiver - 1).varint(n * 2 + (copy > 0 ? 1 : 0))
    if (copy > 0) writer.varint(copy)
  },
  read(reader) {
    const endpoints = reader.byte()
    const nAndCopyFlag = reader.varint()
    const copy = nAndCopyFlag % 2 === 1 ? reader.varint() : 0
    return { from: (endpoints >> 4) + 1, to: (endpoints & 15) + 1, n: Math.floor(nAndCopyFlag / 2), copy }
  },
}

const siteLatencyCodec = microsCodec<Micros>(1, MAX_SITE_LATENCY)

// "Edited" values are those that a user writes by hand into a server's state or into a message.
const editedNumberCodec = integerCodec<number>(0, MAX_EDITED_NUMBER)
const editedTermCodec = integerCodec<Term>(1, MAX_EDITED_NUMBER)
const editedIndexCodec = integerCodec<LogIndex>(1, MAX_EDITED_NUMBER)

/** Encodes a log entry as twice its term, plus 1 if it has a command, which then follows. */
const editedEntryCodec: Codec<EditedEntry> = {
  validate: (entry) =>
    validateFields(entry, { term: editedTermCodec, command: keyValueCommandCodec }, ['term']),
  write(writer, { term, command }) {
    writer.varint(term * 2 + (command === undefined ? 0 : 1))
    if (command !== undefined) keyValueCommandCodec.write(writer, command)
  },
  read(reader) {
    const termAndCommandFlag = reader.varint()
    const term = Math.floor(termAndCommandFlag / 2)
    return termAndCommandFlag % 2 === 0 ? { term } : { term, command: keyValueCommandCodec.read(reader) }
  },
  referencedServers: noServers,
}

/** The value of an edited message field. Encodes `false` as 0, `true` as 1 and a number n as n + 2. */
const messageValueCodec: Codec<number | boolean> = {
  validate: (value) => (typeof value === 'boolean' ? null : editedNumberCodec.validate(value)),
  write: (writer, value) => void writer.varint(typeof value === 'boolean' ? Number(value) : value + 2),
  read(reader) {
    const encoded = reader.varint()
    return encoded < 2 ? encoded === 1 : encoded - 2
  },
  referencedServers: noServers,
}

/** The codec for each type of field that an intervention can have. Times are in µs. */
const CODECS_BY_FIELD_TYPE: {
  readonly [Type in keyof InterventionFieldTypes]: Codec<InterventionFieldTypes[Type]>
} = {
  server: serverIdCodec,
  // `null` lets the client choose the server.
  anyServer: nullableIntegerCodec(serverIdCodec),
  servers: arrayCodec(serverIdCodec, MAX_SERVERS),
  // The servers that remain after a forced reconfiguration.
  survivors: arrayCodec(serverIdCodec, MAX_SERVERS),
  groups: arrayCodec(arrayCodec(serverIdCodec, MAX_SERVERS), MAX_SERVERS),
  // The IDs of the clients C1 and C2.
  client: integerCodec<ClientId>(11, 12),
  // The number of a command among those of its client.
  serial: integerCodec(1, MAX_COUNT),
  command: keyValueCommandCodec,
  message: messageIdCodec,
  time: timestampCodec,
  // 1000 is normal speed.
  clockRate: integerCodec(100, 10_000),
  diskLatency: nullableIntegerCodec(integerCodec<Micros>(0, 10_000_000)),
  entryCount: integerCodec(1, 1000),
  stallDuration: integerCodec<Micros>(0, 60_000_000),
  // What a storage fault erases: only the vote, or the whole disk.
  storage: enumCodec(['vote', 'disk']),
  settings: partialSettingsCodec,
  linkSettings: nullableCodec(linkSettingsCodec),
  // A site's name has the same limits as a key.
  site: keyCodec,
  sites: arrayCodec(
    objectCodec<Site>({ name: keyCodec, servers: arrayCodec(serverIdCodec, MAX_SERVERS) }),
    MAX_SITES,
  ),
  siteLatency: siteLatencyCodec,
  siteLatencies: arrayCodec(arrayCodec(siteLatencyCodec, MAX_SITES), MAX_SITES),
  clientPlace: nullableCodec(
    taggedUnionCodec<ClientPlace>('place', {
      site: [1, { site: keyCodec }],
      server: [2, { server: serverIdCodec }],
    }),
  ),
  variable: enumCodec(EDITABLE_VARIABLES),
  variableValue: nullableIntegerCodec(editedNumberCodec),
  index: editedIndexCodec,
  entries: arrayCodec(editedEntryCodec, MAX_EDITED_ENTRIES),
  timeout: microsCodec<Micros>(0, MAX_EDITED_TIMEOUT),
  messageField: enumCodec(MESSAGE_FIELDS),
  messageValue: messageValueCodec,
}

/** The tag and field codecs of each kind of intervention. The schemas give each field's type by name. */
const variantCodecs = Object.fromEntries(
  Object.entries(INTERVENTION_SCHEMAS).map(([kind, [tag, fields]]) => {
    const fieldCodecs = Object.entries(fields).map(([name, type]) => [name, CODECS_BY_FIELD_TYPE[type]])
    return [kind, [tag, Object.fromEntries(fieldCodecs)]]
  }),
) as unknown as UnionVariantCodecs<Intervention>

/**
 * The plain encoding, to which `interventionCodec` adds special cases. The four variants listed here have the original
 * encoding of message IDs, and are only read.
 */
const generalCodec = taggedUnionCodec<Intervention>('intervention', variantCodecs, {
  Drop: [15, { message: legacyMessageIdCodec }],
  Delay: [16, { message: legacyMessageIdCodec, by: timestampCodec }],
  Duplicate: [17, { message: legacyMessageIdCodec }],
  Deliver: [18, { message: legacyMessageIdCodec }],
})

/**
 * The interventions, such as `Crash`, whose only field is a server ID. To keep share URLs short, the kind and
 * the ID are encoded as one tag: from `FIRST_SINGLE_SERVER_TAG` on, each kind has `MAX_SERVERS` tags, one per server.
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
const FIRST_SINGLE_SERVER_TAG = 32

type SingleServerIntervention = Extract<Intervention, { kind: (typeof SINGLE_SERVER_KINDS)[number] }>
const isSingleServerIntervention = (intervention: Intervention): intervention is SingleServerIntervention =>
  SINGLE_SERVER_KINDS.some((kind) => kind === intervention.kind)

const getSingleServerTag = ({ kind, server }: SingleServerIntervention): number =>
  FIRST_SINGLE_SERVER_TAG + SINGLE_SERVER_KINDS.indexOf(kind) * MAX_SERVERS + server - 1

/** The tag of a `Command` with the optional field `once`, which the client does not resend if no reply comes. */
const SENT_ONCE_TAG = 113

const commandFields = { server: CODECS_BY_FIELD_TYPE.anyServer, command: CODECS_BY_FIELD_TYPE.command }
const commandCodec = objectCodec(commandFields)

/** Validates the value that `SetVariable` gives to each of a server's variables. */
const CODECS_BY_VARIABLE: Readonly<Record<EditableVariable, Codec<never>>> = {
  currentTerm: editedNumberCodec,
  votedFor: {
    ...serverIdCodec,
    validate: (id) =>
      id === null || serverIdCodec.validate(id) === null
        ? null
        : createValidationIssue((field) =>
            t(/* id: invalidVote */ '{field} must be a server’s number, or null for no vote.', { field }),
          ),
  },
  commitIndex: editedNumberCodec,
  lastApplied: editedNumberCodec,
  nextIndex: editedIndexCodec,
  matchIndex: editedNumberCodec,
}

/**
 * Validates an intervention. Three kinds need more than `generalCodec` checks:
 * - `Command` has the optional field `once`.
 * - In `SetVariable`, the variable determines which values are valid, and whether there must be a `peer`.
 * - In `SetMessageField`, the field determines whether the value is a boolean or a number.
 */
function validateIntervention(intervention: unknown): ReturnType<typeof generalCodec.validate> {
  if (!isJsonObject(intervention)) return generalCodec.validate(intervention)
  const { kind, ...fields } = intervention
  const requireAll = (codecs: FieldCodecs<Record<string, never>>) =>
    validateFields(fields, codecs, Object.keys(codecs))
  if (kind === 'Command')
    return validateFields(fields, { ...commandFields, once: booleanCodec }, Object.keys(commandFields))
  if (kind === 'SetVariable') {
    const name = EDITABLE_VARIABLES.find((known) => known === fields['name'])
    // Report an unknown variable first, because the other fields cannot be checked without it.
    if (name === undefined)
      return validateFields(
        { name: fields['name'] },
        { name: CODECS_BY_FIELD_TYPE.variable },
        NO_REQUIRED_FIELDS,
      )
    const hasPeer = fields['peer'] !== undefined
    // nextIndex and matchIndex need a peer other than the server itself. The other variables must not have a peer.
    if (isLeaderVariable(name) ? !hasPeer || fields['peer'] === fields['server'] : hasPeer)
      return createValidationIssue(() =>
        t(
          /* id: invalidPeer */ 'A leader has a nextIndex and a matchIndex for each other server. Give that server as "peer" for these two variables only.',
        ),
      )
    const peerField = isLeaderVariable(name) && { peer: serverIdCodec }
    return requireAll({
      server: serverIdCodec,
      name: CODECS_BY_FIELD_TYPE.variable,
      ...peerField,
      value: CODECS_BY_VARIABLE[name],
    })
  }
  const field = MESSAGE_FIELDS.find((known) => known === fields['field'])
  if (kind !== 'SetMessageField' || field === undefined) return generalCodec.validate(intervention)
  const value = isBooleanField(field) ? booleanCodec : editedNumberCodec
  return requireAll({ message: messageIdCodec, field: CODECS_BY_FIELD_TYPE.messageField, value })
}

/** Validates and encodes an intervention, using the tags and fields declared in `INTERVENTION_SCHEMAS`. */
export const interventionCodec: Codec<Intervention> = {
  ...generalCodec,
  validate: validateIntervention,
  referencedServers: (intervention) => [
    ...generalCodec.referencedServers(intervention),
    ...(intervention.kind === 'SetVariable' && intervention.peer !== undefined ? [intervention.peer] : []),
  ],
  write(writer, intervention) {
    if (intervention.kind === 'Command' && intervention.once)
      commandCodec.write(writer.varint(SENT_ONCE_TAG), intervention)
    else if (isSingleServerIntervention(intervention)) writer.varint(getSingleServerTag(intervention))
    else generalCodec.write(writer, intervention)
    // The optional `peer` is not in the schema, so it follows the other fields.
    if (intervention.kind === 'SetVariable' && intervention.peer !== undefined)
      serverIdCodec.write(writer, intervention.peer)
  },
  read(reader) {
    const tag = reader.varint()
    if (tag === SENT_ONCE_TAG)
      return { kind: 'Command', ...(commandCodec.read(reader) as object), once: true }
    // A tag outside the single-server range gives an index outside the list, so `kind` is undefined.
    const offset = tag - FIRST_SINGLE_SERVER_TAG
    const kind = SINGLE_SERVER_KINDS[Math.floor(offset / MAX_SERVERS)]
    if (kind !== undefined) return { kind, server: (offset % MAX_SERVERS) + 1 }
    const intervention = generalCodec.readFields(tag, reader) as Intervention
    return intervention.kind === 'SetVariable' && isLeaderVariable(intervention.name)
      ? { ...intervention, peer: serverIdCodec.read(reader) }
      : intervention
  },
}
