import {
  type LogIndex,
  MAX_SERVER_NAME_LENGTH,
  MAX_SERVERS,
  type Micros,
  type ServerId,
  type Term,
} from '../base/ids.ts'
import { sanitizeDisplayName } from '../base/visible.ts'
import { t } from '../i18n/translate.ts'
import type { InitialServerState, ScriptItem } from '../simulation/model/script.ts'
import { ByteReader, ByteWriter, DecodeError } from './encoding/bytes.ts'
import {
  arrayCodec,
  booleanCodec,
  type Codec,
  enumCodec,
  type FieldCodecs,
  integerCodec,
  nullableCodec,
  nullableIntegerCodec,
  objectCodec,
  stringCodec,
  taggedUnionCodec,
  textCodec,
  validateFields,
  visibleTextCodec,
} from './encoding/codec.ts'
import { createGoalFieldCodecs } from './goal-codec.ts'
import {
  interventionCodec,
  keyValueCommandCodec,
  legacyMessageIdCodec,
  messageIdCodec,
  nonNegativeIntegerCodec,
  serverIdCodec,
  settingsCodec,
  timestampCodec,
} from './intervention-codec.ts'
import {
  ENGINE_VERSION,
  MAX_SCENARIO_NAME_LENGTH,
  MAX_SCRIPT_LENGTH,
  SCENARIO_FORMAT_DEFAULTS,
  type Scenario,
  type ScenarioViewState,
  type SelectedServerOrMessage,
} from './scenario.ts'
import {
  DECISION_KINDS,
  type HighlightTarget,
  MAJORITY_SUBJECTS,
  MAX_HIGHLIGHT_TARGETS,
  MAX_QUESTION_OPTIONS,
  MAX_SCENARIO_STEPS,
  MAX_STEP_NOTES_LENGTH,
  MAX_STEP_TEXT_LENGTH,
  PICTURE_IDS,
  type Question,
  type ScenarioStep,
} from './step.ts'

/**
 * The numeric tag that precedes each scenario field in a share URL. Fields with default values are omitted.
 * Give a new field a new tag, and never change an existing tag or default.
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
  steps: 10,
}
const STATE_HASH_TAG = 9
/** Precedes one number for each server in `initial`: twice its commitIndex, plus 1 for the leader. */
const INITIAL_VOLATILE_STATE_TAG = 11
/** Precedes, for each server in `initial`, whether it is down and its name, which is empty by default. */
const INITIAL_STATUS_AND_NAME_TAG = 12
const TITLE_TAG = 13
const NOTE_TAG = 14
const LEAD_IN_TAG = 15
/** Has no value. Says that the sender had the debugger open. */
const OPENS_DEBUGGER_TAG = 20
/** Precedes the multiple of Auto speed, in percent. */
const AUTO_RATE_TAG = 21
const FIELD_NAMES = Object.keys(FIELD_TAGS) as (keyof Scenario)[]

/**
 * The values assumed for fields that a share URL omits. URLs without an engine version come from version 1.
 */
const OMITTED_VALUES: Partial<Scenario> = { engine: 1, ...SCENARIO_FORMAT_DEFAULTS }

/** What a link says about the page, apart from its scenario. */
export interface LinkOptions {
  /** Whether the link opens the debugger. Other links leave it as the recipient has it. */
  readonly opensDebugger?: boolean
  /** One line of plain text. Decoding replaces control characters and cuts it to `MAX_LINK_TITLE_LENGTH`. */
  readonly title?: string
  /** One paragraph of plain text, limited in the same way to `MAX_LINK_NOTE_LENGTH`. */
  readonly note?: string
  /** How long before `scenario.view` the link starts to play, in µs of simulated time. */
  readonly leadIn?: Micros
  /** The multiple of Auto speed, such as 0.5. Other links leave it as the recipient has it. */
  readonly autoRate?: number
}

/** The maximum length of a link's title, in UTF-16 code units. */
export const MAX_LINK_TITLE_LENGTH = MAX_SCENARIO_NAME_LENGTH
/** The maximum length of a link's note, in UTF-16 code units. */
export const MAX_LINK_NOTE_LENGTH = 280

/**
 * Encodes a scenario as the bytes of a share URL. `stateHash` is the world's hash at `scenario.view`, or
 * `null`.
 */
