import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Checkout } from '../common/checkouts.ts'
import { writeInputFile } from './input-file.ts'
import type { Cost } from './wait.ts'

/** Returns the arguments of `whitewater`. A buffer becomes a file, whose path is passed. */
export type ListArguments = (
  checkout: Checkout,
  size: number,
) => Promise<(string | Buffer)[]> | (string | Buffer)[]

/** A module that ends a process's standard error with its peak memory in KiB. */
const REPORT_MEMORY = `data:text/javascript,process.on('exit', () => console.error(process.resourceUsage().maxRSS))`
/** With this status, a command says that its arguments are invalid or that it did not finish. */
const FAILURE_STATUS = 2

/** Times a command, from the start of Node.js to its exit. */
export async function timeCommand(
  checkout: Checkout,
  listArguments: ListArguments,
  size: number,
): Promise<Cost> {
  const args = (await listArguments(checkout, size)).map((argument, i) =>
    typeof argument === 'string' ? argument : writeInputFile(`argument-${i}`, argument),
  )
  const start = performance.now()
  const { peakMb } = runCommand(checkout, args)
  return { ms: performance.now() - start, peakMb }
}

/**
 * Runs a checkout's `whitewater`.
 * @throws Error if it is not built, crashes or does not finish its work.
 */
export function runCommand(
  { folder }: Checkout,
  args: readonly string[],
): { output: Buffer; peakMb: number } {
  const program = resolve(folder, 'dist-cli/whitewater.js')
  if (!existsSync(program)) throw new Error(`Run "npm run build:cli" in ${folder} first.`)
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', REPORT_MEMORY, program, ...args],
    {
      maxBuffer: Number.POSITIVE_INFINITY,
    },
  )
  const kibibytes = Number(stderr.toString().trim().split('\n').at(-1))
  if (status === FAILURE_STATUS || stdout.length === 0 || !(kibibytes > 0))
    throw new Error(`It exited with ${status}. ${stderr}${stdout.subarray(-500)}`)
  return { output: stdout, peakMb: (kibibytes * 1024) / 1e6 }
}
