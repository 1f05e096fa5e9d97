// Arranges a line of a trace as a title and labeled fields:
//
//   {"node":2,"event":"recv","peer":3,"type":"RequestVote","msg":{"Term":4},"term":4,"vote":3}
//
// becomes "S2 received RequestVote from S3", with the groups Message (Term 4) and State (term 4, vote 3). Names and
// values stay as the program wrote them, so that its author can search for them.

import { t } from '#core/i18n/translate.ts'

/** A line of a trace, arranged for reading. */
export interface TraceLineFields {
  /** Who did what, such as "S2 received RequestVote from S3", or `null` if the line is in another format. */
  readonly title: string | null
  /** The groups that have any fields. There are none unless the line is a JSON object. */
  readonly groups: readonly { readonly label: string; readonly fields: readonly LineField[] }[]
}

interface LineField {
  readonly name: string
  readonly value: string
  /** Whether to highlight the field as the one at fault. */
  readonly isMarked: boolean
}

/** A member of a JSON object, with the source text of its value. */
interface Member {
  readonly name: string
  readonly source: string
}

/** The fields that hold a server's state, in display order. Names here are as `normalizeName` returns them. */
const STATE_NAMES = ['role', 'term', 'vote', 'commit', 'log', 'logfrom', 'snap', 'members']
/** The fields that the title and the Message and Reply groups already show. */
const TITLE_AND_MESSAGE_NAMES = ['node', 'event', 'peer', 'type', 'msg', 'reply']
/** Other names that the trace format accepts for a field. */
const ALIASES = new Map([
  ['currentterm', 'term'],
  ['votedfor', 'vote'],
  ['commitindex', 'commit'],
  ['state', 'role'],
  ['message', 'msg'],
])
/** How many levels of nested objects are split into separate fields. */
const MAX_DEPTH = 3
const MAX_VALUE_LENGTH = 120
/** This many equal numbers in a row are abbreviated. Fewer can be counted at a glance. */
const MIN_RUN_LENGTH = 6

/**
 * Groups the fields of a trace line, which may have been cut off.
 * @param markedField The name of the field to highlight. It is capitalized if it belongs to a message: `Term` is the
 * message's term, and `term` is the server's.
 */
export function describeTraceLine(text: string, markedField: string | null = null): TraceLineFields {
  const members = splitJsonObject(text)
  const title = formatTitle(members)
  if (title === null)
    return { title, groups: members.length > 0 ? [buildGroup(t('Fields'), members, markedField)] : [] }

  const isMarkInMessage = /^[A-Z]/.test(markedField ?? '')
  const markedInMessage = isMarkInMessage ? markedField : null
  const markedElsewhere = isMarkInMessage ? null : markedField
  const state = pick(members, ...STATE_NAMES)
  const alreadyShown = [...state, ...pick(members, ...TITLE_AND_MESSAGE_NAMES)]
  const remaining = members.filter((member) => !alreadyShown.includes(member))
  const groups = [
    buildGroup(t('Message'), listContents(members, 'msg'), markedInMessage),
    buildGroup(t('Reply'), listContents(members, 'reply'), markedInMessage),
    buildGroup(t('State'), state, markedElsewhere),
    buildGroup(t('Event'), remaining, markedElsewhere),
  ]
  return { title, groups: groups.filter(({ fields }) => fields.length > 0) }
}

function buildGroup(label: string, members: readonly Member[], markedField: string | null) {
  const fields = flatten(members).map(({ name, source }) => ({
    name,
    value: formatValue(source),
    isMarked: markedField !== null && normalizeName(name) === normalizeName(markedField),
  }))
  return { label, fields }
}

/** Returns the members of the object called `name`. Any other value but `null` is returned as a single member. */
function listContents(members: readonly Member[], name: string): Member[] {
  return pick(members, name).flatMap((member) => {
    if (member.source === 'null') return []
    return member.source.startsWith('{') ? splitJsonObject(member.source) : [member]
  })
}

/** What a title shows in place of a field that the line lacks. */
const MISSING = '?'

