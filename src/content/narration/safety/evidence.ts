import { type Address, nameOf } from '../../../core/base/ids.ts'
import type { ClientOperation, RegisterValue } from '../../../core/check/client-operation.ts'
import type { LinearizabilityEvidence } from '../../../core/check/evidence.ts'
import { commandWords, resultText } from '../../../core/raft/format-command.ts'

/** Two sentences about an impossible answer; `who` gave it. */
export function describeLinearizabilityViolation(
  { key, operation, found, possible, source }: LinearizabilityEvidence,
  who: string,
): [string, string] {
  const { command, answered } = operation
  const given = answered === null ? '' : ` with “${resultText(command, answered.result)}”`
  const was =
    source === null && found !== null
      ? 'but no client has written that'
      : describePossibleValues(key, possible)
  return [
    `${who} answered ${identifyOperation(operation)}${given}, ${was}.`,
    'A single server that handles one command at a time could never give this answer.',
  ]
}

function describePossibleValues(key: string, possible: readonly RegisterValue[]): string {
  if (possible.length === 0) return `but no sequence of client commands could produce this value`
  const values = possible.slice(0, 3).map((value) => value ?? 'nothing')
  const more = possible.length > values.length ? ' or others' : ''
  return `but ${key} can only have been ${values.join(' or ')}${more} at that time`
}

/** `C1’s get x`; what the logs began with has no client. */
function identifyOperation({ client, command }: ClientOperation): string {
  const words = commandWords(command)
  return client === null ? `${words}, there from the start,` : `${nameOf(client as Address)}’s ${words}`
}

/** One line of evidence: `C1’s put x 2: sent at 600 ms, answered “done” at 640 ms`. */
export function describeClientOperation(operation: ClientOperation): string {
  const { command, invoked, answered, client } = operation
  const sent =
    client === null
      ? identifyOperation(operation).replace(/,$/, '')
      : `${identifyOperation(operation)}: sent at ${formatTimestamp(invoked.at)}`
  if (answered === null) return client === null ? sent : `${sent}, no answer`
  return `${sent}, answered “${resultText(command, answered.result)}” at ${formatTimestamp(answered.at)}`
}

/** As the page writes moments: rounded down. */
const formatTimestamp = (at: number): string => `${(Math.floor(at / 100) / 10).toFixed(1)} ms`
