// @module-tag long/snippets

import { execFile } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, isAbsolute, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { listTraceFindings } from './testing/trace-builders.ts'

const SNIPPETS_DIR = fileURLToPath(new URL('testing/snippets/', import.meta.url))
const GUIDE = readFileSync(new URL('../../../../docs/your-own-raft.md', import.meta.url), 'utf8')
const IS_WINDOWS = process.platform === 'win32'
const PYTHON = IS_WINDOWS ? 'py' : 'python3'
const GSON = process.env['WHITEWATER_GSON'] ?? '/usr/share/java/gson.jar' // Debian's libgoogle-gson-java
const CRATES = process.env['WHITEWATER_CRATES'] ?? '/usr/share/cargo/registry' // Debian's librust-serde-json-dev
const CARGO = [
  'cargo',
  '--config=source.crates-io.replace-with="debian"',
  `--config=source.debian.directory=${JSON.stringify(CRATES)}`,
]

/** How to build and run a test program against the guide's tracing snippet for one language. */
interface Language {
  /** The language tag of the snippet's Markdown code fence. */
  readonly fenceTag: string
  /** The file to write the snippet to. */
  readonly file: string
  /** The name of the test program in testing/snippets. */
  readonly program: string
  readonly programPath?: string
  readonly build?: readonly (readonly string[])[]
  readonly run: readonly string[]
  /** Executables and absolute paths that must exist, or the test fails. */
  readonly needs: readonly string[]
}

const QUICK: Readonly<Record<string, Language>> = {
  JavaScript: {
    fenceTag: 'js',
    file: 'trace.mjs',
    program: 'election.mjs',
    run: [process.execPath, 'election.mjs'],
    needs: [],
  },
}

/** These need toolchains other than Node, so only `npm run test:long` runs them. */
const EXTERNAL: Readonly<Record<string, Language>> = {
  Python: {
    fenceTag: 'python',
    file: 'raft_trace.py',
    program: 'election.py',
    run: [PYTHON, 'election.py'],
    needs: [PYTHON],
  },
  Go: {
    fenceTag: 'go',
    file: 'trace.go',
    program: 'election.go',
    build: [['go', 'build', '-gcflags=-lang=go1.15', 'election.go', 'trace.go']],
    run: ['./election'],
    needs: ['go'],
  },
  Java: {
    fenceTag: 'java',
    file: 'Trace.java',
    program: 'Election.java',
    build: [['javac', '-cp', GSON, 'Trace.java', 'Election.java']],
    run: ['java', '-cp', `${GSON}${delimiter}.`, 'Election'],
    needs: ['javac', GSON],
  },
  Rust: {
    fenceTag: 'rust',
    file: 'src/trace.rs',
    program: 'election.rs',
    programPath: 'src/main.rs',
    build: [
      ['cargo', 'init', '--quiet', '--vcs', 'none', '--name', 'election'],
      [...CARGO, 'add', '--quiet', '--offline', 'serde_json'],
      [...CARGO, 'build', '--quiet', '--offline', '--target-dir', 'target'],
    ],
    run: ['./target/debug/election'],
    needs: ['cargo', CRATES],
  },
}

const isInstalled = (name: string): boolean =>
  isAbsolute(name)
    ? existsSync(name)
    : (process.env['PATH'] ?? '')
        .split(delimiter)
        .some((folder) => existsSync(join(folder, IS_WINDOWS ? `${name}.exe` : name)))

/** Runs a command in `folder`. The snippets' environment variables are unset unless `env` has them. */
const execute = (folder: string, [command = '', ...args]: readonly string[], env = {}) =>
  promisify(execFile)(command, args, {
    cwd: folder,
    env: { ...process.env, GO111MODULE: 'off', RAFT_RUN: undefined, RAFT_TRACE: undefined, ...env },
  })

