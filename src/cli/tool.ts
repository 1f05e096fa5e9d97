import { inspect } from 'node:util'
import { escapeControls } from '../core/base/visible.ts'

/** A mistake in how a tool is used, as a sentence for the person who made it. */
export class UsageError extends Error {}

/** Runs a command-line tool: prints its usage if asked to, and a mistake without a stack. */
export function runCliCommand(usage: string, main: (args: readonly string[]) => Promise<void>): void {
  const args = process.argv.slice(2)
  if (args.includes('--help') || args.includes('-h')) return printOutput(usage)
  process.stdout.on('error', () => process.exit(0)) // the reader, such as `head`, has seen enough
  main(args).catch((error: unknown) => {
    // Node would print an uncaught error unescaped, and its message may quote the input.
    printError(error instanceof UsageError ? error.message : inspect(error))
    process.exitCode = error instanceof UsageError ? 2 : 1
  })
}

/**
 * Writes lines to stdout, escaping every control character except `\n`. All output goes through here or `printError`,
 * because file names, arguments and traces can contain sequences that a terminal would execute.
 */
export const printOutput = (text: string): void => console.log(escapeLines(text))

/** Like `print`, but writes to stderr. */
export const printError = (text: string): void => console.error(escapeLines(text))

const escapeLines = (text: string): string => text.split('\n').map(escapeControls).join('\n')
