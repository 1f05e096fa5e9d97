// @module-tag slow
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'

const { resolve } = createRequire(import.meta.url)

/** Source text by path below `src`. */
type Files = Record<string, string>

/** Runs a Node program in a temporary project that has our Biome configuration and the given files. */
function runOn(files: Files, ...args: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'lint-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const path of ['biome.json', 'src/dev/test-sizes/vitest-rules.grit'])
    cpSync(resolve(`../../../${path}`), join(cwd, path))
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(cwd, 'src', dirname(path)), { recursive: true })
    writeFileSync(join(cwd, 'src', path), text)
  }
  return spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
}

const typeImport = (path: string) => `import type { A } from '${path}'\nexport type B = A[]`

describe('Biome', () => {
  function expectRejected(files: Files, rejected: string[]): void {
    const biome = resolve('@biomejs/biome/bin/biome')
    const { status, stdout } = runOn(files, biome, 'lint', '--reporter=github', '--max-diagnostics=none')
    const errors = stdout
      .replaceAll('\\', '/')
      .matchAll(/::error title=(?:\S*Restricted\w+|plugin),file=.*?src\/([^,]+)/g)
    expect([...errors].map(([, path]) => path).sort()).toEqual(rejected.toSorted())
    expect(status).toBe(1)
  }

  test('rejects randomness, clocks and inexact math in the deterministic layers only', () => {
    const forbidden = {
      'core/random.ts': 'Math.random()',
      'core/destructured.ts': 'export const { random } = Math',
      'core/global.ts': 'globalThis.Math.random()',
      'analysis/clock.ts': 'Date.now()',
      'tools/a/model/clock.ts': 'Date.now()',
      'narrator/clock.ts': 'performance.now()',
      'content/inexact.ts': 'Math.log(2)',
    }
    const allowed = { 'core/exact.ts': 'Math.floor(1.5)', 'ui/clock.ts': 'Math.sin(Date.now())' }
    expectRejected({ ...forbidden, ...allowed }, Object.keys(forbidden))
  })

  test('rejects module mocks, and the tests that Vitest would overlook when it parses a file', () => {
    const forbidden = {
      'options.test.ts': "const options = { tags: 'slow' }\ntest('a', options, run)",
      'variable.test.ts': "test('a', { tags: tag }, run)",
      'mock.test.ts': "vi.mock('./a.ts')",
      'condition.test.ts': "test.skipIf(false)('a', run)",
    }
    const allowed = { 'literal.test.ts': "test('a', { tags: 'slow' }, run)" }
    expectRejected({ ...forbidden, ...allowed }, Object.keys(forbidden))
  })
})

