import { formatDefaultNodeName, logIndex, term as toTerm } from '#core/base/ids.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { ProgramEntry } from '../sandbox/handler-call.ts'

type EntryContent = Pick<LogEntry, 'command' | 'request'>

const NO_OP: EntryContent = { command: { kind: 'NoOp' }, request: null }

/** Translates between the simulator's commands and the opaque strings that stand for them in a learner's program. */
export class CommandTable {
  /** Keyed by the strings from `encode`. The key type is `unknown`, because a program can put any value in its log. */
  private readonly contents = new Map<unknown, EntryContent>()

  /** Returns a command's string: its text, then its client and serial number. A retry gets the same string. */
  encode({ command, request }: EntryContent): string {
    const suffix = request === null ? '' : ` (${formatDefaultNodeName(request.client)} #${request.serial})`
    const text = formatEntryPayload(command) + suffix
    if (!this.contents.has(text)) this.contents.set(text, { command, request })
    return text
  }

  /** Whether a value came from `encode`. Any other value was made up by the program, for instance to mark a no-op. */
  has(value: unknown): boolean {
    return this.contents.has(value)
  }

  /**
   * Converts an entry of a program's log into the simulator's type. An entry without a command is a no-op. A command
   * that the program made up becomes `Recorded` text, which has no effect on the state machine.
   */
  decode({ term, command = null }: ProgramEntry, index: number): LogEntry {
    const known = command === null ? NO_OP : this.contents.get(command)
    const content = known ?? { command: { kind: 'Recorded', text: JSON.stringify(command) }, request: null }
    return { index: logIndex(index), term: toTerm(term), ...content }
  }
}
