import { formatDefaultNodeName, logIndex, term as toTerm } from '#core/base/ids.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { ProgramEntry } from '../sandbox/handler-call.ts'

type EntryContent = Pick<LogEntry, 'command' | 'request'>

const NO_OP: EntryContent = { command: { kind: 'NoOp' }, request: null }

/** Translates between the simulator's commands and the opaque strings that stand for them in a learner's program. */
export class CommandTable {
  private readonly contents = new Map<unknown, EntryContent>()

  /** Returns the string for a command. A retried request gets the same one. */
  encode({ command, request }: EntryContent): string {
    const suffix = request === null ? '' : ` (${formatDefaultNodeName(request.client)} #${request.serial})`
    const text = formatEntryPayload(command) + suffix
    if (!this.contents.has(text)) this.contents.set(text, { command, request })
    return text
  }

  /** Whether a value came from `encode`. Any other is the program's own, such as a name for a no-op. */
  has(value: unknown): boolean {
    return this.contents.has(value)
  }

  /** Returns the simulator's entry for a program's. A command that the program made up has no effect. */
  decode({ term, command = null }: ProgramEntry, index: number): LogEntry {
    const known = command === null ? NO_OP : this.contents.get(command)
    const content = known ?? { command: { kind: 'Recorded', text: JSON.stringify(command) }, request: null }
    return { index: logIndex(index), term: toTerm(term), ...content }
  }
}
