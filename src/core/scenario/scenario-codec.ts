// The binary format of a scenario in a share URL, and the validation rules of each of its fields.
//
// The data is a sequence of fields, each preceded by a numeric tag. Most numbers are varints, so small ones take one
// byte. Several encodings pack a flag into a number, as twice the number plus 1 if the flag is set.

import {
  type ClientId,
  type LogIndex,
  MANUAL_CLIENT_ID,
  MAX_SERVER_NAME_LENGTH,
  MAX_SERVERS,
  type Micros,
  type ServerId,
  type Term,
  WORKLOAD_CLIENT_ID,
} from '../base/ids.ts'
import { sanitizeDisplayName } from '../base/visible.ts'
import { t } from '../i18n/translate.ts'
import type { InitialServerState, ScriptItem } from '../simulation/model/script.ts'
import { encodeBookmark } from './bookmark-codec.ts'
import { ByteReader, ByteWriter, DecodeError } from './encoding/bytes.ts'
import {
  arrayCodec,
  booleanCodec,
  type Codec,
  createValidationIssue,
  enumCodec,
  type FieldCodecs,
  integerCodec,
  nullableCodec,
  nullableIntegerCodec,
  objectCodec,
  optionalCodec,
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
import { STAGES } from './stages.ts'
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
import { ASK_QUESTIONS, type OpenAnswers } from './why-subject.ts'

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
/** Precedes a hash of the simulation's state, with which the recipient verifies that the replay is identical. */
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
/** Precedes `LinkOptions.autoRate`, in percent. */
const AUTO_RATE_TAG = 21
/** Precedes `view.stage`. */
const STAGE_TAG = 22
/** Precede `view.why` and `view.ask`. */
const WHY_TAG = 23
const ASK_TAG = 24
/** Has no value. Says that the link opens on the run's summary. */
const OPENS_SUMMARY_TAG = 25
const FIELD_NAMES = Object.keys(FIELD_TAGS) as (keyof Scenario)[]

/** The values assumed for fields that a share URL omits. URLs without an engine version come from version 1. */
const OMITTED_VALUES: Partial<Scenario> = { engine: 1, ...SCENARIO_FORMAT_DEFAULTS }

/** What a link says about the page, apart from its scenario. */
export interface LinkOptions {
  /** Whether the link opens the debugger. If omitted, the debugger stays as the recipient has it. */
  readonly opensDebugger?: boolean
  /** One line of plain text. Decoding replaces control characters and cuts it to `MAX_LINK_TITLE_LENGTH`. */
  readonly title?: string
  /** One paragraph of plain text, limited in the same way to `MAX_LINK_NOTE_LENGTH`. */
  readonly note?: string
  /** How long before `scenario.view` the link starts to play, in µs of simulated time. */
  readonly leadIn?: Micros
  /**
   * Whether the link opens paused, on the summary of the run up to `scenario.view`. Such a link has no lead-in, and
   * stores none of the summary. Files do not have this option.
   */
  readonly opensSummary?: boolean
  /** The playback speed, as a multiple of the automatic pace, such as 0.5. If omitted, the recipient's is kept. */
  readonly autoRate?: number
}

/** The maximum length of a link's title, in UTF-16 code units. */
export const MAX_LINK_TITLE_LENGTH = MAX_SCENARIO_NAME_LENGTH
/** The maximum length of a link's note, in UTF-16 code units. */
export const MAX_LINK_NOTE_LENGTH = 280

/**
 * Encodes a scenario as the bytes of a share URL. `stateHash` is the hash of the simulation's state at
 * `scenario.view`, or `null` to leave it out.
 */
export function encodeScenarioBytes(
  scenario: Scenario,
  stateHash: number | null,
  options: LinkOptions = {},
): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter()
  for (const name of FIELD_NAMES) {
    if (JSON.stringify(scenario[name]) === JSON.stringify(OMITTED_VALUES[name])) continue
    const codec = SCENARIO_FIELD_CODECS[name] as Codec<unknown>
    codec.write(writer.varint(FIELD_TAGS[name]), scenario[name])
  }
  const packedVolatileStates = (scenario.initial ?? []).map(
    ({ commitIndex = 0, isLeader }) => 2 * commitIndex + (isLeader ? 1 : 0),
  )
  if (packedVolatileStates.some((value) => value > 0)) {
    writer.varint(INITIAL_VOLATILE_STATE_TAG)
    for (const value of packedVolatileStates) writer.varint(value)
  }
  if (scenario.initial?.some(({ isDown, name }) => isDown || name !== undefined)) {
    writer.varint(INITIAL_STATUS_AND_NAME_TAG)
    for (const { isDown, name = '' } of scenario.initial) writer.varint(isDown ? 1 : 0).text(name)
  }
  writeOptions(writer, options)
  const { stage, why, ask } = encodeBookmark(scenario.view)
  if (stage !== undefined) writer.varint(STAGE_TAG).text(stage)
  if (why !== undefined) whyCodec.write(writer.varint(WHY_TAG), why)
  if (ask !== undefined) askCodec.write(writer.varint(ASK_TAG), ask)
  if (stateHash !== null) writer.varint(STATE_HASH_TAG).uint32(stateHash)
  return writer.toBytes()
}

