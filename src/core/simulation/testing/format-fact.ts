import { formatNodeName, type NodeId } from '../../base/ids.ts'
import type { Fact } from '../model/facts.ts'

/**
 * Prints a fact's JSON fields on one line, so that snapshots do not depend on the wording of captions:
 * `S2 VoteRefused candidate=S1 term=2 why=AlreadyVoted(votedFor=S3) §5.2`. A field that is `true` is printed as
 * its name alone, and one that is `false` is left out.
 */
export function formatFactAsData(fact: Fact): string {
  // Both client and server facts can have `client` and `server` fields, but only a server's cite a rule.
  const subjectKey = 'client' in fact && !('rule' in fact) ? 'client' : 'server'
  const { kind, rule, [subjectKey]: subject, ...fields }: Record<string, unknown> = { ...fact }
  const name = subject === undefined ? '' : formatNodeName(subject as NodeId)
  return [name, kind, formatFields(fields, fact.kind), rule].filter(Boolean).join(' ')
}

const NODE_FIELD =
  /^(server|servers|client|from|to|leader|follower|candidate|voters?|votedFor|next|learners|other|add|remove|behind|heard|storedOn|heldFor|lostBy|groups)$/
const DURATION_FIELD = /^(waited|took|left|due|by|duration|latency)$/
/** In these, `from` and `to` are log indexes. */
const INDEX_CHANGES = ['MatchAdvanced', 'NextBackedUp', 'CommitMovesBack']

const formatFields = (fields: object, kind: unknown): string =>
  Object.entries(fields)
    // The indexes already say which entries were removed or committed.
    .filter(
      ([key, value]) => value !== undefined && value !== false && key !== 'removed' && key !== 'commands',
    )
    .map(([key, value]) => (value === true ? key : `${key}=${formatValue(value, key, kind)}`))
    .join(' ')

function formatValue(value: unknown, key: string, parentKind: unknown): string {
  if (Array.isArray(value)) return `[${value.map((item) => formatValue(item, key, parentKind)).join(' ')}]`
  if (typeof value === 'number') return formatNumber(value, key, parentKind)
  if (typeof value !== 'object' || value === null) return String(value)
  const { kind = '', ...fields }: { kind?: unknown } = value
  const text = formatFields(fields, kind)
  return text === '' && kind !== '' ? `${kind}` : `${kind}(${text})`
}

function formatNumber(value: number, key: string, kind: unknown): string {
  if (DURATION_FIELD.test(key)) return `${value / 1000}ms`
  const isIndex = (key === 'from' || key === 'to') && INDEX_CHANGES.includes(String(kind))
  const isCount = key === 'servers' && kind === 'BecameLeader'
  return NODE_FIELD.test(key) && !isIndex && !isCount ? formatNodeName(value as NodeId) : String(value)
}