/** Says who did what, or returns `null` if the line does not name its server and its event. */
function formatTitle(members: readonly Member[]): string | null {
  const read = (name: string) => formatValue(pick(members, name)[0]?.source ?? MISSING)
  // A server that is just a number, such as 2, becomes S2.
  const readServer = (name: string) => read(name).replace(/^\d+$/, 'S$&')
  const server = readServer('node')
  const event = read('event')
  if (server === MISSING || event === MISSING) return null
  // Drop the package with which Go prints a type, as in `*raft.RequestVoteArgs`.
  const values = { server, peer: readServer('peer'), type: read('type').replace(/^.*\./, '') }
  if (/^send$/i.test(event)) return t('{server} sent {type} to {peer}', values)
  if (/^(recv|receive)$/i.test(event)) return t('{server} received {type} from {peer}', values)
  return t('{label}: {value}', { label: server, value: event })
}

/** Returns the members that have one of the normalized names, in the order of `names`. */
const pick = (members: readonly Member[], ...names: readonly string[]): Member[] =>
  names.flatMap((name) => members.filter((member) => normalizeName(member.name) === name))

/** Ignores a name's path, case and underscores, and resolves the aliases that the format accepts. */
function normalizeName(name: string): string {
  const plain = name.toLowerCase().replace(/^.*\.|_/g, '')
  return ALIASES.get(plain) ?? plain
}

/** Replaces nested objects with their members, which get names such as `state.term`. */
function flatten(members: readonly Member[], depth = 0): Member[] {
  return members.flatMap((member) => {
    const inner = depth < MAX_DEPTH ? flatten(splitJsonObject(member.source), depth + 1) : []
    if (inner.length === 0) return [member]
    return inner.map(({ name, source }) => ({ name: `${member.name}.${name}`, source }))
  })
}

/** Matches a string, even an unfinished one, or a punctuation mark of JSON. */
const JSON_TOKEN = /"(?:[^"\\]|\\.)*"?|[{}[\],:]/g

/**
 * Returns the members of a JSON object, or none for any other text. `JSON.parse` would round 64-bit commands and
 * timestamps, and would reject a long line, of which the page has only the beginning.
 */
function splitJsonObject(text: string): Member[] {
  if (!text.trimStart().startsWith('{')) return []
  const members: Member[] = []
  // Takes the text of one member, such as `"term": 4`.
  const add = (member: string) => {
    const [, name, source] = /^"([^"]*)"\s*:\s*(.+)$/s.exec(member.trim()) ?? []
    if (name !== undefined && source !== undefined) members.push({ name, source })
  }
  // Cut the text at each comma of the outermost object, and at its closing brace.
  let start = text.indexOf('{') + 1
  let depth = 0
  for (const { 0: token, index } of text.matchAll(JSON_TOKEN)) {
    if (depth === 1 && (token === ',' || token === '}')) {
      add(text.slice(start, index))
      start = index + 1
    }
    if (token === '{' || token === '[') depth++
    if (token === '}' || token === ']') depth--
  }
  // If the line was cut off, keep its unfinished last member, ending in exactly one ellipsis.
  if (depth > 0) add(`${text.slice(start).replace(/…$/, '')}…`)
  return members
}

/** Matches `MIN_RUN_LENGTH` or more equal numbers in an array, as in `[1, 1, 1, 1, 1, 1]`, and captures the number. */
const REPEATED_NUMBER = new RegExp(`(?<=[[ ])(\\d+)(?:, \\1(?=[,\\]])){${MIN_RUN_LENGTH - 1},}`, 'g')

/** Drops the quotes from a JSON value and shortens it. Twenty entries from term 1 become `1 (×20)`. */
function formatValue(source: string): string {
  const spaced = source.replace(JSON_TOKEN, formatToken).replace(/ +/g, ' ')
  const text = spaced.replace(REPEATED_NUMBER, (run, number) => `${number} (×${run.split(',').length})`)
  // Cut a long value in the middle, because the end of a log matters as much as its beginning.
  const half = MAX_VALUE_LENGTH / 2
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, half)} … ${text.slice(-half)}` : text
}

/** Puts a space after a comma or colon, and removes the quotes from a string unless it is empty. */
function formatToken(token: string): string {
  if (token === ',' || token === ':') return `${token} `
  return token.replace(/^"(.+)"$/, '$1')
}
