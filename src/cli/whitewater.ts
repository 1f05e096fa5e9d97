#!/usr/bin/env node
// The `whitewater` executable. It runs the subcommand that its first argument names, or else serves the visualizer.

import { enableCompileCache } from 'node:module'
import { fileURLToPath } from 'node:url'
import { runCliCommand, UsageError } from './command.ts'
import { APP_PORT } from './port.ts'

const USAGE = `Usage: whitewater [--port N] [--host [ADDRESS]]
Serves the visualizer to this computer, and prints its address.
  --port N          uses this port instead of ${APP_PORT}; each port has its own saved work
  --host [ADDRESS]  serves your network too, or listens only on this address

Usage: whitewater COMMAND …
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

// In a checkout, stripping the types of a command's modules takes longer than most runs.
enableCompileCache()

const [name = ''] = process.argv.slice(2)
const load = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
if (load === undefined) {
  runCliCommand(USAGE, async () => {
    if (/^[^-]/.test(name)) throw new UsageError(`There is no command "${name}".\n${USAGE}`)
    const { parseServeOptions, serve } = await import('./serve.ts')
    // This file is bundled into `dist-cli`, beside the app's build.
    const folder = fileURLToPath(new URL('../dist', import.meta.url))
    await serve(folder, parseServeOptions(USAGE, process.argv.slice(2)))
  })
} else {
  // Remove the subcommand's name, so that the subcommand sees only its own arguments.
  process.argv.splice(2, 1)
  await load()
}
