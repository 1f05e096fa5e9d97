// Splits one line of typed or pasted Raft logs into its parts. People copy logs from slides, tables and program output,
// so the parts may come in any order. Each part that is found is overwritten with the filler character `TAKEN`, shown
// here as ░, so that the rest keeps its columns:
//
//   S1 (leader, term 4): 1 2 4      the line
//   S1 ░░░░░░░░░░░░░░░░: 1 2 4      without its keywords
//   ░░░░░░░░░░░░░░░░░░░░ 1 2 4      without its label. What remains is the log.

import { type EntryToken, TAKEN, tokenizeLog, VERB_COMMAND } from './entry-tokens.ts'

/** The parts of a line, still as text. A part that the line does not have is `null`. */
export interface BoardLine {
  readonly text: string
  readonly label: string | null
  /** Whether the line has a `:` or `=` outside its keywords, as in `S1:`. That makes it a log even without entries. */
  readonly hasColon: boolean
  readonly entries: readonly EntryToken[]
  readonly term: string | null
  readonly vote: string | null
  readonly commitIndex: string | null
  readonly isLeader: boolean
  readonly isDown: boolean
  /** Whether a word such as "index" marks the line as a row of indexes. */
  readonly isIndexRow: boolean
}

/** `node 2`, `Server #3` */
const NUMBERED_NAME = String.raw`(?:node|server|peer|replica|process|host)\s*#?\d+`
/** What may come between a keyword and its value: `is`, `:`, `=` or only spaces. */
const SEPARATOR = String.raw`(?:\s+is\b|\s*[:=])?\s*`
/** `commit 2`, `commitIndex = 2`, `committed up to index 2`. Captures the value, as `TERM` and `VOTE` do. */
const COMMIT = new RegExp(
  String.raw`\b(?:leaderCommit|commit(?:ted)?(?:[ _]?index)?)\b(?:\s+(?:up\s+to|through))?(?:\s+index)?${SEPARATOR}([^\s,)|]*)`,
  'i',
)
/** `term 4`, `currentTerm: 4`, `for term 4` */
const TERM = new RegExp(
  String.raw`(?:\b(?:for|of|in)\s+)?\b(?:current[ _]?)?term(?![a-z])${SEPARATOR}([^\s,:)|]*)`,
  'i',
)
/** `vote S2`, `votedFor = node 2`, `vote (a)` */
const VOTE = new RegExp(
  String.raw`\bvote(?:d[ _]?for)?\b${SEPARATOR}(${NUMBERED_NAME}|\(\w+\)|[^\s,)|]*)`,
  'i',
)
/** Words after which "leader" does not mean the current one, as in `old leader` or `was the leader`. */
const NOT_CURRENT = String.raw`\b(?:old|former|previous|ex|stale|deposed|was|not)(?:\s+(?:the|a))?[\s-]+`
/** `leader`, `is the current leader`, `leader is` */
const LEADER = new RegExp(
  String.raw`\b(?:is\s+)?(?:the\s+)?(?:current\s+|new\s+)?(?<!${NOT_CURRENT})leader\b(?:\s+is\b)?`,
  'i',
)
/** A star that marks the leader: `*S1`, `S1*`, or alone at the line's end. A star inside the log does not match. */
const LEADER_STAR = /(?<=^\s*|^[\s|]*\p{L}[\p{L}\d]*\s*)\*|\*(?=\s*:)|(?<=\s)\*\s*$/u
const DOWN = /\b(?:is\s+)?(?:down|crashed|dead|failed|offline)\b/i
const UP = /\bup\b/i
/** The role "follower", which is ignored. If it is numbered, as in `Follower 1:`, it is a label and does not match. */
const FOLLOWER = /\b(?:possible\s+)?followers?\b(?!\s*\d+\s*:)/i
/** The punctuation that keywords leave behind, as in `(leader, term 4)` and `← leader`. */
const KEYWORD_PUNCTUATION = new RegExp(
  String.raw`[([][\s,]*${TAKEN}[\s,${TAKEN}]*[)\]]|[←<–—-]\s*${TAKEN}+(?<=\d\s.*)`,
  'g',
)
/** What starts a row of indexes: `index`, `slot`, `#`, the Chinese for "index", or a table's corner cell `Server |`. */
const INDEX_ROW =
  /\b(?:log[ _]?)?(?:index(?:es)?|indices|idx|slots?|positions?)\b|^\s*#(?!\d)|^[\s|]*(?:server|node)s?(?=\s*[|\t,])|索引/i