export function encodeScenarioBytes(
  scenario: Scenario,
  stateHash: number | null,
  { opensDebugger, title, note, leadIn, autoRate }: LinkOptions = {},
): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter()
  for (const name of FIELD_NAMES) {
    if (JSON.stringify(scenario[name]) === JSON.stringify(OMITTED_VALUES[name])) continue
    const codec = SCENARIO_FIELD_CODECS[name] as Codec<unknown>
    codec.write(writer.varint(FIELD_TAGS[name]), scenario[name])
  }
  const volatile = (scenario.initial ?? []).map(
    ({ commitIndex = 0, isLeader }) => 2 * commitIndex + (isLeader ? 1 : 0),
  )
  if (volatile.some((value) => value > 0)) {
    writer.varint(INITIAL_VOLATILE_STATE_TAG)
    for (const value of volatile) writer.varint(value)
  }
  if (scenario.initial?.some(({ isDown, name }) => isDown || name !== undefined)) {
    writer.varint(INITIAL_STATUS_AND_NAME_TAG)
    for (const { isDown, name = '' } of scenario.initial) writer.varint(isDown ? 1 : 0).text(name)
  }
  if (title) writer.varint(TITLE_TAG).text(title)
  if (note) writer.varint(NOTE_TAG).text(note)
  if (leadIn) writer.varint(LEAD_IN_TAG).varint(leadIn)
  if (opensDebugger) writer.varint(OPENS_DEBUGGER_TAG)
  if (autoRate) writer.varint(AUTO_RATE_TAG).varint(Math.round(100 * autoRate))
  if (stateHash !== null) writer.varint(STATE_HASH_TAG).uint32(stateHash)
  return writer.toBytes()
}

/**
 * Reverses `encodeScenarioBytes`. The caller must still validate the scenario.
 * @throws DecodeError if the bytes are malformed or come from a newer version.
 */
export function decodeScenarioBytes(
  bytes: Uint8Array,
): { scenario: unknown; stateHash: number | null } & LinkOptions {
  const reader = new ByteReader(bytes)
  const scenario: Record<string, unknown> = { ...OMITTED_VALUES }
  let stateHash: number | null = null
  let options: LinkOptions = {}
  while (!reader.atEnd) {
    const tag = reader.varint()
    const name = FIELD_NAMES.find((field) => FIELD_TAGS[field] === tag)
    if (name !== undefined) scenario[name] = SCENARIO_FIELD_CODECS[name].read(reader)
    else if (tag === STATE_HASH_TAG) stateHash = reader.uint32()
    else if (tag === OPENS_DEBUGGER_TAG) options = { ...options, opensDebugger: true }
    else if (tag === TITLE_TAG) options = { ...options, title: readPlainText(reader, MAX_LINK_TITLE_LENGTH) }
    else if (tag === NOTE_TAG) options = { ...options, note: readPlainText(reader, MAX_LINK_NOTE_LENGTH) }
    else if (tag === LEAD_IN_TAG) options = { ...options, leadIn: reader.varint() as Micros }
    else if (tag === AUTO_RATE_TAG) options = { ...options, autoRate: reader.varint() / 100 }
    else if (tag === INITIAL_VOLATILE_STATE_TAG && Array.isArray(scenario['initial']))
      scenario['initial'] = scenario['initial'].map((disk) => withVolatileState(disk, reader.varint()))
    else if (tag === INITIAL_STATUS_AND_NAME_TAG && Array.isArray(scenario['initial']))
      scenario['initial'] = scenario['initial'].map((disk) =>
        withStatusAndName(disk, reader.varint(), reader.text()),
      )
    else throw new DecodeError('newer')
  }
  return { scenario, stateHash, ...options }
}

const readPlainText = (reader: ByteReader, maxLength: number): string =>
  sanitizeDisplayName(reader.text().slice(0, maxLength))

const withVolatileState = (disk: object, value: number): object => ({
  ...disk,
  ...(value > 1 && { commitIndex: Math.floor(value / 2) }),
  ...(value % 2 === 1 && { isLeader: true }),
})

const withStatusAndName = (disk: object, status: number, name: string): object => ({
  ...disk,
  ...(status === 1 && { isDown: true }),
  ...(name !== '' && { name }),
})

const stepText = visibleTextCodec(MAX_STEP_TEXT_LENGTH)

/**
 * The codec for speaker notes. It writes nothing: notes are private, and adding them would break existing
 * URLs.
 */
const notes: Codec<string> = {
  ...visibleTextCodec(MAX_STEP_NOTES_LENGTH),
  write: () => {},
  read: () => '',
}

const targetName = visibleTextCodec(24)

const target = taggedUnionCodec<HighlightTarget>('target', {
  server: [1, { server: serverIdCodec }],
  entry: [
    2,
    { server: nullableIntegerCodec(serverIdCodec), index: integerCodec<LogIndex>(1, 1_000_000_000) },
  ],
  link: [3, { from: serverIdCodec, to: serverIdCodec }],
  message: [4, { message: messageIdCodec }],
  field: [5, { name: targetName }],
  blank: [6, { name: targetName }],
  stage: [7, { name: targetName }],
})

const options = arrayCodec(objectCodec({ text: stepText, reply: stepText }), MAX_QUESTION_OPTIONS)
const servers: Codec<readonly ServerId[]> = arrayCodec(serverIdCodec, 9)

