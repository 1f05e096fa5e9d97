// The `scenario` block, which starts a scene. See docs/lessons.md.

import { dequal } from 'dequal'
import { type Micros, type ServerId, type Term, term } from '#core/base/ids.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { BUG_IDS, formatBugName } from '#core/bugs/bugs.ts'
import { t } from '#core/i18n/translate.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { diffSettings, type SettingKey } from '#core/scenario/settings/definition.ts'
import { findScenarioIssue } from '#core/scenario/validate.ts'
import type { InitialServerState, ScriptItem } from '#core/simulation/model/script.ts'
import { buildInitialCommand } from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { MarkdownError } from './error.ts'
import { interventionSyntax } from './interventions.ts'
import {
  booleanSyntax,
  choiceSyntax,
  describeIssue,
  expected,
  integerSyntax,
  listSyntax,
  nullableSyntax,
  objectSyntax,
  readItems,
  readMap,
  type Syntax,
  textSyntax,
  unknownName,
} from './syntax.ts'
import { commandSyntax, positionSyntax, serverSyntax, settingsSyntax, timeSyntax } from './values.ts'
import { formatYamlFields, type YamlNode } from './yaml.ts'

/** `380 ms: crash S1`. After `380 ms +2`, two other events of that microsecond run first. */
const scriptItemSyntax: Syntax<ScriptItem> = {
  read(node) {
    const [entry, ...others] = node.value instanceof Map ? readMap(node) : []
    if (entry === undefined || others.length > 0) return expected(node, '100 ms: crash S1')
    const { at, skip } = positionSyntax.read({ line: node.line, value: entry[0] })
    return { at, skip: skip ?? 0, act: interventionSyntax.read(entry[1]) }
  },
  write: ({ at, skip, act }) => ({
    [`${positionSyntax.write({ at, skip: skip || null })}`]: interventionSyntax.write(act),
  }),
}

/** A log as a list of terms, each optionally followed by its command: `[1, 1, 2 put y 5]`. */
const logSyntax: Syntax<InitialServerState['log']> = {
  read: (node) =>
    readItems(node).map((item, i) => {
      const [, digits, command] =
        /^(\d{1,9})(?: (\D.*))?$/.exec(textSyntax.read(item)) ?? expected(item, '[1, 1, 2 put y 5]')
      const entryTerm = term(Number(digits))
      return {
        term: entryTerm,
        command:
          command === undefined
            ? buildInitialCommand(i + 1, entryTerm)
            : commandSyntax.read({ ...item, value: command }),
      }
    }),
  write: (log) =>
    log.map(({ term, command }, i) =>
      dequal(command, buildInitialCommand(i + 1, term))
        ? `${term}`
        : `${term} ${commandSyntax.write(command)}`,
    ),
}

const initialFieldsSyntax = objectSyntax<Partial<InitialServerState>>({
  name: textSyntax,
  currentTerm: integerSyntax as Syntax<Term>,
  votedFor: nullableSyntax(serverSyntax),
  log: logSyntax,
  commitIndex: integerSyntax as Syntax<never>,
  isLeader: booleanSyntax as Syntax<true>,
  isDown: booleanSyntax as Syntax<true>,
})

const initialStateSyntax: Syntax<InitialServerState> = {
  read(node) {
    const fields = initialFieldsSyntax.read(node)
    const currentTerm = term(Math.max(0, ...(fields.log ?? []).map((entry) => entry.term)))
    return { currentTerm, votedFor: null, log: [], ...fields }
  },
  write: initialFieldsSyntax.write,
}

const SETTING_BY_BUG = new Map(BUG_IDS.map((id) => [formatBugName(id), id as SettingKey]))

interface SceneFields {
  /** The name by which later scenes refer to this one. */
  readonly id?: string
  /** The `id` of an earlier scene, which supplies whatever this one leaves out, and the start of its script. */
  readonly from?: string
  /** Leaves out the interventions of that scene's script from this time on. */
  readonly until?: Micros
  readonly name?: string
  readonly seed?: number
  readonly servers?: number
  readonly settings?: Partial<Settings>
  readonly break?: readonly string[]
  readonly select?: ServerId
  readonly initial?: readonly InitialServerState[]
  readonly script?: readonly ScriptItem[]
}