/** A word that only announces the log, as in `S1 log: 1 1 2` or the table row `term | 1 | 1 | 2`. */
const HEADING =
  /\b(?:logs?|entries|terms)\b(?!\s*\d+\s*:)|(?<!current[ _]?)\bterm(?=\s*[:|\t]\s*(?:\[|\d+[\s,|]+\d))/i

const LABEL_WORD = String.raw`[\p{L}\d_#().-]*`
/** Words with at most one number at their end, as in `Node 0:`, or a number or address, as in `10.0.0.1:`. */
const LABEL_WITH_COLON = String.raw`([\p{L}(]${LABEL_WORD}\s*(?:(?<=\s)[\p{L}(#]${LABEL_WORD}\s*)*(?:(?<=\s)\d+)?|\d[\d.]*)[\s${TAKEN}]*[:=]`
/** The number of a list item, as in `1.` or `1)`. */
const LIST_NUMBER = String.raw`(\d+)[.)](?=\s)`
/** A whole word that is not an entry such as `T1` or a placeholder such as `null`. */
const BARE_LABEL = String.raw`(?!(?:[ti]\d+)+\b|(?:null|nil|none|empty)\b)(${NUMBERED_NAME}|\(\p{L}[\p{L}\d]*\)|\p{L}[\p{L}\d_-]*)(?:\)|\.(?!\.)|(?<=\))|(?=[\s,|→([{⟨${TAKEN}]|$))`
/** A label in any of the three forms above, each of which has one capture group. */
const LABEL = new RegExp(`^(?:${LABEL_WITH_COLON}|${LIST_NUMBER}|${BARE_LABEL})`, 'iu')
/**
 * A command that could be mistaken for a label. `A=1` is the log of server A, but `x=1` and `a=1 b=2` are commands.
 * No term may follow the assignment, and unless its key is x, y or z, a second assignment must.
 */
const LEADING_COMMAND = new RegExp(
  String.raw`${VERB_COMMAND}(?![^:]*:(?!=))|(?<=^|\s)(?:[x-z] *:?= *[\w-]+|[a-z]=\w+[ ,]+[a-z]=\w+)(?!\w|.*(?<![=←] *)[\s,]\d)`,
)

/**
 * Splits a line such as `(a) 1 1 2`, `S1 (leader, term 4): 1 2 4` or `commit index: 2` into its parts.
 * Whatever is neither a keyword nor the label is returned in `entries`.
 * @param hasPairs Whether the logs are written as pairs, so that `1:2` is an entry and not a label and a term.
 */
export function splitBoardLine(text: string, hasPairs: boolean): BoardLine {
  const line = normalizeNotation(text)
  const { remainder, keywords } = takeKeywords(line)
  const hasColon = /[:=]/.test(remainder)
  const { label, log } = takeLabel(remainder, hasPairs)
  return { text, label, hasColon, entries: tokenizeLog(line, log, hasPairs), ...keywords }
}

const erase = (text: string): string => TAKEN.repeat(text.length)

/** Reads the keywords and their values, and erases them from the line. */
function takeKeywords(line: string) {
  let remainder = line
  /** Erases a match, and returns its captured value or else its whole text. Returns `null` if there is no match. */
  const take = (pattern: RegExp): string | null => {
    const match = pattern.exec(remainder)
    remainder = remainder.replace(pattern, erase)
    return match === null ? null : (match[1] ?? match[0])
  }
  // The commit index comes first, because it can contain the words "leader" and "index".
  const commitIndex = take(COMMIT)
  const isIndexRow = take(INDEX_ROW) !== null
  take(HEADING)
  const term = take(TERM)
  const vote = take(VOTE)
  const hasLeaderWord = take(LEADER) !== null
  const hasLeaderStar = take(LEADER_STAR) !== null
  const isLeader = hasLeaderWord || hasLeaderStar
  const isDown = take(DOWN) !== null
  if (!isDown) take(UP)
  take(FOLLOWER)
  take(KEYWORD_PUNCTUATION)
  return { remainder, keywords: { term, vote, commitIndex, isLeader, isDown, isIndexRow } }
}

/** Reads and erases the label of a line whose keywords are erased. Also erases a `:` or `=` after an erased part. */
function takeLabel(line: string, hasPairs: boolean): { label: string | null; log: string } {
  const labelStart = line.search(new RegExp(`[^\\s|,:=${TAKEN}]|$`))
  const { label, length } = matchLabel(line.slice(labelStart), hasPairs)
  const head = line.slice(0, labelStart + length)
  // Without a label, leading separators stay, because they may enclose empty cells.
  const erasedHead = label === null ? head.replace(/[:=]/g, TAKEN) : erase(head)
  const log = erasedHead + line.slice(head.length)
  return { label, log: log.replace(new RegExp(`(?<=${TAKEN}\\s*)[:=]`, 'g'), TAKEN) }
}

/** Returns the label that starts `text`, if any, and the number of characters that it and its punctuation take up. */
function matchLabel(text: string, hasPairs: boolean): { label: string | null; length: number } {
  // Hide the colon of an entry such as `1:2` or `T1:add`, which would otherwise end a label.
  const entryColon = hasPairs ? /(?<=(?:^|\s)t?\d+):(?=\S)/gi : /(?<=(?:^|\s)t?\d+):(?=[\p{L}"'])/giu
  const [head = ''] = text.replace(entryColon, '/').split(LEADING_COMMAND)
  const [whole = '', ...names] = LABEL.exec(head) ?? []
  const label = names.find((name) => name !== undefined)
  return { label: label?.replace(/\s+/g, ' ').trim() ?? null, length: whole.length }
}

/** Gives arrows and angle brackets one spelling each, and rewrites `{term: 1, index: 2}` as `{t1, i2}`. */
function normalizeNotation(line: string): string {
  const groups = /[([{⟨][^()[\]{}⟨⟩]*[)\]}⟩]/g
  const plain = line
    .replace(/<-+/g, '←')
    .replace(/[-=]+>/g, '→')
    .replace(/(?<=\b\p{L}\d?)\s*←\s*(?=\d)/gu, '←')
    .replace(/<<?(?=.*>)/g, '⟨')
    .replace(/>>?/g, '⟩')
  const hasTerm = (group: string) => /\bterm\b/i.test(group) && !/leader|follower|vote|commit/i.test(group)
  const isRepeated = (plain.match(groups) ?? []).filter(hasTerm).length > 1
  // A lone `(term 4)` is the server's current term. Such a group is an entry only if the line has several, or if it is
  // in braces or has another field of an entry.
  const isEntry = (group: string) =>
    hasTerm(group) && (isRepeated || /^\{|\b(?:index|idx|cmd|command)\b/i.test(group))
  return plain.replace(groups, (group) =>
    isEntry(group)
      ? group.replace(/"?\b(term|index|idx)\b"?\s*[:=]?\s*/gi, (_, name: string) => name.charAt(0))
      : group,
  )
}
