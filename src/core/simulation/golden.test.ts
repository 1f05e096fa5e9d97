import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { MANUAL_CLIENT_ID, type Micros, micros, millis, type ServerId, serverId, term } from '../base/ids.ts'
import { parseClientCommand } from '../scenario/parse-command.ts'
import type { SimulationObserver } from './cluster/event-context.ts'
import { factImportance } from './history/notable-events.ts'
import type { Fact } from './model/facts.ts'
import type {
  InitialServerState,
  Intervention,
  MessageId,
  ScriptItem,
  SimulationConfig,
} from './model/script.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from './model/settings.ts'
import { formatFactAsData } from './testing/format-fact.ts'
import { World } from './world.ts'

/*
 * Each file in testing/golden/ holds a scenario interleaved with the facts that it produces, as below. Regenerate
 * the facts with `npx vitest run golden --update`, and check every changed line against the paper.
 *
 *   # What it shows.
 *   seed 7; servers 5; heartbeatInterval 60ms
 *   disk S1: term 2, votedFor S1, log 12
 *   > 120ms crash S1
 *   131.402 S5 BecameCandidate term=3 waited=128.2ms why=TimedOut §5.2
 *   > until 400ms
 */
const FOLDER = fileURLToPath(new URL('testing/golden/', import.meta.url))

describe('golden traces', () => {
  const files = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'))

  it('exist', () => {
    expect(files.length).toBeGreaterThanOrEqual(30)
  })

  it.each(files)('%s', async (name) => {
    await expect(replay(readFileSync(FOLDER + name, 'utf8'))).toMatchFileSnapshot(FOLDER + name)
  })
})