/** Copies the guide's snippet and the test program into `folder` and compiles them. */
async function buildProgram(folder: string, language: Language): Promise<void> {
  const { fenceTag, file, program, programPath = program, build = [] } = language
  const code = new RegExp(`\`\`\`${fenceTag}\n([^]*?)\`\`\``).exec(GUIDE)?.[1]
  if (code === undefined) throw new Error(`the guide has no code for ${fenceTag}`)
  mkdirSync(dirname(join(folder, file)), { recursive: true })
  writeFileSync(join(folder, file), code.replace('package raft', 'package main'))
  copyFileSync(join(SNIPPETS_DIR, program), join(folder, programPath))
  for (const command of build) await execute(folder, command)
}

const LINES_PER_RUN = 13
const WRONG_VOTE = sourceText('traceVotedForStaleLog', { server: 'S2', candidate: 'S3' })
const BUILD_TIMEOUT_MS = 300_000

const languages = byTestSize({ full: QUICK, long: { ...QUICK, ...EXTERNAL } })
for (const [name, language] of Object.entries(languages)) {
  describe(`the ${name} snippet`, () => {
    let folder = ''
    const run = (env = {}) => execute(folder, language.run, env)
    const linesOf = (file: string) => readFileSync(join(folder, file), 'utf8').trim().split('\n')
    beforeAll(async () => {
      folder = mkdtempSync(join(tmpdir(), 'raft-trace-'))
      const missing = language.needs.filter((need) => !isInstalled(need))
      if (missing.length > 0)
        throw new Error(
          `Cannot test the ${name} snippet without ${missing.join(' and ')}. See docs/testing.md.`,
        )
      await buildProgram(folder, language)
    }, BUILD_TIMEOUT_MS)
    afterAll(() => rmSync(folder, { recursive: true }))

    test('records state, messages, applied entries and snapshots', async () => {
      await run()
      const lines = linesOf('raft.ndjson')
      // The languages differ only in case and underscores.
      const events = lines.map((line) => JSON.parse(line.toLowerCase().replaceAll('_', '')))
      const command = 'say "é"'
      expect(events).toHaveLength(LINES_PER_RUN)
      expect([null, -1]).toContain(events[0].vote)
      expect(events.slice(3, 11)).toMatchObject([
        { node: 1, event: 'timeout', term: 1, vote: 1, role: 'candidate' },
        { node: 2, peer: 1, msg: { term: 1, lastlogindex: 0 }, reply: { term: 1, votegranted: true } },
        { node: 1, peer: 2, msg: { votegranted: true }, role: 'leader' },
        { event: 'propose', log: [1], snap: [0, 0] },
        { msg: { entries: [{ term: 1, command }] }, reply: { success: true }, log: [1] },
        { msg: { term: 1, success: true }, commit: 1 },
        { event: 'apply', index: 1, command },
        { event: 'state', log: [], snap: [1, 1] },
      ])
      expect(listTraceFindings(lines)).toEqual([`${LINES_PER_RUN} problem: ${WRONG_VOTE}`])
    })

    test('appends the next cluster of a test suite', { tags: 'slow' }, async () => {
      await run({ RAFT_TRACE: 'suite.ndjson' })
      const correctRun = linesOf('suite.ndjson').slice(0, -1)
      writeFileSync(join(folder, 'suite.ndjson'), `${correctRun.join('\n')}\n`)
      await run({ RAFT_TRACE: 'suite.ndjson' })
      expect(listTraceFindings(linesOf('suite.ndjson'))).toEqual([
        `${correctRun.length + LINES_PER_RUN} problem: ${WRONG_VOTE}`,
      ])
    })

    test('lets concurrent processes share a file and name their runs', { tags: 'slow' }, async () => {
      const names = ['a', 'b', 'c']
      await Promise.all(names.map((RAFT_RUN) => run({ RAFT_RUN, RAFT_TRACE: 'shared.ndjson' })))
      const runs = linesOf('shared.ndjson').map((line) => JSON.parse(line).run)
      expect(runs.sort()).toEqual(names.flatMap((runName) => Array(LINES_PER_RUN).fill(runName)))
    })
  })
}
