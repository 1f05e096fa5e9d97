import { parseAst } from 'rolldown/parseAst'

/** What the files of one folder of src may import, apart from each other. */
interface Layer {
  /** Folders it may import anything from. */
  readonly values: readonly string[]
  /** Folders it may only `import type` from. */
  readonly types?: readonly string[]
  /** Single files it may import anything from. */
  readonly files?: readonly string[]
  readonly packages?: readonly string[]
  /** The same seed must give the same run on every machine: no clock, no chance, no inexact arithmetic. */
  readonly deterministic?: true
}

const CORE = [
  'base',
  'raft',
  'simulation',
  'check',
  'queries',
  'compare',
  'search',
  'scenario',
  'board',
  'lessons',
  'words',
  'trace',
]
const PAGE = ['store', 'views', 'app']
const EVERYTHING = [...CORE, ...PAGE, 'worker', 'cli', 'bench']
const NOT_PAGE = EVERYTHING.filter((name) => !PAGE.includes(name))
const DRAWING = ['react', 'react-dom', 'd3', 'lucide-react', '@base-ui/react']

const LAYERS: Readonly<Record<string, Layer>> = {
  base: { deterministic: true, values: [] },
  raft: { deterministic: true, values: ['base'] },
  simulation: { deterministic: true, values: ['base', 'raft'] },
  check: {
    deterministic: true,
    values: ['base', 'raft', 'simulation'],
    // Only its kit for tests draws random plans.
    packages: ['fast-check'],
  },
  queries: { deterministic: true, values: ['base', 'raft'], types: ['simulation'] },
  compare: { deterministic: true, values: ['base', 'queries', 'raft', 'simulation'], types: [] },
  scenario: {
    deterministic: true,
    values: ['base'],
    types: ['raft', 'simulation'],
    files: ['raft/settings.ts', 'raft/broken-rules.ts', 'simulation/settings.ts', 'simulation/script.ts'],
  },
  lessons: { deterministic: true, values: ['base', 'scenario'], types: ['simulation'] },
  words: {
    deterministic: true,
    values: ['base', 'queries'],
    types: ['raft', 'simulation', 'check', 'compare', 'search', 'scenario', 'board', 'trace'],
    // What Raft promises, and how much a fact weighs, is said in one place.
    files: ['check/properties.ts', 'simulation/notable.ts'],
  },
  search: {
    deterministic: true,
    values: ['base', 'raft', 'simulation', 'check', 'queries', 'scenario', 'words'],
  },
  board: { deterministic: true, values: ['base', 'raft', 'simulation', 'scenario', 'search', 'words'] },
  trace: { deterministic: true, values: ['base', 'raft', 'simulation', 'check', 'words'] },
  worker: {
    values: [
      'base',
      'raft',
      'simulation',
      'check',
      'queries',
      'compare',
      'search',
      'scenario',
      'board',
      'trace',
    ],
    packages: ['dequal', 'klona'],
  },
  store: {
    values: ['base', 'queries', 'scenario', 'words'],
    types: ['worker', 'simulation', 'raft', 'check', 'search', 'lessons'],
    // What is planned on the page and tried in workers; how much of a long run both keep on record.
    files: [
      'search/curve.ts',
      'search/turn.ts',
      'simulation/records.ts',
      'compare/moment.ts',
      'compare/leadership.ts',
      'compare/change.ts',
      'compare/lanes.ts',
      'compare/course.ts',
      'compare/lag.ts',
    ],
    packages: ['zustand', 'immer', 'idb'],
  },
  views: {
    values: ['base', 'queries', 'store', 'words', 'lessons'],
    types: ['raft', 'simulation', 'check', 'compare', 'search', 'scenario', 'board', 'trace', 'worker'],
    // Said in one place: what makes a majority, what a fact weighs, what a scenario may hold, how logs are written.
    files: [
      'raft/configuration.ts',
      'simulation/notable.ts',
      'scenario/scenario.ts',
      'scenario/lecture.ts',
      'scenario/stops.ts',
      'board/parse.ts',
      'board/address.ts',
      // What the docs say, the page shows too.
      '/docs/trace.md',
      '/docs/your-own-raft.md',
      // A picture that is saved takes its font with it.
      'app/fonts/inter.woff2',
      'app/fonts/outlines.json',
    ],
    packages: [...DRAWING, 'zustand', 'uqr', 'mediabunny', 'gifenc'],
  },
  app: { values: ['base', 'store', 'views', 'worker'], packages: DRAWING },
  // It runs in other people's pages, and is nothing but itself.
  host: { values: [] },
  // It keeps the page's files, and knows nothing of what they do.
  offline: { values: [], packages: ['workbox-precaching', 'workbox-routing'] },
  prerender: {
    values: ['scenario', 'store', 'views', 'app', 'host'],
    packages: ['react-dom', 'rolldown', 'vite', 'vite-plugin-pwa', '@vitejs/plugin-react', 'marked', 'node:'],
  },
  cli: { values: NOT_PAGE, packages: ['node:'] },
  bench: { values: NOT_PAGE, packages: ['node:'] },
}

/** Their files have a reading order: none imports itself through others, not even for types. */
const WITHOUT_LOOPS = ['raft', 'scenario', 'board', 'store']

const FORBIDDEN_NAMES =
  /^(Date|Math|performance|crypto|globalThis|window|document|setTimeout|setInterval|queueMicrotask)$/
const FORBIDDEN_MATH = /^(random|log|exp|pow|sqrt|cbrt|hypot|a?(sin|cos|tan))/

/** The little of a syntax tree's node that is read here. */
interface Node {
  readonly type: string
  readonly name?: string
  readonly value?: unknown
  readonly computed?: boolean
  readonly importKind?: string
  readonly exportKind?: string
  readonly source?: Node | null
  readonly callee?: Node
  readonly arguments?: readonly Node[]
  readonly object?: Node
  readonly property?: Node
}

