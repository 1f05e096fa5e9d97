// Reads and writes a lesson's `scenario` block, which defines the scene of the steps below it. See docs/lessons.md. In
// code, a scene is a `Scenario` without steps.

import { dequal } from 'dequal'
import { type Micros, type ServerId, type Term, term } from '#core/base/ids.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { BUG_IDS, formatBugName } from '#core/bugs/bugs.ts'
import { t } from '#core/i18n/translate.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import type { ValidationIssue } from '#core/scenario/encoding/codec.ts'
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
  integerSyntax,
  listSyntax,
  nullableSyntax,
  objectSyntax,
  readItems,
  readMap,
  rejectValue,
  type Syntax,
  textSyntax,
  unknownName,
} from './syntax.ts'
import { commandSyntax, positionSyntax, serverSyntax, settingsSyntax, timeSyntax } from './values.ts'
import { formatYamlFields, type YamlNode } from './yaml.ts'

/**
 * An item of a script, such as `380 ms: crash S1`. The action comes before any other event at that time, unless a
 * count follows the time: with `380 ms +2`, two other events run first.
 */
const scriptItemSyntax: Syntax<ScriptItem> = {
  read(node) {
    const [entry, ...others] = node.value instanceof Map ? readMap(node) : []
    if (entry === undefined || others.length > 0) return rejectValue(node, '100 ms: crash S1')
    const [timeText, actionNode] = entry
    // The count is `null` if none is written.
    const { at, skip: eventsBefore } = positionSyntax.read({ line: node.line, value: timeText })
    return { at, skip: eventsBefore ?? 0, act: interventionSyntax.read(actionNode) }
  },
  write({ at, skip: eventsBefore, act }) {
    // Write `380 ms` instead of `380 ms +0`.
    const writtenCount = eventsBefore === 0 ? null : eventsBefore
    const timeText = `${positionSyntax.write({ at, skip: writtenCount })}`
    return { [timeText]: interventionSyntax.write(act) }
  },
}