function writeOptions(writer: ByteWriter, options: LinkOptions): void {
  const { title, note, leadIn, opensDebugger, autoRate, opensSummary } = options
  if (title) writer.varint(TITLE_TAG).text(title)
  if (note) writer.varint(NOTE_TAG).text(note)
  if (leadIn) writer.varint(LEAD_IN_TAG).varint(leadIn)
  if (opensDebugger) writer.varint(OPENS_DEBUGGER_TAG)
  if (autoRate) writer.varint(AUTO_RATE_TAG).varint(Math.round(100 * autoRate))
  if (opensSummary) writer.varint(OPENS_SUMMARY_TAG)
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
    else if (tag === STAGE_TAG || tag === WHY_TAG || tag === ASK_TAG)
      scenario['view'] = Object.assign({}, scenario['view'], readViewField(tag, reader))
    else if (tag === INITIAL_VOLATILE_STATE_TAG && Array.isArray(scenario['initial']))
      scenario['initial'] = scenario['initial'].map((disk) => withVolatileState(disk, reader.varint()))
    else if (tag === INITIAL_STATUS_AND_NAME_TAG && Array.isArray(scenario['initial']))
      scenario['initial'] = scenario['initial'].map((disk) =>
        withStatusAndName(disk, reader.varint(), reader.text()),
      )
    else options = { ...options, ...readOption(tag, reader) }
  }
  return { scenario, stateHash, ...options }
}

function readViewField(tag: number, reader: ByteReader): object {
  if (tag === WHY_TAG) return { why: whyCodec.read(reader) }
  return tag === ASK_TAG ? { ask: askCodec.read(reader) } : { stage: reader.text() }
}

function readOption(tag: number, reader: ByteReader): LinkOptions {
  if (tag === OPENS_DEBUGGER_TAG) return { opensDebugger: true }
  if (tag === OPENS_SUMMARY_TAG) return { opensSummary: true }
  if (tag === TITLE_TAG) return { title: readPlainText(reader, MAX_LINK_TITLE_LENGTH) }
  if (tag === NOTE_TAG) return { note: readPlainText(reader, MAX_LINK_NOTE_LENGTH) }
  if (tag === LEAD_IN_TAG) return { leadIn: reader.varint() as Micros }
  if (tag === AUTO_RATE_TAG) return { autoRate: reader.varint() / 100 }
  throw new DecodeError('newer')
}

const readPlainText = (reader: ByteReader, maxLength: number): string =>
  sanitizeDisplayName(reader.text().slice(0, maxLength))

/** Adds the commitIndex and leader flag from `packed` to a server's initial state, unless they are 0 and false. */
const withVolatileState = (disk: object, packed: number): object => ({
  ...disk,
  ...(packed > 1 && { commitIndex: Math.floor(packed / 2) }),
  ...(packed % 2 === 1 && { isLeader: true }),
})

/** Marks a server's initial state as down if `downFlag` is 1, and adds its name unless that is empty. */
const withStatusAndName = (disk: object, downFlag: number, name: string): object => ({
  ...disk,
  ...(downFlag === 1 && { isDown: true }),
  ...(name !== '' && { name }),
})

const stepTextCodec = visibleTextCodec(MAX_STEP_TEXT_LENGTH)

/** The codec for speaker notes. It writes nothing: notes are private, and adding them would break existing URLs. */
const notesCodec: Codec<string> = {
  ...visibleTextCodec(MAX_STEP_NOTES_LENGTH),
  write: () => {},
  read: () => '',
}

const targetNameCodec = visibleTextCodec(24)

/** Something that a step highlights. Each variant is `[tag, fields]`. */
const targetCodec = taggedUnionCodec<HighlightTarget>('target', {
  server: [1, { server: serverIdCodec }],
  entry: [
    2,
    { server: nullableIntegerCodec(serverIdCodec), index: integerCodec<LogIndex>(1, 1_000_000_000) },
  ],
  link: [3, { from: serverIdCodec, to: serverIdCodec }],
  message: [4, { message: messageIdCodec }],
  field: [5, { name: targetNameCodec }],
  blank: [6, { name: targetNameCodec }],
  stage: [7, { name: targetNameCodec }],
})

