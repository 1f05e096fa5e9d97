// Splits one line of typed or pasted logs into its parts.

/** The parts of a line, still as text. A part that the line does not have is `null`. */
export interface BoardLine {
  readonly label: string | null
  /** Whether a colon follows the label, which makes the line a log even if it has no entries. */
  readonly hasColon: boolean
  readonly entries: readonly string[]
  readonly term: string | null
  readonly vote: string | null
  readonly commitIndex: string | null
  readonly isLeader: boolean
  readonly isDown: boolean
  /** Whether a word such as "index" or a trailing ellipsis marks the line as a row of indexes. */
  readonly isIndexRow: boolean
}

const NUMBERED_NAME = String.raw`(?:node|server|peer|replica|process|host)\s*#?\d+`
const SEPARATOR = String.raw`(?:\s+is\b|\s*[:=])?\s*`
const COMMIT = new RegExp(
  String.raw`\b(?:leaderCommit|commit(?:ted)?(?:[ _]?index)?)\b(?:\s+(?:up\s+to|through))?(?:\s+index)?${SEPARATOR}([^\s,)|]*)`,
  'i',
)
const TERM = new RegExp(
  String.raw`(?:\b(?:for|of|in)\s+)?\b(?:current[ _]?)?term(?![a-z])${SEPARATOR}([^\s,:)|]*)`,
  'i',
)
const VOTE = new RegExp(
  String.raw`\bvote(?:d[ _]?for)?\b${SEPARATOR}(${NUMBERED_NAME}|\(\w+\)|[^\s,)|]*)`,
  'i',
)
const LEADER = /\b(?:is\s+)?(?:the\s+)?(?:current\s+|new\s+)?leader\b(?:\s+is\b)?|\*/i
const INDEX_ROW = /\b(?:log[ _]?)?(?:index(?:es)?|indices|idx)\b|^\s*#/i
const ELLIPSIS = /(?:\.{2,}|…)[\s|]*$/
const LABEL = new RegExp(
  String.raw`^(?:([^:=]*\p{L}[^:=]*?|\d[\d.]*)\s*[:=]|(${NUMBERED_NAME}|\(\p{L}[\p{L}\d]*\)|\p{L}[\p{L}\d_-]*)[.)]?)`,
  'iu',
)

/** Splits a line such as `(a) 1 1 2`, `S1 (leader, term 4): 1 2 4` or `commit index: 2` into its parts. */
export function splitBoardLine(line: string): BoardLine {
  let rest = line
  const take = (pattern: RegExp): string | null => {
    const match = pattern.exec(rest)
    rest = rest.replace(pattern, ' ')
    return match === null ? null : (match[1] ?? match[0])
  }
  // The commit index comes first, because it can contain the words "leader" and "index".
  const commitIndex = take(COMMIT)
  const term = take(TERM)
  const vote = take(VOTE)
  const isLeader = take(LEADER) !== null
  const isDown = take(/\b(?:down|crashed)\b/i) !== null
  // An ellipsis after a labeled log only says that the figure goes on.
  const [hasIndexWord, hasEllipsis] = [take(INDEX_ROW) !== null, take(ELLIPSIS) !== null]
  take(/\bup\b/i)
  // A role is not a label, unless it is numbered, as in "Follower 1:".
  take(/\b(?:possible\s+)?followers?\b(?!\s*\d+\s*:)/i)
  rest = rest.replace(/\([\s,]*\)/g, ' ')
  const hasColon = /[:=]/.test(rest)
  rest = rest.replace(/^[\s|,:=]+/, '')
  const [whole = '', beforeColon, word] = LABEL.exec(rest) ?? []
  const label = (beforeColon ?? word)?.replace(/[\s|,]+/g, ' ').trim() ?? null
  const entries = rest
    .slice(whole.length)
    .split(/[\s,:=()[\]|·]+/)
    .filter((token) => !/^(?:[-–—_<←]*|empty)$/i.test(token))
  const isIndexRow = hasIndexWord || (hasEllipsis && label === null && !isLeader)
  return { label, hasColon, entries, term, vote, commitIndex, isLeader, isDown, isIndexRow }
}

/** Whether two labels name the same server, ignoring case, spaces and parentheses. */
export function isSameLabel(a: string, b: string): boolean {
  const normalize = (label: string) => label.toLowerCase().replace(/[\s()]/g, '')
  return normalize(a) === normalize(b)
}
