// Checks the import rules of CONTRIBUTING.md in `src` of the working directory, as part of `npm run lint`:
// - Each top-level folder is a layer, which may import only from itself and earlier layers.
// - The folders of `ui` have an order too, which binds only shipped code.
// - A tool or feature imports another only through a few listed entry files.
// - Shipped code does not import test code.
// - A worker imports nothing dynamically but its `main.ts`.
// - There are no cycles between files or between folders.
//
// dependency-cruiser cannot replace this: it does not support TypeScript 7.

import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { parseSync, Visitor } from 'rolldown/utils'

/**
 * @typedef {object} Import
 * @property {string} from The importing file, relative to `src`.
 * @property {string} to The imported file, relative to `src`, or `package:NAME`.
 * @property {'static' | 'type' | 'dynamic'} kind
 * @property {boolean} isSubpath Whether it is written as a subpath import, such as `#core/base/ids.ts`.
 */

/** The top-level folders of `src`, earliest layer first. */
const LAYERS = 'core analysis content engine narrator services ui tools features app cli dev'.split(' ')
/** The folders of `src/ui`, earliest first. */
const UI_GROUPS = 'components caption controls pictures debugger workspace sharing summary lesson'.split(' ')
const DETERMINISTIC_LAYERS = ['core', 'analysis', 'content']
/**
 * The latest layer that a layer's tests may import, if that is not their own. Tests of playback act as a user does, and
 * those of the narrator also compare a caption with its picture.
 * @type {Readonly<Record<string, string>>}
 */
const LAST_LAYER_OF_TESTS = { engine: 'services', narrator: 'ui' }
const TEST_CODE = /\.test\.|\/testing\//
const WORKER_CODE = /worker(\/|\.ts$)/
const TOOL_OR_FEATURE = /^(tools|features)\/[^/]+/
const MODEL = /^(tools|features)\/[^/]+\/model\//
/**
 * The only imports between tools and features: the entry files that each may use.
 * @type {Readonly<Record<string, string[]>>}
 */
const ALLOWED_ENTRY_FILES = {
  'tools/build-raft': ['tools/trace/model/index.ts'],
  'features/homework': ['tools/build-raft/index.ts', 'tools/build-raft/views/index.ts'],
  'features/teach': ['features/homework/index.ts'],
}

const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /\.(tsx?|mjs)$/.test(path))
  .sort()
const importsWithTests = files.flatMap(parseImports)
const imports = importsWithTests.filter(({ from }) => !TEST_CODE.test(from))

for (const edge of importsWithTests) checkLayers(edge)
for (const edge of imports) {
  checkUiGroups(edge)
  checkEntryFiles(edge)
  if (TEST_CODE.test(edge.to) && !edge.from.startsWith('dev/')) report('Import of test code', [edge])
}
checkWorkers()
checkCycles()

/**
 * Reports an import from a later folder of `ui`, or from one that has no place in the order.
 * @param {Import} edge
 */
function checkUiGroups(edge) {
  const [source, target] = [edge.from, edge.to].map((path) => /^ui\/([^/]+)/.exec(path)?.[1])
  if (target === undefined) return
  if (!UI_GROUPS.includes(target)) report('Import from a part of ui that UI_GROUPS lacks', [edge])
  else if (source !== undefined && UI_GROUPS.indexOf(target) > UI_GROUPS.indexOf(source))
    report('Import from a later folder of ui', [edge])
}

/**
 * Reports an import from another tool or feature, unless `ALLOWED_ENTRY_FILES` allows it.
 * @param {Import} edge
 */
function checkEntryFiles(edge) {
  const [source, target] = [edge.from, edge.to].map((path) => TOOL_OR_FEATURE.exec(path)?.[0])
  if (source === undefined || target === undefined || source === target) return
  if (!ALLOWED_ENTRY_FILES[source]?.includes(edge.to))
    report('Import that is not a listed entry file', [edge])
}

/**
 * Reports an import from a later layer. Also checks how the import is written: as a subpath (`#core/…`) between
 * layers, and as a relative path within one.
 * @param {Import} edge
 */
function checkLayers(edge) {
  const [source = '', target = ''] = [edge.from, edge.to].map((path) => path.split('/')[0])
  if (!LAYERS.includes(target)) return
  if (!isAllowedLayer(edge)) report('Import from a later layer', [edge])
  if (source !== target && !edge.isSubpath) report(`Relative import instead of #${target}/…`, [edge])
  if (source === target && edge.isSubpath) report('Subpath import within a layer', [edge])
}

/**
 * Whether an import respects the order of the layers.
 * @param {Import} edge
 */