const question = taggedUnionCodec<Question>(
  'question',
  {
    goal: [20, createGoalFieldCodecs(stepText)],
    choice: [
      1,
      { text: stepText, options, right: nullableIntegerCodec(integerCodec(0, MAX_QUESTION_OPTIONS - 1)) },
    ],
    servers: [2, { text: stepText, right: servers, reply: stepText }],
    decide: [
      10,
      {
        text: stepText,
        server: serverIdCodec,
        sender: serverIdCodec,
        decision: enumCodec(DECISION_KINDS),
        right: nonNegativeIntegerCodec,
        until: objectCodec({ at: timestampCodec, skip: nonNegativeIntegerCodec }),
        reply: stepText,
      },
    ],
    majorities: [11, { text: stepText, subject: enumCodec(MAJORITY_SUBJECTS), reply: stepText }],
    winners: [3, { text: stepText, reply: stepText }],
    number: [4, { text: stepText, right: integerCodec(0, 1_000_000_000), reply: stepText }],
    'what if': [6, { text: stepText, act: interventionCodec, until: timestampCodec, reply: stepText }],
  },
  // `upgradeScenario` turns this removed kind into text.
  { do: [5, { text: stepText, button: stepText, server: nullableIntegerCodec(serverIdCodec) }] } as object,
)

/** Links keep a position for the removed picture `clients`, which `upgradeScenario` drops. */
const picture = enumCodec(PICTURE_IDS.toSpliced(2, 0, 'clients' as never))

const stepsCodec: Codec<readonly ScenarioStep[]> = arrayCodec(
  objectCodec<ScenarioStep>({
    at: timestampCodec,
    skip: nullableIntegerCodec(nonNegativeIntegerCodec),
    text: stepText,
    targets: arrayCodec(target, MAX_HIGHLIGHT_TARGETS),
    shows: arrayCodec(picture, PICTURE_IDS.length),
    question: nullableCodec(question),
    notes,
  }),
  MAX_SCENARIO_STEPS,
)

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

const name = textCodec(MAX_SCENARIO_NAME_LENGTH)

const seed: Codec<number> = {
  ...integerCodec(0, 0xffff_ffff),
  write: (writer, value) => void writer.uint32(value),
  read: (reader) => reader.uint32(),
}

type DiskState = Pick<InitialServerState, 'currentTerm' | 'votedFor' | 'log'>

const diskFields: FieldCodecs<DiskState> = {
  currentTerm: integerCodec<Term>(0, MAX_TERM),
  votedFor: nullableIntegerCodec(serverIdCodec),
  log: arrayCodec(
    objectCodec({ term: integerCodec<Term>(1, MAX_TERM), command: keyValueCommandCodec }),
    MAX_INITIAL_ENTRIES,
  ),
}

const optionalFields = {
  commitIndex: integerCodec<LogIndex>(1, MAX_INITIAL_ENTRIES),
  isLeader: booleanCodec,
  isDown: booleanCodec,
  name: stringCodec(
    (value) => value.length <= MAX_SERVER_NAME_LENGTH && /^[\p{L}(][\p{L}\d_#().-]*$/u.test(value),
    (field) =>
      t('{field} must be a name of at most {limit} letters and digits.', {
        field,
        limit: MAX_SERVER_NAME_LENGTH,
      }),
  ),
}

/** Encodes only the disks. Links store the optional fields under tags of their own. */
const logs = arrayCodec<InitialServerState>(
  {
    ...objectCodec(diskFields),
    validate: (value) => validateFields(value, { ...diskFields, ...optionalFields }, Object.keys(diskFields)),
  },
  MAX_SERVERS,
)

/**
 * Validates and encodes a scenario's script. To save space, each item's time is stored relative to the
 * previous item, and its `skip` field is omitted when it is zero.
 */
const script: Codec<readonly ScriptItem[]> = {
  ...arrayCodec(
    objectCodec<ScriptItem>({ at: timestampCodec, skip: nonNegativeIntegerCodec, act: interventionCodec }),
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

const selection = taggedUnionCodec<SelectedServerOrMessage>(
  'selection',
  { server: [1, { server: serverIdCodec }], message: [3, { message: messageIdCodec }] },
  { message: [2, { message: legacyMessageIdCodec }] },
)

const viewFields = objectCodec<ScenarioViewState>({
  at: timestampCodec,
  skip: nullableIntegerCodec(nonNegativeIntegerCodec),
  selection: nullableCodec(selection),
})

/** In a link, a view ends with a reserved number. Older links have a fixed playback speed there, which is ignored. */
const view: Codec<ScenarioViewState> = {
  ...viewFields,
  write(writer, value) {
    viewFields.write(writer, value)
    writer.varint(0)
  },
  read(reader) {
    const value = viewFields.read(reader)
    reader.varint()
    return value
  },
}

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
  steps: stepsCodec,
}
