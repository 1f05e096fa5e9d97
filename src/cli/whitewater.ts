#!/usr/bin/env node
import { runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: whitewater TOOL …
  sim         plays a scenario and prints its history
  search      searches for a violation and prints its link
  trace       names the rules that your own Raft breaks
  build-raft  tests a Raft that you wrote in JavaScript, stage by stage
  logs        says whether logs can occur, and who could win with them
  experiment  measures a scenario over many seeds
whitewater TOOL --help says more.`

/**
 * A loader for each subcommand, by name. Importing the module runs the subcommand, which reads
 * `process.argv`.
 */
const COMMANDS: Readonly<Record<string, () => Promise<unknown>>> = {
  sim: () => import('./sim.ts'),
  search: () => import('./search.ts'),
  trace: () => import('./trace.ts'),
  'build-raft': () => import('./build-raft.ts'),
  logs: () => import('./logs.ts'),
  experiment: () => import('./experiment.ts'),
}

const [, , name = ''] = process.argv
const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
if (load === undefined) {
  runCliCommand(USAGE, () => Promise.reject(new UsageError(USAGE)))
} else {
  process.argv.splice(2, 1)
  await load()
}
