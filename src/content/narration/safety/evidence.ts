import { type Address, nameOf } from '../../../core/base/ids.ts'
import type { ClientOperation, RegisterValue } from '../../../core/check/client-operation.ts'
import type { LinearizabilityEvidence } from '../../../core/check/evidence.ts'
import { commandWords, resultText } from '../../../core/raft/format-command.ts'

/** Returns two sentences about a non-linearizable reply. `who` names the server that sent it. */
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

/** Returns a noun phrase such as `C1’s get x`. Commands from the initial logs have no client. */
function identifyOperation({ client, command }: ClientOperation): string {
  const words = commandWords(command)
  return client === null ? `${words}, there from the start,` : `${nameOf(client as Address)}’s ${words}`
}

/** Describes a client operation on one line: `C1’s put x 2: sent at 600.0 ms, answered “done” at 640.0 ms`. */
export function describeClientOperation(operation: ClientOperation): string {
  const { command, invoked, answered, client } = operation
  const sent =
    client === null
      ? identifyOperation(operation).replace(/,$/, '')
      : `${identifyOperation(operation)}: sent at ${formatTimestamp(invoked.at)}`
  if (answered === null) return client === null ? sent : `${sent}, no answer`
  return `${sent}, answered “${resultText(command, answered.result)}” at ${formatTimestamp(answered.at)}`
}

/** Formats microseconds as milliseconds, rounding down to match other timestamps in the UI. */
const formatTimestamp = (at: number): string => `${(Math.floor(at / 100) / 10).toFixed(1)} ms`