const sceneSyntax = objectSyntax<SceneFields>({
  id: textSyntax,
  from: textSyntax,
  until: timeSyntax,
  name: textSyntax,
  seed: integerSyntax,
  servers: integerSyntax,
  settings: settingsSyntax,
  break: listSyntax(choiceSyntax([...SETTING_BY_BUG.keys()])),
  select: serverSyntax,
  initial: listSyntax(initialStateSyntax),
  script: listSyntax(scriptItemSyntax),
})

/** The scene of steps that no `scenario` block precedes, and the source of the fields that a block leaves out. */
export const DEFAULT_SCENE: Scenario = buildScenario({
  name: '',
  seed: DEFAULT_SCENARIO.seed,
  view: DEFAULT_SCENARIO.view,
})

/** Merges scripts in time order. At equal times, items keep their order. */
export const mergeScripts = (...scripts: readonly (readonly ScriptItem[])[]): ScriptItem[] =>
  scripts.flat().sort((a, b) => a.at - b.at)

/**
 * Reads a `scenario` block as a valid scenario without steps.
 * @param named The earlier scenes that have an `id`. This one is added if it has one.
 * @throws MarkdownError
 */
export function readScene(node: YamlNode, named: Map<string, Scenario>): Scenario {
  const fields = sceneSyntax.read(node)
  const { from, until = Infinity, script = [], select } = fields
  const lineOf = (name: string) => readMap(node).get(name)?.line ?? node.line
  if (from !== undefined && named.size === 0)
    throw new MarkdownError(
      lineOf('from'),
      t(/* id: noNamedScene */ 'No earlier scenario has “id: {from}”.', { from }),
    )
  const base =
    from === undefined
      ? DEFAULT_SCENE
      : (named.get(from) ?? unknownName(lineOf('from'), from, [...named.keys()]))
  // Listing the bugs again turns off those that are left out.
  const switches = [...SETTING_BY_BUG].flatMap(([name, key]) =>
    fields.break === undefined ? [] : [[key, fields.break.includes(name)]],
  )
  const scene: Scenario = {
    ...base,
    name: fields.name ?? base.name,
    seed: fields.seed ?? base.seed,
    servers: fields.servers ?? fields.initial?.length ?? base.servers,
    settings: { ...base.settings, ...Object.fromEntries(switches), ...fields.settings },
    initial: fields.initial ?? base.initial,
    script: mergeScripts(
      base.script.filter(({ at }) => at < until),
      script,
    ),
    view: {
      ...DEFAULT_SCENE.view,
      selection: select === undefined ? null : { kind: 'server', server: select },
    },
  }
  const issue = findScenarioIssue(scene)
  if (issue === null) {
    const valid = { ...scene, name: sanitizeDisplayName(scene.name) }
    if (fields.id !== undefined) named.set(fields.id, valid)
    return valid
  }
  const [name, index] = issue.path
  const field = readMap(node).get(name === 'view' ? 'select' : `${name}`)
  // The scene's script is sorted, and may include inherited items.
  const written =
    name === 'script' ? script.indexOf(scene.script[Number(index)] as ScriptItem) : Number(index)
  const { line } = (field && readItems(field)[written]) ?? field ?? node
  throw new MarkdownError(
    line,
    describeIssue(issue, issue.path.at(-1) === 'at' ? { name: 'script', syntax: timeSyntax } : {}),
  )
}

/** Formats a scene as a `scenario` block that refers to no other. */
export function formatScene({ seed, servers, settings, initial, script, view }: Scenario): string {
  const changed = Object.entries(diffSettings(DEFAULT_SCENE.settings, settings))
  const bugKeys: readonly string[] = [...SETTING_BY_BUG.values()]
  const others = changed.filter(([key]) => !bugKeys.includes(key))
  const bugs = [...SETTING_BY_BUG].flatMap(([name, key]) => (settings[key] ? name : []))
  const fields: SceneFields = {
    seed,
    servers,
    ...(initial && { initial }),
    ...(others.length > 0 && { settings: Object.fromEntries(others) }),
    ...(bugs.length > 0 && { break: bugs }),
    ...(view.selection?.kind === 'server' && { select: view.selection.server }),
    ...(script.length > 0 && { script }),
  }
  return ['```scenario', ...formatYamlFields(sceneSyntax.write(fields), ['initial', 'script']), '```'].join(
    '\n',
  )
}