describe('the import graph check', () => {
  const check = (files: Files) => runOn(files, resolve('./import-graph.mjs'))

  test.each([
    ['static', (path: string) => `import '${path}'`],
    ['type', typeImport],
    ['dynamic', (path: string) => `await import('${path}')`],
  ])('rejects exactly the %s imports that break the order of layers', (_, importOf) => {
    const layers = 'core analysis content engine narrator services ui tools features app cli dev'.split(' ')
    const files: Files = {}
    const rejected: string[] = []
    for (const from of layers)
      for (const to of layers.filter((layer) => layer !== from)) {
        files[`${from}/a/${to}.ts`] = importOf(`#${to}/b/c.ts`)
        const highest = from === 'cli' ? 'content' : from
        if (layers.indexOf(to) > layers.indexOf(highest)) rejected.push(`${from}/a/${to}.ts`)
      }
    const reported = check(files).stderr.matchAll(/Import from a later layer:\n +(\S+)/g)
    expect([...reported].map(([, path]) => path).sort()).toEqual(rejected.sort())
  })

  test('rejects exactly the imports of shipped code that break the order within ui', () => {
    const groups = 'components caption controls pictures debugger workspace sharing summary lesson'.split(' ')
    const files: Files = {}
    const rejected: string[] = []
    for (const from of groups)
      for (const to of groups.filter((group) => group !== from)) {
        files[`ui/${from}/${to}.ts`] = files[`ui/${from}/${to}.test.ts`] = `import '../${to}/b/c.ts'`
        if (groups.indexOf(to) > groups.indexOf(from)) rejected.push(`ui/${from}/${to}.ts`)
      }
    const reported = check(files).stderr.matchAll(/Import from a later folder of ui:\n +(\S+)/g)
    expect([...reported].map(([, path]) => path).sort()).toEqual(rejected.sort())
  })

  test.each<[string, Files]>([
    ['that UI_GROUPS lacks', { 'app/x.ts': "import '#ui/new/y.ts'" }],
    ['Import from a later layer', { 'engine/x.test.ts': "import '#ui/caption/y.ts'" }],
    ['Import from a later layer', { 'narrator/x.test.ts': "import '#features/a/y.ts'" }],
    ['Import from a later layer', { 'core/x.test.ts': "import '#engine/y.ts'" }],
    ['Relative import instead of #core/…', { 'ui/x.ts': "import '../core/y.ts'" }],
    ['Subpath import within a layer', { 'ui/x.ts': "import '#ui/y.ts'" }],
    ['not a listed entry file', { 'features/a/deep/x.tsx': typeImport('../../b/y.ts') }],
    ['not a listed entry file', { 'features/homework/x.ts': "import '#tools/build-raft/state/y.ts'" }],
    ['not a listed entry file', { 'features/a/x.ts': "import '#tools/build-raft/index.ts'" }],
    ['not a listed entry file', { 'tools/a/x.ts': "import '../b/y.ts'" }],
    ['Import from a later layer', { 'tools/a/model/x.ts': "import '#engine/y.ts'" }],
    ['Import from a later layer', { 'tools/a/model/x.ts': "import '../y.ts'" }],
    ['Import from a later layer', { 'ui/x.ts': "import '#tools/a/model/y.ts'" }],
    ['Import of test code', { 'core/x.ts': "import './testing/y.ts'" }],
    ['Cycle (ui/x.ts, ui/y.ts)', { 'ui/x.ts': "import './y.ts'", 'ui/y.ts': typeImport('./x.ts') }],
    ['Cycle (ui/a, ui/*)', { 'ui/a/x.ts': "import '../y.css'", 'ui/z.ts': "import('./a/w.ts')" }],
    [
      'Cycle (ui/a/b, ui/a/c, ui/a/d)',
      {
        'ui/a/b/deep/x.ts': "import '../../c/y.ts'",
        'ui/a/c/x.ts': "export { y } from '../d/y.ts'",
        'ui/a/d/x.ts': "type Y = import('../b/y.ts').Y",
      },
    ],
    [
      'Dynamic import in a worker',
      { 'engine/worker/x.ts': "import '#core/y.ts'", 'core/y.ts': "import('d3')" },
    ],
  ])('reports: %s', (problem, files) => {
    expect(check(files)).toMatchObject({ status: 1, stderr: expect.stringContaining(problem) })
  })

  test('accepts imports within a feature, listed entry files, models in the CLI, test support in tests, and lazy loading outside workers', () => {
    const files = {
      'features/a/x.ts': "import './deep/y.ts'; import('#ui/lesson/z.ts')",
      'features/a/x.test.ts': "import './testing/y.ts'",
      'features/homework/x.ts': "import '#tools/build-raft/index.ts'",
      'cli/x.ts': "import '#tools/a/model/y.ts'",
      'core/x.test.ts': "import '#content/y.ts'",
      'engine/x.test.ts': "import '#services/y.ts'",
      'narrator/testing/x.ts': "import '#ui/pictures/y.ts'",
    }
    expect(check(files)).toMatchObject({ status: 0, stderr: '' })
  })
})

describe('the style scope check', () => {
  const check = (files: Files) =>
    runOn({ 'ui/a.css': '.a { top: 0 } @keyframes fade {}', ...files }, resolve('./style-scope.mjs'))

  test('rejects each selector that can match without a class of its own sheet', () => {
    const selectors = ['[data-presenting]', ':root', 'p:not(.b)', ':is(.b, p)', '.b, p']
    const css = selectors.map((selector) => `@media print { ${selector} { --gap: 0 } }`).join('\n')
    expect(check({ 'ui/b.css': css }).stderr.match(/lacks a class/g)).toHaveLength(selectors.length)
  })

  test.each<[string, Files]>([
    ['.a is defined in ui/a.css and ui/b.css', { 'ui/b.css': '.a > p { top: 1px }' }],
    ['@keyframes fade is defined in', { 'ui/b.css': '@keyframes fade {}' }],
    ['uses .a without importing ui/a.css', { 'ui/B.tsx': "<p className={isOn ? 'on a' : ''} />" }],
  ])('reports: %s', (problem, files) => {
    expect(check(files)).toMatchObject({ status: 1, stderr: expect.stringContaining(problem) })
  })

  test('accepts base styles, and a component that restyles another within its own class', () => {
    const files = {
      'app/tokens.css': 'p { margin: 0 }',
      'app/b.css': '.b .a, :root:has(.b) .a { top: 1px }',
      'app/B.tsx': `import '#ui/a.css'; import './b.css'; <p className="a b" />`,
    }
    expect(check(files)).toMatchObject({ status: 0, stderr: '' })
  })
})