const choiceOptionsCodec = arrayCodec(
  objectCodec({ text: stepTextCodec, reply: stepTextCodec }),
  MAX_QUESTION_OPTIONS,
)
const serverListCodec: Codec<readonly ServerId[]> = arrayCodec(serverIdCodec, 9)

const questionCodec = taggedUnionCodec<Question>(
  'question',
  {
    goal: [20, createGoalFieldCodecs(stepTextCodec)],
    choice: [
      1,
      {
        text: stepTextCodec,
        options: choiceOptionsCodec,
        right: nullableIntegerCodec(integerCodec(0, MAX_QUESTION_OPTIONS - 1)),
      },
    ],
    servers: [2, { text: stepTextCodec, right: serverListCodec, reply: stepTextCodec }],
    decide: [
      10,
      {
        text: stepTextCodec,
        server: serverIdCodec,
        sender: serverIdCodec,
        decision: enumCodec(DECISION_KINDS),
        right: nonNegativeIntegerCodec,
        until: objectCodec({ at: timestampCodec, skip: nonNegativeIntegerCodec }),
        reply: stepTextCodec,
      },
    ],
    majorities: [11, { text: stepTextCodec, subject: enumCodec(MAJORITY_SUBJECTS), reply: stepTextCodec }],
    winners: [3, { text: stepTextCodec, reply: stepTextCodec }],
    number: [4, { text: stepTextCodec, right: integerCodec(0, 1_000_000_000), reply: stepTextCodec }],
    'what if': [
      6,
      { text: stepTextCodec, act: interventionCodec, until: timestampCodec, reply: stepTextCodec },
    ],
  },
  // Older links can have the removed kind `do`. It is still read, and `upgradeScenario` turns it into text.
  {
    do: [5, { text: stepTextCodec, button: stepTextCodec, server: nullableIntegerCodec(serverIdCodec) }],
  } as object,
)

/**
 * Links store a picture as an index. The removed picture `clients` keeps index 2, so that the later ones keep theirs.
 * `upgradeScenario` drops it after decoding.
 */
const pictureCodec = enumCodec(PICTURE_IDS.toSpliced(2, 0, 'clients' as never))

const stepsCodec: Codec<readonly ScenarioStep[]> = arrayCodec(
  objectCodec<ScenarioStep>({
    at: timestampCodec,
    skip: nullableIntegerCodec(nonNegativeIntegerCodec),
    text: stepTextCodec,
    targets: arrayCodec(targetCodec, MAX_HIGHLIGHT_TARGETS),
    shows: arrayCodec(pictureCodec, PICTURE_IDS.length),
    question: nullableCodec(questionCodec),
    notes: notesCodec,
  }),
  MAX_SCENARIO_STEPS,
)

const MAX_TERM = 1_000_000
const MAX_INITIAL_ENTRIES = 1000

/** The version of the simulator that made the scenario. A link from a later version is rejected as it is read. */
const engineCodec: Codec<number> = {
  ...integerCodec(1, ENGINE_VERSION),
  read(reader) {
    const value = reader.varint()
    if (value > ENGINE_VERSION) throw new DecodeError('newer')
    return value
  },
}

const nameCodec = textCodec(MAX_SCENARIO_NAME_LENGTH)

