// Arranges a line of a trace as labeled fields. Names and values stay as the program wrote them, so that its author
// can search for them.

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
  readonly isMarked: boolean
}

/** A member of a JSON object, with the source text of its value. */
interface Member {
  readonly name: string
  readonly source: string
}

const STATE_NAMES = ['role', 'term', 'vote', 'commit', 'log', 'logfrom', 'snap', 'members']
const ALIASES = new Map([
  ['currentterm', 'term'],
  ['votedfor', 'vote'],
  ['commitindex', 'commit'],
  ['state', 'role'],
  ['message', 'msg'],
])
const MAX_DEPTH = 3
const MAX_VALUE_LENGTH = 120
/** Fewer equal numbers in a row can be counted at a glance. */
const MIN_RUN_LENGTH = 6

/**
 * Groups the fields of a trace line, which may have been cut off.
 * @param marked The field that a finding is about. It is capitalized if it belongs to a message, as in `Term`.
 */
export function describeTraceLine(text: string, marked: string | null = null): TraceLineFields {
  const members = splitJsonObject(text)
  const title = formatTitle(members)
  const isInMessage = /^[A-Z]/.test(marked ?? '')
  const group = (label: string, fields: readonly Member[], mayBeMarked: boolean) => ({
    label,
    fields: flatten(fields).map(({ name, source }) => ({
      name,
      value: formatValue(source),
      isMarked: mayBeMarked && marked !== null && normalizeName(name) === normalizeName(marked),
    })),
  })
  if (title === null) return { title, groups: members.length > 0 ? [group(t('Fields'), members, true)] : [] }
  const contentsOf = (name: string) =>
    pick(members, name).flatMap((member) => {
      if (member.source === 'null') return []
      return member.source.startsWith('{') ? splitJsonObject(member.source) : [member]
    })
  const state = pick(members, ...STATE_NAMES)
  const shown = [...state, ...pick(members, 'node', 'event', 'peer', 'type', 'msg', 'reply')]
  const others = members.filter((member) => !shown.includes(member))
  const groups = [
    group(t('Message'), contentsOf('msg'), isInMessage),
    group(t('Reply'), contentsOf('reply'), isInMessage),
    group(t('State'), state, !isInMessage),
    group(t('Event'), others, !isInMessage),
  ]
  return { title, groups: groups.filter(({ fields }) => fields.length > 0) }
}

function formatTitle(members: readonly Member[]): string | null {
  const read = (name: string) => formatValue(pick(members, name)[0]?.source ?? '?')
  const readServer = (name: string) => read(name).replace(/^\d+$/, 'S$&')
  const [server, event] = [readServer('node'), read('event')]
  if (server === '?' || event === '?') return null
  // Go prints a type with its package, as in `*raft.RequestVoteArgs`.
  const values = { server, peer: readServer('peer'), type: read('type').replace(/^.*\./, '') }
  if (/^send$/i.test(event)) return t('{server} sent {type} to {peer}', values)
  if (/^(recv|receive)$/i.test(event)) return t('{server} received {type} from {peer}', values)
  return t('{label}: {value}', { label: server, value: event })
}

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
  const add = (member: string) => {
    const [, name, source] = /^"([^"]*)"\s*:\s*(.+)$/s.exec(member.trim()) ?? []
    if (name !== undefined && source !== undefined) members.push({ name, source })
  }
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
  if (depth > 0) add(`${text.slice(start).replace(/…$/, '')}…`)
  return members
}

const REPEATED_NUMBER = new RegExp(`(?<=[[ ])(\\d+)(?:, \\1(?=[,\\]])){${MIN_RUN_LENGTH - 1},}`, 'g')

/** Drops the quotes from a JSON value and shortens it. Twenty entries from term 1 become `1 (×20)`. */
function formatValue(source: string): string {
  const spaced = source
    .replace(JSON_TOKEN, (token) => (/^[,:]$/.test(token) ? `${token} ` : token.replace(/^"(.+)"$/, '$1')))
    .replace(/ +/g, ' ')
  const text = spaced.replace(REPEATED_NUMBER, (run, number) => `${number} (×${run.split(',').length})`)
  // The end of a log matters as much as its beginning.
  const half = MAX_VALUE_LENGTH / 2
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, half)} … ${text.slice(-half)}` : text
}