function isAllowedLayer({ from, to }) {
  const [source = '', target = ''] = [from, to].map((path) => path.split('/')[0])
  const isDeterministic = DETERMINISTIC_LAYERS.includes(target)
  // Any test may use the built-in scenarios and the narration.
  if (TEST_CODE.test(from) && isDeterministic) return true
  // A test file may also use the test helpers of the late layers `dev` and `app`.
  if (/\.test\./.test(from) && /^(dev|app)\/testing\//.test(to)) return true
  // Headless code needs no browser. The models and the CLI are limited to it.
  const isHeadless = isDeterministic || MODEL.test(to)
  if (MODEL.test(from)) return isHeadless
  if (source === 'cli') return isHeadless || target === 'cli'
  const last = TEST_CODE.test(from) ? (LAST_LAYER_OF_TESTS[source] ?? source) : source
  return LAYERS.indexOf(target) <= LAYERS.indexOf(last)
}

/**
 * Reports dynamic imports in worker code, other than that of the worker's `main.ts`. A worker must be one file:
 * WebKit reruns its entry when a chunk imports it.
 */
function checkWorkers() {
  const reachable = new Set(files.filter((path) => WORKER_CODE.test(path)))
  // Set iteration also visits the files added during the loop.
  for (const file of reachable)
    for (const edge of imports.filter(({ from }) => from === file)) {
      if (edge.kind === 'static') reachable.add(edge.to)
      if (edge.kind === 'dynamic' && !/worker\/(.+\/)?main\.ts$/.test(edge.to))
        report('Dynamic import in a worker', [edge])
    }
}

/** Reports each cycle that a depth-first search finds, with one example import for each edge of the cycle. */
function checkCycles() {
  // For each node, the nodes that it depends on, each with an import that shows the dependency.
  /** @type {Map<string, Map<string, Import>>} */
  const graph = new Map()
  for (const edge of imports.filter((edge) => !isProceduresTypeImport(edge))) {
    const [from, to] = [graphNode(edge.from, edge.to), graphNode(edge.to, edge.from)]
    graph.set(from, (graph.get(from) ?? new Map()).set(to, edge))
  }
  const visited = new Set()
  /** @type {(node: string, ancestors: string[], edges: Import[]) => void} */
  const visit = (node, ancestors, edges) => {
    if (ancestors.includes(node)) {
      const cycleStart = ancestors.indexOf(node)
      report(`Cycle (${ancestors.slice(cycleStart).join(', ')})`, edges.slice(cycleStart))
    }
    if (visited.has(node)) return
    visited.add(node)
    for (const [next, edge] of graph.get(node) ?? []) visit(next, [...ancestors, node], [...edges, edge])
  }
  for (const node of graph.keys()) visit(node, [], [])
}

/**
 * Whether this import closes the one cycle that is allowed. The Raft core's context takes the type of its replaceable
 * procedures from their implementations, so that an editor's "Go to Definition" leads to the code.
 * @param {Import} edge
 */
function isProceduresTypeImport({ from, to, kind }) {
  return kind === 'type' && from === 'core/raft/model/effects.ts' && to === 'core/raft/procedures.ts'
}

/**
 * Returns the dependency graph node for `file` in an import to or from `other`. If both are in one folder,
 * that is the file itself. Otherwise, with `a` as their closest common folder, it is the subfolder `a/b` that
 * contains `file`, or `a/*` if `file` is directly in `a`. For example, an import from `ui/ring/x.ts` to `ui/y.ts`
 * is an edge from `ui/ring` to `ui/*`.
 * @param {string} file
 * @param {string} other
 */
function graphNode(file, other) {
  if (posix.dirname(file) === posix.dirname(other)) return file
  const parts = file.split('/').with(-1, '*')
  const depth = parts.findIndex((part, i) => part !== other.split('/')[i])
  return parts.slice(0, depth + 1).join('/')
}

/**
 * Returns the imports and named re-exports of a source file.
 * @param {string} from The file's path, relative to `src`.
 */
function parseImports(from) {
  /** @type {Import[]} */
  const edges = []
  /** @type {(source: object | null, kind: Import['kind']) => void} */
  const add = (source, kind) => {
    if (source === null) return
    const name = 'value' in source ? String(source.value) : '(computed)'
    const isSubpath = name.startsWith('#')
    const path = isSubpath ? name.slice(1) : posix.join(from, '..', name)
    edges.push({ from, to: isSubpath || name.startsWith('.') ? path : `package:${name}`, kind, isSubpath })
  }
  new Visitor({
    ImportDeclaration: (node) => add(node.source, node.importKind === 'type' ? 'type' : 'static'),
    ExportNamedDeclaration: (node) => add(node.source, node.exportKind === 'type' ? 'type' : 'static'),
    TSImportType: (node) => add(node.source, 'type'),
    ImportExpression: (node) => add(node.source, 'dynamic'),
  }).visit(parseSync(from, readFileSync(`src/${from}`, 'utf8')).program)
  return edges
}

/**
 * Prints a broken import rule with the offending imports, and sets a failing exit code.
 * @param {string} problem
 * @param {Import[]} edges
 */
function report(problem, edges) {
  console.error([`${problem}:`, ...edges.map(({ from, to }) => `  ${from} -> ${to}`)].join('\n'))
  process.exitCode = 1
}