const seedCodec: Codec<number> = {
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

/**
 * Validates each server's whole initial state, but encodes only what is on its disk. `encodeScenarioBytes` writes the
 * optional fields under tags of their own.
 */
const initialStatesCodec = arrayCodec<InitialServerState>(
  {
    ...objectCodec(diskFields),
    validate: (value) => validateFields(value, { ...diskFields, ...optionalFields }, Object.keys(diskFields)),
  },
  MAX_SERVERS,
)

const scriptItemsCodec = arrayCodec(
  objectCodec<ScriptItem>({ at: timestampCodec, skip: nonNegativeIntegerCodec, act: interventionCodec }),
  MAX_SCRIPT_LENGTH,
)

/**
 * Validates and encodes a scenario's script. An item's `skip` is usually 0. To save space, each item starts with twice
 * the time since the previous item, plus 1 if a nonzero `skip` follows.
 */
const scriptCodec: Codec<readonly ScriptItem[]> = {
  ...scriptItemsCodec,
  validate: (value) =>
    Array.isArray(value) && value.length > MAX_SCRIPT_LENGTH
      ? createValidationIssue(() =>
          t(
            /* id: scriptTooLong */ 'This scenario has {count, number} interventions, and the limit is {limit, number}. Remove some of them.',
            { count: value.length, limit: MAX_SCRIPT_LENGTH },
          ),
        )
      : scriptItemsCodec.validate(value),
  write(writer, items) {
    writer.varint(items.length)
    let previousAt = 0
    for (const { at, skip, act } of items) {
      writer.varint((at - previousAt) * 2 + (skip > 0 ? 1 : 0))
      if (skip > 0) writer.varint(skip)
      interventionCodec.write(writer, act)
      previousAt = at
    }
  },
  read(reader) {
    const items: unknown[] = []
    let at = 0
    for (let remaining = reader.varint(); remaining > 0; remaining--) {
      const delayAndSkipFlag = reader.varint()
      at += Math.floor(delayAndSkipFlag / 2)
      items.push({
        at,
        skip: delayAndSkipFlag % 2 === 1 ? reader.varint() : 0,
        act: interventionCodec.read(reader),
      })
    }
    return items
  },
}

/** The selected server or message. Tag 2 has the original encoding of message IDs, and is only read. */
const selectionCodec = taggedUnionCodec<SelectedServerOrMessage>(
  'selection',
  { server: [1, { server: serverIdCodec }], message: [3, { message: messageIdCodec }] },
  { message: [2, { message: legacyMessageIdCodec }] },
)

/** An edit can set a term as high as 10⁹, and elections go on from there. */
const MAX_SUBJECT_TERM = 2_000_000_000

/** What *Why?* is about. */
export const whyCodec: Codec<NonNullable<OpenAnswers['why']>> = taggedUnionCodec<
  NonNullable<OpenAnswers['why']>
>('subject', {
  caption: [1, {}],
  entry: [
    2,
    {
      server: serverIdCodec,
      index: integerCodec<LogIndex>(1, 1_000_000_000),
      term: optionalCodec(integerCodec<Term>(0, MAX_SUBJECT_TERM)),
    },
  ],
  server: [3, { server: serverIdCodec, part: optionalCodec(enumCodec(['stateMachine'] as const)) }],
  message: [4, { message: messageIdCodec }],
  client: [5, { client: integerCodec<ClientId>(MANUAL_CLIENT_ID, WORKLOAD_CLIENT_ID) }],
})
const askCodec = enumCodec(ASK_QUESTIONS)

const requiredViewFields: FieldCodecs<Pick<ScenarioViewState, 'at' | 'skip' | 'selection'>> = {
  at: timestampCodec,
  skip: nullableIntegerCodec(nonNegativeIntegerCodec),
  selection: nullableCodec(selectionCodec),
}
const viewFieldsCodec = objectCodec(requiredViewFields)
const tellingFields = {
  level: enumCodec(['main', 'detail']),
  selected: nullableCodec(serverIdCodec),
  untoldCount: nonNegativeIntegerCodec,
}
const optionalViewFields = {
  stage: enumCodec(STAGES),
  why: whyCodec,
  ask: askCodec,
  telling: {
    ...objectCodec(tellingFields),
    validate: (value: unknown) => validateFields(value, tellingFields, ['level', 'selected']),
  },
}

/**
 * In a link, a view ends with a reserved number. Older links have a fixed playback speed there, which is ignored. The
 * stage and the answers have tags of their own.
 */
const viewCodec: Codec<ScenarioViewState> = {
  ...viewFieldsCodec,
  validate: (value) =>
    validateFields(value, { ...requiredViewFields, ...optionalViewFields }, Object.keys(requiredViewFields)),
  write(writer, value) {
    viewFieldsCodec.write(writer, value)
    writer.varint(0)
  },
  read(reader) {
    const value = viewFieldsCodec.read(reader)
    reader.varint()
    return value
  },
}

/** The validation rules and binary encoding of each field of a `Scenario`. */
export const SCENARIO_FIELD_CODECS: FieldCodecs<Scenario> = {
  engine: engineCodec,
  name: nameCodec,
  seed: seedCodec,
  servers: integerCodec(1, MAX_SERVERS),
  settings: settingsCodec,
  // Links omit this field when it is `null`, so it needs no presence byte.
  initial: {
    ...nullableCodec(initialStatesCodec),
    write: (writer, value) => initialStatesCodec.write(writer, value ?? []),
    read: initialStatesCodec.read,
  },
  script: scriptCodec,
  view: viewCodec,
  steps: stepsCodec,
}
