import { isJsonObject } from '#core/base/json.ts'
import { t } from '#core/i18n/translate.ts'

/** The values that each convention of a trace can have. */
export const TRACE_CONVENTION_CHOICES = {
  /** The program's index for the first real entry. It is 2 if a dummy entry has index 1. */
  firstIndex: [1, 0, 2],
  /** The first entry's index in commitIndex and leaderCommit. Some 0-based programs keep a count there. */
  firstCommitIndex: [1, 0, 2],
  /** The first entry's index in lastLogIndex. Some programs send the length of the log. */
  firstVoteIndex: [1, 0, 2],
  /** The first entry's index on `apply` lines. Some 0-based programs add 1 for their state machine. */
  firstAppliedIndex: [1, 0, 2],
  /** The lowest term that a leader can have. It is 0 if currentTerm starts at -1. */
  firstTerm: [1, 0],
  /** Whether `log` begins with a dummy entry while there is no snapshot. */
  dummyEntry: [false, true],
  /**
   * What `log` holds once there is a snapshot: only the later entries (`after`), a dummy and then those entries
   * (`dummy`), or all entries (`whole`). With `unlogged`, the trace does not show at which index `log` starts.
   */
  snapshotLayout: ['after', 'dummy', 'whole', 'unlogged'],
  /** Whether a `recv` line shows the state from before the message was handled. */
  logsBeforeHandling: [false, true],
  /** The unit of the timestamps. */
  timeUnit: ['us', 'ns', 'ms', 's'],
  /** Whether servers that start again with empty state form a new cluster. A `run` field takes precedence. */
  splitRuns: [true, false],
  /** Whether the program's logging can drop lines. This is never inferred. */
  linesLost: [false, true],
} as const

/** What the program's names for message types, message fields and roles can stand for. */
export const TRACE_NAME_CHOICES = {
  types: [
    'RequestVote',
    'RequestVoteReply',
    'PreVote',
    'PreVoteReply',
    'AppendEntries',
    'AppendEntriesReply',
    'InstallSnapshot',
    'InstallSnapshotReply',
    'ignore',
  ],
  fields: [
    'term',
    'lastLogIndex',
    'lastLogTerm',
    'voteGranted',
    'prevLogIndex',
    'prevLogTerm',
    'entries',
    'leaderCommit',
    'success',
    'rejected',
    'matchIndex',
    'lastIncludedIndex',
    'lastIncludedTerm',
    'ignore',
  ],
  roles: ['follower', 'pre-candidate', 'candidate', 'leader'],
} as const

type Choices = typeof TRACE_CONVENTION_CHOICES
type Names = typeof TRACE_NAME_CHOICES

/**
 * The ways in which a program's trace may differ from the paper without being wrong, such as counting entries from 0.
 * They are inferred from the trace. There is one choice for each convention, and the tables `types`, `fields` and
 * `roles`, which map the program's names to the paper's, or to `null` if they are not understood.
 */
export type TraceConventions = { readonly [K in keyof Choices]: Choices[K][number] } & {
  readonly [K in keyof Names]: Readonly<Record<string, Names[K][number] | null>>
}

/**
 * The user's overrides for inferred conventions, from a JSON file or from the page's form. A name that maps to `null`
 * is still inferred.
 */
export type TraceMapping = Partial<TraceConventions>

/** Looks up a program's name in one of a mapping's tables. A name such as `constructor` is not found by accident. */
export const lookUpName = <Meaning>(table: Readonly<Record<string, Meaning>> | undefined, name: string) =>
  table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined

/** The conventions of the Raft paper. */
export const DEFAULT_TRACE_CONVENTIONS: TraceConventions = {
  firstIndex: 1,
  firstCommitIndex: 1,
  firstVoteIndex: 1,
  firstAppliedIndex: 1,
  firstTerm: 1,
  dummyEntry: false,
  snapshotLayout: 'after',
  logsBeforeHandling: false,
  timeUnit: 'us',
  splitRuns: true,
  linesLost: false,
  types: {},
  fields: {},
  roles: {},
}

/**
 * Validates the parsed JSON of a mapping file.
 * @throws Error with a user-facing message that names the invalid setting and its choices.
 */
export function parseTraceMapping(json: unknown): TraceMapping {
  if (!isJsonObject(json)) throw new Error(t('A mapping must be a JSON object.'))
  for (const [key, value] of Object.entries(json)) {
    if (!Object.hasOwn(DEFAULT_TRACE_CONVENTIONS, key))
      throw new Error(
        t('There is no setting "{setting}". Use one of {choices}.', {
          setting: key,
          choices: formatChoices(Object.keys(DEFAULT_TRACE_CONVENTIONS)),
        }),
      )
    if (key in TRACE_CONVENTION_CHOICES) {
      requireChoice(key, value, TRACE_CONVENTION_CHOICES[key as keyof Choices])
      continue
    }
    if (!isJsonObject(value))
      throw new Error(t('"{setting}" must be an object that maps your names to Raft’s.', { setting: key }))
    for (const [name, meaning] of Object.entries(value))
      requireChoice(`${key}.${name}`, meaning, [...TRACE_NAME_CHOICES[key as keyof Names], null])
  }
  return json
}

function requireChoice(setting: string, value: unknown, choices: readonly unknown[]): void {
  if (choices.includes(value)) return
  throw new Error(
    t('"{setting}" cannot be {value}. Use one of {choices}.', {
      setting,
      value: JSON.stringify(value),
      choices: formatChoices(choices),
    }),
  )
}

const formatChoices = (choices: readonly unknown[]) =>
  choices.map((choice) => JSON.stringify(choice)).join(', ')
