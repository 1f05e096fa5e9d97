// What every subcommand of the `whitewater` command line shares: argument parsing, error handling and safe output.

import { inspect, type ParseArgsConfig, parseArgs } from 'node:util'
import { escapeControlChars } from '#core/base/visible.ts'

/** Invalid command-line arguments or input. The message is shown to the user without a stack trace. */
export class UsageError extends Error {}

/**
 * Calls `main`, or prints `usage` for `--help` and `-h`. If `main` rejects,
 * prints the error and sets the exit code to 2 for a `UsageError` and 1 for anything else.
 */
export function runCliCommand(usage: string, main: () => Promise<void>): void {
  const args = process.argv.slice(2)
  if (args.includes('--help') || args.includes('-h')) return printOutput(usage)
  process.stdout.on('error', () => process.exit(0)) // A consumer such as `head` closed the pipe.
  main().catch((error: unknown) => {
    // Node would print an uncaught error unescaped, and its message may quote the input.
    printError(error instanceof UsageError ? error.message : inspect(error))
    process.exitCode = error instanceof UsageError ? 2 : 1
  })
}

/** Parses the process's arguments with `parseArgs`. Throws a `UsageError` that ends with `usage` if they do not fit. */
export function parseArguments<const Config extends ParseArgsConfig>(
  usage: string,
  config: Config,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config)
  } catch (error) {
    throw new UsageError(`${messageOf(error)}\n${usage}`)
  }
}

/**
 * Writes lines to stdout, escaping every control character except `\n`. All output goes through here or `printError`,
 * because file names, arguments and traces can contain sequences that a terminal would execute.
 */
export const printOutput = (text: string): void => console.log(escapeLines(text))

/** About how many characters `printInBatches` writes at once. */
const BATCH_LENGTH = 32_000

/**
 * Calls `produce` with a faster `printOutput`, for thousands of lines: writing each alone takes about as long as
 * simulating its event. All lines have been written when this returns or throws.
 */
export function printInBatches<Result>(produce: (print: (line: string) => void) => Result): Result {
  let batch = ''
  const flush = () => {
    // `printOutput` ends the last line itself.
    if (batch !== '') printOutput(batch.slice(0, -1))
    batch = ''
  }
  try {
    return produce((line) => {
      batch += `${line}\n`
      if (batch.length >= BATCH_LENGTH) flush()
    })
  } finally {
    flush()
  }
}

/** Writes lines to stderr, escaping control characters as `printOutput` does. */
export const printError = (text: string): void => console.error(escapeLines(text))

const escapeLines = (text: string): string => text.split('\n').map(escapeControlChars).join('\n')

/** Formats a count with a regular English noun, as in `1 server` or `1,200 events`. */
export const formatCount = (count: number, noun: string): string =>
  `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`

/** Formats a simulated time in milliseconds, right-aligned for the first column of the output. */
export const formatTime = (micros: number): string => (micros / 1000).toFixed(3).padStart(10)

/** Returns the message of anything that was thrown. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))
