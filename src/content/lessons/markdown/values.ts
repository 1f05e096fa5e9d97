// How the simulator's basic values, such as times, servers and messages, are written in a lesson's YAML. Times are held
// in microseconds. See docs/lessons.md.

import { type Micros, millis, type ServerId, serverId } from '#core/base/ids.ts'
import { BUG_IDS } from '#core/bugs/bugs.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { formatClientCommand } from '#core/raft/model/format-command.ts'
import { parseClientCommand } from '#core/scenario/parse-command.ts'
import type { SettingRow } from '#core/scenario/settings/definition.ts'
import { SETTING_TABLE } from '#core/scenario/settings/table.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { MarkdownError } from './error.ts'
import {
  booleanSyntax,
  choiceSyntax,
  describeRange,
  type FieldSyntaxes,
  integerSyntax,
  listSyntax,
  objectSyntax,
  patternSyntax,
  type Syntax,
  textSyntax,
} from './syntax.ts'

/** A time or duration, such as `110 ms` or `1.5 s`. */
export const timeSyntax: Syntax<Micros> = patternSyntax(
  /^(\d{1,9}(?:\.\d+)?) ?(ms|s)$/,
  '100 ms',
  (amount, unit) => millis(Number(amount) * (unit === 's' ? 1000 : 1)),
  (time) => `${time / 1000} ms`,
)

/** A position in a run. `120 ms` is after all events at that time, and `120 ms +2` is after only the first two. */
export const positionSyntax: Syntax<StoredPosition> = {
  read(node) {
    const [, time = '', skip] = /^(.*?)(?: \+(\d{1,9}))?$/s.exec(textSyntax.read(node)) ?? []
    return { at: timeSyntax.read({ ...node, value: time }), skip: skip === undefined ? null : Number(skip) }
  },
  write: ({ at, skip }) => `${timeSyntax.write(at)}${skip === null ? '' : ` +${skip}`}`,
}

/** A server, such as `S3`. */
export const serverSyntax: Syntax<ServerId> = patternSyntax(
  /^S([1-9])$/,
  'S1',
  (id) => serverId(Number(id)),
  (id) => `S${id}`,
)

/** A list of servers, such as `[S1, S2]`. */
export const serversSyntax: Syntax<readonly ServerId[]> = listSyntax(serverSyntax)

/** Servers and clients share one range of node IDs: server Sn is node n, and client Cn is node n + 10. */
const CLIENT_ID_OFFSET = 10
const parseNode = (name = '') => Number(name.slice(1)) + (name.startsWith('C') ? CLIENT_ID_OFFSET : 0)
const formatNode = (id: number) => (id > CLIENT_ID_OFFSET ? `C${id - CLIENT_ID_OFFSET}` : `S${id}`)

/** A client, such as `C1`. */
export const clientSyntax: Syntax<number> = patternSyntax(/^(C[1-9]\d?)$/, 'C1', parseNode, formatNode)

/** A message. `S1>S2#4` is the fourth one from S1 to S2, and `S1>S2#4.1` is its first duplicate. */
export const messageSyntax: Syntax<MessageId> = patternSyntax(
  /^([SC][1-9]\d?)>([SC][1-9]\d?)#(\d{1,9})(?:\.(\d{1,2}))?$/,
  'S1>S2#4',
  (from, to, n, copy) => ({ from: parseNode(from), to: parseNode(to), n: Number(n), copy: Number(copy) }),
  ({ from, to, n, copy }) => `${formatNode(from)}>${formatNode(to)}#${n}${copy === 0 ? '' : `.${copy}`}`,
)

/** A command as it is typed in the simulator, such as `put x 3`. */
export const commandSyntax: Syntax<KeyValueCommand> = {
  read(node) {
    const parsed = parseClientCommand(textSyntax.read(node))
    if (!parsed.ok) throw new MarkdownError(node.line, parsed.sentence)
    return parsed.command
  },
  write: formatClientCommand,
}

const PARTS_PER_MILLION_IN_PERCENT = 10_000

/** A probability, which is written as a percentage and held in parts per million. */
const chanceSyntax: Syntax<number> = patternSyntax(
  /^(\d{1,3}(?:\.\d+)?) ?%$/,
  '10%',
  (percent) => Math.round(Number(percent) * PARTS_PER_MILLION_IN_PERCENT),
  (chance) => `${chance / PARTS_PER_MILLION_IN_PERCENT}%`,
)

const NUMERIC_SETTING_SYNTAXES = { time: timeSyntax, count: integerSyntax, chance: chanceSyntax }

/** Returns the syntax of a setting's value. That of a numeric setting also checks its range. */
function getSettingSyntax(definition: SettingRow): Syntax<unknown> {
  if (definition.kind === 'choice') return choiceSyntax(definition.choices.map(({ value }) => value))
  if (definition.kind === 'switch') return booleanSyntax
  const syntax: Syntax<number> = NUMERIC_SETTING_SYNTAXES[definition.kind]
  return {
    ...syntax,
    read(node) {
      const value = syntax.read(node)
      if (value >= definition.min && value <= definition.max) return value
      throw new MarkdownError(node.line, describeRange(definition.key, definition, syntax))
    },
  }
}

/** Some of the simulation's settings, such as `{preVote: true, latencyMax: 20 ms, loss: 5%}`. */
export const settingsSyntax: Syntax<Partial<Settings>> = objectSyntax(
  Object.fromEntries([
    ...SETTING_TABLE.map((row) => [row.key, getSettingSyntax(row)]),
    ...BUG_IDS.map((id) => [id, booleanSyntax]),
  ]) as FieldSyntaxes<Partial<Settings>>,
)