/** A log as a list of terms, each optionally followed by its command: `[1, 1, 2 put y 5]`. */
const logSyntax: Syntax<InitialServerState['log']> = {
  read: (node) =>
    readItems(node).map((item, i) => {
      const [, digits, command] =
        /^(\d{1,9})(?: (\D.*))?$/.exec(textSyntax.read(item)) ?? rejectValue(item, '[1, 1, 2 put y 5]')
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

/** The casts only narrow plain numbers and booleans to the fields' types. The whole scene is validated later. */
const initialFieldsSyntax = objectSyntax<Partial<InitialServerState>>({
  name: textSyntax,
  currentTerm: integerSyntax as Syntax<Term>,
  votedFor: nullableSyntax(serverSyntax),
  log: logSyntax,
  commitIndex: integerSyntax as Syntax<never>,
  isLeader: booleanSyntax as Syntax<true>,
  isDown: booleanSyntax as Syntax<true>,
})

/** One server's state at the start of the run. Its term defaults to the highest term in its log. */
const initialStateSyntax: Syntax<InitialServerState> = {
  read(node) {
    const fields = initialFieldsSyntax.read(node)
    const currentTerm = term(Math.max(0, ...(fields.log ?? []).map((entry) => entry.term)))
    return { currentTerm, votedFor: null, log: [], ...fields }
  },
  write: initialFieldsSyntax.write,
}

/** Maps the name of each deliberate bug, such as `vote-twice`, to the setting that turns it on. */
const SETTING_BY_BUG = new Map(BUG_IDS.map((id) => [formatBugName(id), id as SettingKey]))

interface SceneFields {
  /** The name by which later scenes refer to this one. */
  readonly id?: string
  /** The `id` of an earlier scene. This one extends its script, and inherits its other fields except `select`. */
  readonly from?: string
  /** Leaves out the interventions of that scene's script from this time on. */
  readonly until?: Micros
  readonly name?: string
  readonly seed?: number
  readonly servers?: number
  readonly settings?: Partial<Settings>
  /** The names of the deliberate bugs to turn on. */
  readonly break?: readonly string[]
  /** The server that is selected at first. */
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

/** The scene that steps show until the first `scenario` block. A block without `from` inherits from it. */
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
 * @param scenesById The earlier scenes that have an `id`. This one is added if it has one.
 * @throws MarkdownError If the block is malformed, or describes an invalid scenario.
 */
export function readScene(node: YamlNode, scenesById: Map<string, Scenario>): Scenario {
  const fields = sceneSyntax.read(node)
  const scene = buildScene(findBaseScene(node, fields, scenesById), fields)
  const issue = findScenarioIssue(scene)
  if (issue !== null) {
    // Report an invalid time under the name `script`, since the block has no field `at`, and write its limits as times.
    const isScriptTime = issue.path.at(-1) === 'at'
    throw new MarkdownError(
      findIssueLine(issue, node, fields, scene),
      describeIssue(issue, isScriptTime ? { name: 'script', syntax: timeSyntax } : {}),
    )
  }
  const validScene = { ...scene, name: sanitizeDisplayName(scene.name) }
  if (fields.id !== undefined) scenesById.set(fields.id, validScene)
  return validScene
}

/** Returns the earlier scene that a block names in `from`, or else the default scene. */
function findBaseScene(
  node: YamlNode,
  { from }: SceneFields,
  scenesById: ReadonlyMap<string, Scenario>,
): Scenario {
  if (from === undefined) return DEFAULT_SCENE
  const line = readMap(node).get('from')?.line ?? node.line
  if (scenesById.size === 0)
    throw new MarkdownError(line, t(/* id: noNamedScene */ 'No earlier scenario has “id: {from}”.', { from }))
  return scenesById.get(from) ?? unknownName(line, from, [...scenesById.keys()])
}

/** Applies a block's fields to the scene that it is based on. The result may be invalid. */
function buildScene(base: Scenario, fields: SceneFields): Scenario {
  const { until = Infinity, script = [], select, break: bugNames } = fields
  // A `break` field sets the switch of every bug, so it also turns off the base scene's bugs that it does not list.
  const bugSwitches =
    bugNames === undefined ? [] : [...SETTING_BY_BUG].map(([name, key]) => [key, bugNames.includes(name)])
  return {
    ...base,
    name: fields.name ?? base.name,
    seed: fields.seed ?? base.seed,
    servers: fields.servers ?? fields.initial?.length ?? base.servers,
    settings: { ...base.settings, ...Object.fromEntries(bugSwitches), ...fields.settings },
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
}

/** Returns the line of the list item that a validation issue refers to, or else that of its field or of the block. */
function findIssueLine(
  { path }: ValidationIssue,
  node: YamlNode,
  { script: writtenScript = [] }: SceneFields,
  scene: Scenario,
): number {
  const [name, index] = path
  // The only part of a scenario's `view` that a block sets is the selected server, in the field `select`.
  const field = readMap(node).get(name === 'view' ? 'select' : `${name}`)
  if (field === undefined) return node.line
  // The scene's script is sorted and may include inherited items, so its indexes differ from those in the block.
  const writtenIndex =
    name === 'script' ? writtenScript.indexOf(scene.script[Number(index)] as ScriptItem) : Number(index)
  return (readItems(field)[writtenIndex] ?? field).line
}

/** Formats a scene as a `scenario` block that refers to no other. */
export function formatScene({ seed, servers, settings, initial, script, view }: Scenario): string {
  const changedSettings = Object.entries(diffSettings(DEFAULT_SCENE.settings, settings))
  const bugKeys: readonly string[] = [...SETTING_BY_BUG.values()]
  const nonBugSettings = changedSettings.filter(([key]) => !bugKeys.includes(key))
  const bugs = [...SETTING_BY_BUG].flatMap(([name, key]) => (settings[key] ? name : []))
  const fields: SceneFields = {
    seed,
    servers,
    ...(initial && { initial }),
    ...(nonBugSettings.length > 0 && { settings: Object.fromEntries(nonBugSettings) }),
    ...(bugs.length > 0 && { break: bugs }),
    ...(view.selection?.kind === 'server' && { select: view.selection.server }),
    ...(script.length > 0 && { script }),
  }
  const yamlLines = formatYamlFields(sceneSyntax.write(fields), ['initial', 'script'])
  return ['```scenario', ...yamlLines, '```'].join('\n')
}
