#!/usr/bin/env node
// The `whitewater` executable. It runs the subcommand that its first argument names.

import { runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: whitewater COMMAND …
  sim         runs a scenario and prints its events
  search      searches for a violation and prints its link
  trace       checks a trace from your own Raft
  build-raft  checks a program for Build Raft, stage by stage
  logs        says whether logs can occur, and who could win an election with them
  experiment  measures a scenario over many seeds
For a command's options, run whitewater COMMAND --help.`

/** A loader for each subcommand, by name. Importing the module runs the subcommand, which reads `process.argv`. */
const COMMANDS: Readonly<Record<string, () => Promise<unknown>>> = {
  sim: () => import('./sim.ts'),
  search: () => import('./search.ts'),
  trace: () => import('./trace.ts'),
  'build-raft': () => import('./build-raft.ts'),
  logs: () => import('./logs.ts'),
  experiment: () => import('./experiment.ts'),
}

const [name = ''] = process.argv.slice(2)
const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
if (load === undefined) {
  runCliCommand(USAGE, () => Promise.reject(new UsageError(USAGE)))
} else {
  // Remove the subcommand's name, so that the subcommand sees only its own arguments.
  process.argv.splice(2, 1)
  await load()
}
