// Splits one line of typed or pasted Raft logs into its parts. People copy logs from slides, tables and program output,
// so the parts may come in any order. Each part that is found is overwritten with the filler character `TAKEN`, shown
// here as ░, so that the rest keeps its columns:
//
//   S1 (leader, term 4): 1 2 4      the line
//   S1 ░░░░░░░░░░░░░░░░: 1 2 4      without its keywords
//   ░░░░░░░░░░░░░░░░░░░░ 1 2 4      without its label. What remains is the log.

import { anyOf, type EntryToken, TAKEN, tokenizeLog, VERB_COMMAND } from './entry-tokens.ts'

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
/** Matches a Chinese keyword that stands alone. At the start of a line, it is a label instead. */
const chineseKeyword = (word: string): string => String.raw`(?<=[\s\d,(])${word}(?![^\s,)])`
/** `leader`, `is the current leader`, `leader is` */
export const LEADER = new RegExp(
  String.raw`\b(?:is\s+)?(?:the\s+)?(?:current\s+|new\s+)?(?<!${NOT_CURRENT})leader\b(?:\s+is\b)?|${chineseKeyword('领导者')}`,
  'i',
)
/** A star that marks the leader. A star inside the log does not match. */
const LEADER_STAR = anyOf(
  [
    /(?<=^\s*|^[\s|]*\p{L}[\p{L}\d]*\s*)\*/u, // before or after the first word: `*S1`, `S1*`
    /\*(?=\s*:)/, // before a colon: `Node 1*:`
    /(?<=\s)\*\s*$/, // alone at the end of the line
  ],
  'u',
)
/** `down`, `crashed`, `is offline` */
export const DOWN = new RegExp(
  String.raw`\b(?:is\s+)?(?:down|crashed|dead|failed|offline)\b|${chineseKeyword('宕机')}`,
  'i',
)
const UP = /\bup\b/i
/** The role "follower", which is ignored. If it is numbered, as in `Follower 1:`, it is a label and does not match. */
const FOLLOWER = /\b(?:possible\s+)?followers?\b(?!\s*\d+\s*:)/i
/** Brackets that hold only erased keywords, as `(leader, term 4)` leaves behind. */
const EMPTIED_BRACKETS = String.raw`[([][\s,]*${TAKEN}[\s,${TAKEN}]*[)\]]`
/** An arrow or dash before an erased keyword, as in `1 2 ← leader`. An entry and a space must come earlier. */
const ARROW_TO_KEYWORD = String.raw`[←<–—-]\s*${TAKEN}+(?<=\d[)\]}⟩]*\s.*)`
const KEYWORD_PUNCTUATION = new RegExp(`${EMPTIED_BRACKETS}|${ARROW_TO_KEYWORD}`, 'g')
/** What starts a row of indexes. */
const INDEX_ROW = anyOf(
  [
    /\b(?:log[ _]?)?(?:index(?:es)?|indices|idx|slots?|positions?)\b/,
    /^\s*#(?!\d)/, // a leading `#`, but not `#1`
    /^[\s|]*(?:server|node)s?(?=\s*[|\t,])/, // a table's corner cell: `Server |`
    /索引/, // Chinese for "index"
  ],
  'i',
)
/** A word that only announces the log. */
const HEADING = anyOf(
  [
    /\b(?:logs?|entries|terms)\b(?!\s*\d+\s*:)/, // `S1 log: 1 1 2`, but not the label `Log 1:`
    /(?<!current[ _]?)\bterm(?=\s*[:|\t]\s*(?:\[|\d+[\s,|]+\d))/, // "term" before a list: `term | 1 | 1 | 2`
    /(?<=[([])term(?=[)\]])/, // `S1 (term) 1 1 2`
  ],
  'i',
)

const LABEL_WORD = String.raw`[\p{L}\d_#().-]*`
const FIRST_WORD = String.raw`[\p{L}(]${LABEL_WORD}\s*`
const FURTHER_WORD = String.raw`(?<=\s)[\p{L}(#]${LABEL_WORD}\s*`
const FINAL_NUMBER = String.raw`(?<=\s)\d+`
const NUMBER_OR_ADDRESS = String.raw`\d[\d.]*`
/** `Node 0:`, `my server =`, `10.0.0.1:` */
const LABEL_WITH_COLON = String.raw`(${FIRST_WORD}(?:${FURTHER_WORD})*(?:${FINAL_NUMBER})?|${NUMBER_OR_ADDRESS})[\s${TAKEN}]*[:=]`
/** The number of a list item, as in `1.` or `1)`. */
const LIST_NUMBER = String.raw`(\d+)[.)](?=\s)`
/** A word that belongs to the log: an entry such as `T1` or `t2i3`, or a placeholder such as `null`. */
const LOG_WORD = String.raw`(?:[ti]\d+)+\b|(?:null|nil|none|empty)\b`
const NAME_IN_PARENTHESES = String.raw`\(\p{L}[\p{L}\d]*\)`
const PLAIN_NAME = String.raw`\p{L}[\p{L}\d_-]*`
/** The punctuation that closes a name: `a)`, `a.` (but not `a...`), or the name's own parenthesis in `(a)`. */
const CLOSING_MARK = String.raw`\)|\.(?!\.)|(?<=\))`
/** Looks ahead for a separator, an opening bracket, an erased keyword or the end of the line. */
const BEFORE_SEPARATOR = String.raw`(?=[\s,|→([{⟨${TAKEN}]|$)`
/** A label without a colon: `S1`, `node 2`, `(a)`, `a.` */
const BARE_LABEL = `(?!${LOG_WORD})(${NUMBERED_NAME}|${NAME_IN_PARENTHESES}|${PLAIN_NAME})(?:${CLOSING_MARK}|${BEFORE_SEPARATOR})`
/** A label in any of the three forms above, each of which has one capture group. */
const LABEL = new RegExp(`^(?:${LABEL_WITH_COLON}|${LIST_NUMBER}|${BARE_LABEL})`, 'iu')

/** A word that heads a log, in English or Chinese, and the bracket after it. A square bracket needs no such word. */
const BEFORE_BRACKETED_LABEL = String.raw`(?:terms?|logs?|entries|任期|日志)\s*[([]|\[`
/** A name, or a number with a colon after its bracket. Without one, `log [1]` is a log with one entry. */
const BRACKETED_NAME = String.raw`${NUMBERED_NAME}|follower\s*\d+|${PLAIN_NAME}(?: ${PLAIN_NAME})?|\d+(?=.\s*[:=])`
/** Looks ahead for a log. A word in brackets at the end, or before another as in `[add] [mov]`, is a command. */
const BEFORE_LOG = String.raw`(?![\s,|]*(?:$|[([](?!t\d)\p{L}))`
/** `term (L)`, `log[0] =`, `[S1]`. An x in brackets is more likely an unknown entry. */
const LABEL_IN_BRACKETS = new RegExp(
  String.raw`^[\s|]*(?:${BEFORE_BRACKETED_LABEL})(?!${LOG_WORD}|x\b)(${BRACKETED_NAME})[)\]](?:\s*[:=]|${BEFORE_LOG})`,
  'iu',
)

/** `put x 3`, unless a colon follows and makes the words a label. */
const VERB_WITHOUT_COLON = `${VERB_COMMAND}(?![^:]*:(?!=))`
/** `x=1`, `y := 2` */
const ASSIGNMENT_TO_XYZ = String.raw`[x-z] *:?= *[\w-]+`
/** `a=1 b=2` */
const TWO_ASSIGNMENTS = String.raw`[a-z]=\w+[ ,]+[a-z]=\w+`
/** A later number that is not the value of an assignment, such as the 2 in `x = 1 2`. */
const LATER_TERM = String.raw`.*(?<![=←] *)[\s,]\d`
/** A command that could be mistaken for a label. `x=1` and `a=1 b=2` are commands, but `A=1` and `x = 1 2` are logs. */
const LEADING_COMMAND = new RegExp(
  String.raw`${VERB_WITHOUT_COLON}|(?<=^|\s)(?:${ASSIGNMENT_TO_XYZ}|${TWO_ASSIGNMENTS})(?!\w|${LATER_TERM})`,
)

/** The colon in `T1:add` or `1:"add"`, between a term and its command. */
const COLON_BEFORE_COMMAND = /(?<=(?:^|\s)t?\d+):(?=[\p{L}"'])/giu
/** The colon between a number and anything but a space, which includes the pair `1:2`. */
const COLON_BEFORE_ANY_TEXT = /(?<=(?:^|\s)t?\d+):(?=\S)/gi

/**
 * Splits a line such as `(a) 1 1 2`, `S1 (leader, term 4): 1 2 4` or `commit index: 2` into its parts.
 * Whatever is neither a keyword nor the label is returned in `entries`.
 * @param hasPairs Whether entries are written as pairs of an index and a term. If so, `1:2` is one entry. If not, it
 *   is the label `1` and the term 2.
 */
export function splitBoardLine(text: string, hasPairs: boolean): BoardLine {
  const line = abbreviateFieldNames(unwrapLabel(normalizeSymbols(text)))
  const { remainder, keywords } = takeKeywords(line)
  const hasColon = /[:=]/.test(remainder)
  const { label, log } = takeLabel(remainder, hasPairs, keywords.isLeader)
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

/** Reads and erases the label of a line whose keywords are erased: `S1 ░░░: 1 2` leaves the log `░░░░░░░ 1 2`. */
function takeLabel(
  line: string,
  hasPairs: boolean,
  isLeader: boolean,
): { label: string | null; log: string } {
  // Skip any leading separators and erased keywords.
  const labelStart = line.search(new RegExp(`[^\\s|,:=${TAKEN}]|$`))
  const text = line.slice(labelStart)
  const match = matchLabel(text, hasPairs)
  const followsRole = line.slice(0, labelStart).includes(':')
  const isFirstEntry = followsRole && !isNameAfterRole(match.label ?? '', text.slice(match.length), isLeader)
  const { label, length } = isFirstEntry ? { label: null, length: 0 } : match
  const logStart = labelStart + length
  const beforeLog = line.slice(0, logStart)
  // Without a label, erase only `:` and `=`. The other separators may enclose empty cells, as in `| | 1 |`.
  const erased = label === null ? beforeLog.replace(/[:=]/g, TAKEN) : erase(beforeLog)
  const colonAfterErasedText = new RegExp(`(?<=${TAKEN}\\s*)[:=]`, 'g')
  return { label, log: (erased + line.slice(logStart)).replace(colonAfterErasedText, TAKEN) }
}

/**
 * Whether the word after `Leader:` or `Follower:` names the server, as in `Leader: A 1 1 2` and `Leader: A`. In
 * `Leader: A B C` and `Leader: 1: A, 2: B`, it starts the log.
 */
function isNameAfterRole(word: string, rest: string, isLeader: boolean): boolean {
  if (new RegExp(String.raw`^(?:S\d|${NUMBERED_NAME})$`, 'i').test(word)) return true
  if (!/[\p{L}\d-]/u.test(rest)) return isLeader
  const startsWithTermOrDash = /^\P{L}*(?:t?\d|-)/iu.test(rest)
  return startsWithTermOrDash && !(/^\d+$/.test(word) && rest.includes(':'))
}

/** Returns the label that starts `text`, if any, and the number of characters that it and its punctuation take up. */
function matchLabel(text: string, hasPairs: boolean): { label: string | null; length: number } {
  // Hide the colon of an entry such as `1:2` or `T1:add`, which would otherwise end a label.
  const entryColon = hasPairs ? COLON_BEFORE_ANY_TEXT : COLON_BEFORE_COMMAND
  const [head = ''] = text.replace(entryColon, '/').split(LEADING_COMMAND)
  const [whole = '', ...names] = LABEL.exec(head) ?? []
  const label = names.find((name) => name !== undefined)
  return { label: label?.replace(/\s+/g, ' ').trim() ?? null, length: whole.length }
}

/** Gives arrows and angle brackets one spelling each. */
const normalizeSymbols = (line: string): string =>
  line
    .replace(/<-+/g, '←') // `<-`, `<--`
    .replace(/[-=]+>/g, '→') // `->`, `=>`
    .replace(/(?<=\b\p{L}\d?)\s*←\s*(?=\d)/gu, '←') // `x ← 3` becomes `x←3`
    .replace(/<<?(?=.*>)/g, '⟨') // `<` or `<<`, if it is closed later
    .replace(/>>?/g, '⟩') // `>` or `>>`

/** Rewrites a label such as `term (L)` as `L:`. Keeps the columns. */
const unwrapLabel = (line: string): string =>
  line.replace(LABEL_IN_BRACKETS, (whole, label: string) => `${label}:`.padEnd(whole.length))

/** Rewrites entries with named fields, such as `{term: 1, index: 2}`, in the short form `{t1, i2}`. */
function abbreviateFieldNames(line: string): string {
  // A group is the text in one pair of brackets of any kind.
  const groups = /[([{⟨][^()[\]{}⟨⟩]*[)\]}⟩]/g
  const hasTerm = (group: string) => /\bterm\b/i.test(group) && !/leader|follower|vote|commit/i.test(group)
  const isRepeated = (line.match(groups) ?? []).filter(hasTerm).length > 1
  // A lone `(term 4)` is the server's current term. Such a group is an entry only if the line has several, or if it is
  // in braces or has another field of an entry.
  const isEntry = (group: string) =>
    hasTerm(group) && (isRepeated || /^\{|\b(?:index|idx|cmd|command)\b/i.test(group))
  return line.replace(groups, (group) =>
    isEntry(group)
      ? group.replace(/"?\b(term|index|idx)\b"?\s*[:=]?\s*/gi, (_, name: string) => name.charAt(0))
      : group,
  )
}