interface Import {
  /** undefined where it is not a plain string, so nobody can tell what it names */
  readonly target: string | undefined
  readonly typeOnly: boolean
}

/** Checks files, given as path below src → text, and returns one line for each broken rule. */
export function brokenRules(files: ReadonlyMap<string, string>): string[] {
  const broken = [...files].flatMap(([path, text]) =>
    brokenRulesIn(path, text).map((rule) => `${path}: ${rule}`),
  )
  return [...broken, ...WITHOUT_LOOPS.flatMap((folder) => loopsIn(folder, files))]
}

function brokenRulesIn(path: string, text: string): string[] {
  const folder = folderOf(path)
  const layer = Object.hasOwn(LAYERS, folder) ? LAYERS[folder] : undefined
  if (layer === undefined) return ['is in no layer']
  const broken: string[] = []
  visit(parse(path, text), (node) => {
    const found = importIn(node)
    if (found !== undefined) broken.push(...brokenByImport(found, path, layer))
    if (isNew(node, 'Worker') && folder !== 'app') broken.push('starts a worker')
    const name = layer.deterministic && forbiddenName(node)
    if (name) broken.push(`mentions ${name}`)
  })
  return broken
}

function brokenByImport({ target, typeOnly }: Import, path: string, layer: Layer): string[] {
  if (target === undefined) return ['imports something computed']
  if (!target.startsWith('.')) {
    return (layer.packages ?? []).includes(packageOf(target)) ? [] : [`imports the package ${target}`]
  }
  const bare = target.replace(/\?.*$/, '')
  const file = resolve(path, bare)
  if (!/[^./]\.[a-z0-9]+$/.test(bare)) return [`imports ${file} without its extension`]
  const folder = folderOf(file)
  const allowed =
    folder === folderOf(path) ||
    layer.values.includes(folder) ||
    layer.files?.includes(file) ||
    (typeOnly && layer.types?.includes(folder))
  return allowed ? [] : [`imports ${typeOnly ? 'types of ' : ''}${file}`]
}

/** One line for each loop of imports between the files of a folder. */
function loopsIn(folder: string, files: ReadonlyMap<string, string>): string[] {
  const loops: string[] = []
  const done = new Set<string>()
  const follow = (path: string, before: readonly string[]) => {
    const start = before.indexOf(path)
    if (start >= 0) loops.push(`${[...before.slice(start), path].join(' → ')} is a loop of imports`)
    if (start >= 0 || done.has(path)) return
    for (const next of importsOf(path, files.get(path) ?? ''))
      if (folderOf(next) === folder) follow(next, [...before, path])
    done.add(path)
  }
  for (const path of files.keys()) if (folderOf(path) === folder) follow(path, [])
  return loops
}

/** The files of src that a file imports. */
function importsOf(path: string, text: string): Set<string> {
  const found = new Set<string>()
  visit(parse(path, text), (node) => {
    const target = importIn(node)?.target
    if (target?.startsWith('.')) found.add(resolve(path, target))
  })
  return found
}

const parse = (path: string, text: string): Node =>
  parseAst(text, { lang: path.endsWith('x') ? 'tsx' : 'ts' }, path) as unknown as Node

function importIn(node: Node): Import | undefined {
  switch (node.type) {
    case 'ImportDeclaration':
    case 'ExportNamedDeclaration':
    case 'ExportAllDeclaration':
      if (!node.source) return undefined
      return { target: textOf(node.source), typeOnly: (node.importKind ?? node.exportKind) === 'type' }
    case 'TSImportType':
      return { target: textOf(node.source), typeOnly: true }
    case 'ImportExpression':
      return { target: textOf(node.source), typeOnly: false }
    default: {
      // Vite bundles what `new URL('…', import.meta.url)` names, so it is an import too.
      const [address, base] = (isNew(node, 'URL') && node.arguments) || []
      const ofModule = base?.object?.type === 'MetaProperty' && base.property?.name === 'url'
      return ofModule ? { target: textOf(address), typeOnly: false } : undefined
    }
  }
}

function forbiddenName(node: Node): string | undefined {
  if (isMathMember(node)) {
    const name = node.property?.name ?? ''
    return FORBIDDEN_MATH.test(name) ? `Math.${name}` : undefined
  }
  return node.type === 'Identifier' && FORBIDDEN_NAMES.test(node.name ?? '') ? node.name : undefined
}

function isMathMember(node: Node): boolean {
  return node.type === 'MemberExpression' && node.object?.name === 'Math' && node.computed === false
}

function isNew(node: Node, name: string): boolean {
  return node.type === 'NewExpression' && node.callee?.name === name
}

/** Visits every node but the names of properties, which mean nothing by themselves. */
function visit(node: Node, see: (node: Node) => void): void {
  see(node)
  for (const [key, child] of Object.entries(node)) {
    if ((key === 'property' || key === 'key') && node.computed === false) continue
    if (key === 'object' && isMathMember(node)) continue
    for (const part of Array.isArray(child) ? child : [child]) {
      if (typeof part?.type === 'string') visit(part, see)
    }
  }
}

function textOf(node: Node | null | undefined): string | undefined {
  return typeof node?.value === 'string' ? node.value : undefined
}

function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.indexOf('/')))
}

/** `@scope/name/part` → `@scope/name`, `node:fs` → `node:` */
function packageOf(target: string): string {
  return /^(node:|@[^/]+\/[^/]+|[^/]+)/.exec(target)?.[0] ?? target
}

function resolve(from: string, target: string): string {
  return new URL(target, `file:///src/${from}`).pathname.replace(/^\/src\//, '')
}