/** Runs the scenario in a golden file and returns the file with regenerated facts. */
function replay(given: string): string {
  const lines = given.split('\n')
  const directives = lines.filter((line) => line.startsWith('> '))
  const head = lines.filter((line) => /^(#|seed |disk )/.test(line))
  const { script, until } = parseDirectives(directives)
  const factLines = recordFacts({ ...readHead(head), script }, until)
  const body = directives.flatMap((directive, i) => [
    ...factLines.filter(({ interventionCount }) => interventionCount === i).map(({ text }) => text),
    directive,
  ])
  return `${[...head, ...body].join('\n')}\n`
}

interface FactLine {
  /** Number of interventions applied before this line. */
  readonly interventionCount: number
  readonly text: string
}

function recordFacts(setup: SimulationConfig, until: Micros): FactLine[] {
  const world = new World(setup)
  const factLines: FactLine[] = []
  const fact = (recorded: Fact) => {
    if (factImportance(recorded) === 'quiet') return
    const text = `${(world.now / 1000).toFixed(3)} ${formatFactAsData(recorded)}`
    factLines.push({ interventionCount: world.interventionCount, text })
  }
  world.observer = {
    fact,
  } satisfies SimulationObserver
  while (world.nextAt() <= until) world.advance()
  return factLines
}

function readHead(lines: readonly string[]): Omit<SimulationConfig, 'script'> {
  const line = lines.find((text) => text.startsWith('seed ')) ?? ''
  const pairs = new Map(line.split('; ').map((pair) => pair.split(' ') as [string, string]))
  const take = (name: string) => {
    const value = Number(pairs.get(name))
    pairs.delete(name)
    return value
  }
  const seed = take('seed')
  const servers = take('servers')
  const settings = { ...BASIC_CLUSTER_SETTINGS, ...readSettings([...pairs]) }
  const disks = lines.filter((text) => text.startsWith('disk ')).map(readDisk)
  const initial = disks.length === 0 ? null : fill(disks, servers)
  return { seed, servers, settings, initial }
}

function readDisk(line: string): { id: ServerId; disk: InitialServerState } {
  const match = /^disk S(\d): term (\d+), votedFor (S\d|nobody), log (\d+|empty)$/.exec(line)
  if (match === null) throw new Error(`not a disk: ${line}`)
  const [, id, current, voted, log] = match
  const terms = log === 'empty' ? [] : [...(log ?? '')]
  return {
    id: serverId(Number(id)),
    disk: {
      currentTerm: term(Number(current)),
      votedFor: voted === 'nobody' ? null : serverOf(voted),
      log: terms.map((digit, i) => ({
        term: term(Number(digit)),
        command: { kind: 'Put', key: 'x', value: `${digit}.${i + 1}` },
      })),
    },
  }
}

function fill(
  disks: readonly { id: ServerId; disk: InitialServerState }[],
  servers: number,
): InitialServerState[] {
  const empty: InitialServerState = { currentTerm: term(0), votedFor: null, log: [] }
  return Array.from({ length: servers }, (_, i) => disks.find(({ id }) => id === i + 1)?.disk ?? empty)
}

function readSettings(pairs: readonly (readonly [string, string])[]): Partial<Settings> {
  const settings: Record<string, number | string | boolean> = {}
  for (const [name, value] of pairs) {
    if (!(name in BASIC_CLUSTER_SETTINGS)) throw new Error(`no such setting: ${name}`)
    settings[name] = settingOf(value)
  }
  return settings
}

function settingOf(word: string): number | string | boolean {
  if (word === 'on' || word === 'off') return word === 'on'
  if (word.endsWith('ms')) return time(word)
  return Number.isNaN(Number(word)) ? word : Number(word)
}

function splitDirective(line: string): { at: Micros; words: readonly string[] } {
  const [first = '', ...words] = line.slice(2).split(' ')
  return first === 'until' ? { at: time(words[0]), words: ['until'] } : { at: time(first), words }
}

function parseDirectives(lines: readonly string[]): { script: ScriptItem[]; until: Micros } {
  const script: ScriptItem[] = []
  for (const line of lines) {
    const { at, words } = splitDirective(line)
    if (words[0] === 'until') return { script, until: at }
    script.push({ at, skip: 0, act: parseIntervention(words) })
  }
  throw new Error('the script must end with: > until …ms')
}

function parseIntervention([verb = '', ...words]: readonly string[]): Intervention {
  const [arg1, arg2, arg3] = words
  switch (verb) {
    case 'crash':
      return { kind: 'Crash', server: serverOf(arg1) }
    case 'restart':
      return { kind: 'Restart', server: serverOf(arg1) }
    case 'restart-without':
      return { kind: 'RestartWithout', server: serverOf(arg2), loses: arg1 === 'vote' ? 'vote' : 'disk' }
    case 'transfer':
      return { kind: 'Transfer', server: serverOf(arg1), to: serverOf(arg2) }
    case 'disk':
      return { kind: 'SetDisk', server: serverOf(arg1), latency: time(arg2) }
    case 'clock':
      return { kind: 'SetClock', server: serverOf(arg1), rate: Number(arg2) }
    case 'members':
      return changeOf(words)
    case 'pause':
      return { kind: 'Pause', server: serverOf(arg1) }
    case 'resume':
      return { kind: 'Resume', server: serverOf(arg1) }
    case 'timeout':
      return { kind: 'TimeOut', server: serverOf(arg1) }
    case 'isolate':
      return { kind: 'Isolate', server: serverOf(arg1) }
    case 'cut':
      return { kind: 'Cut', from: serverOf(arg1), to: serverOf(arg2) }
    case 'restore':
      return { kind: 'Mend', from: serverOf(arg1), to: serverOf(arg2) }
    case 'partition': {
      const groups = words.join(' ').split(' | ')
      return { kind: 'Partition', groups: groups.map((group) => group.split(' ').map(serverOf)) }
    }
    case 'heal':
      return { kind: 'Heal' }
    case 'set':
      return { kind: 'Change', settings: readSettings([[arg1 ?? '', arg2 ?? '']]) }
    case 'drop':
      return { kind: 'Drop', message: messageOf(arg1, arg2) }
    case 'delay':
      return { kind: 'Delay', message: messageOf(arg1, arg2), by: time(arg3) }
    case 'duplicate':
      return { kind: 'Duplicate', message: messageOf(arg1, arg2) }
    default:
      return commandOf([verb, ...words])
  }
}

/** Parses `+S4 -S2`, which adds S4 and removes S2. */
function changeOf(words: readonly string[]): Intervention {
  const serversWithSign = (sign: string) =>
    words.filter((word) => word.startsWith(sign)).map((word) => serverOf(word.slice(1)))
  return { kind: 'ChangeMembers', add: serversWithSign('+'), remove: serversWithSign('-') }
}

/** Parses `put x 3` or `put x 3 to S4`. */
function commandOf(words: readonly string[]): Intervention {
  const to = words.indexOf('to')
  const parsed = parseClientCommand(words.slice(0, to < 0 ? words.length : to).join(' '))
  if (!parsed.ok) throw new Error(parsed.sentence)
  return { kind: 'Command', server: to < 0 ? null : serverOf(words[to + 1]), command: parsed.command }
}

function serverOf(word: string | undefined): ServerId {
  if (word === undefined || !/^S[1-9]$/.test(word)) throw new Error(`not a server: ${word}`)
  return serverId(Number(word.slice(1)))
}

/** Parses `S1→S2 3`, the third message from S1 to S2. Either end may be C1. */
function messageOf(link = '', n = ''): MessageId {
  const [from, to] = link.split('→').map((word) => (word === 'C1' ? MANUAL_CLIENT_ID : serverOf(word)))
  if (from === undefined || to === undefined) throw new Error(`not a link: ${link}`)
  return { from, to, n: Number(n), copy: 0 }
}

function time(word: string | undefined): Micros {
  const match = /^([\d.]+)ms$/.exec(word ?? '')
  if (match === null) throw new Error(`not a time: ${word}`)
  return micros(millis(Number(match[1])))
}
