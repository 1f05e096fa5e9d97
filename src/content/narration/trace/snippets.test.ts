import { execFileSync } from 'node:child_process'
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
import { expect, test } from 'vitest'
import { checkAndDescribeTrace } from './testing/trace-builders.ts'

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
  readonly preamble?: string
  /** The name of the test program in testing/snippets. */
  readonly program: string
  readonly programPath?: string
  readonly commands: readonly (readonly string[])[]
  /** Executables and absolute paths that must exist, or the test is skipped. */
  readonly needs: readonly string[]
}

const QUICK: Readonly<Record<string, Language>> = {
  JavaScript: {
    fenceTag: 'js',
    file: 'trace.mjs',
    program: 'election.mjs',
    commands: [[process.execPath, 'election.mjs']],
    needs: [],
  },
}

/** These need toolchains other than Node, so only `npm run test:long` runs them. */
const EXTERNAL: Readonly<Record<string, Language>> = {
  Python: {
    fenceTag: 'python',
    file: 'raft_trace.py',
    program: 'election.py',
    commands: [[PYTHON, 'election.py']],
    needs: [PYTHON],
  },
  Go: {
    fenceTag: 'go',
    file: 'trace.go',
    preamble: 'package main\n',
    program: 'election.go',
    commands: [['go', 'run', 'trace.go', 'election.go']],
    needs: ['go'],
  },
  Java: {
    fenceTag: 'java',
    file: 'Trace.java',
    program: 'Election.java',
    commands: [
      ['javac', '-cp', GSON, 'Trace.java', 'Election.java'],
      ['java', '-cp', `${GSON}${delimiter}.`, 'Election'],
    ],
    needs: ['javac', GSON],
  },
  Rust: {
    fenceTag: 'rust',
    file: 'src/trace.rs',
    program: 'election.rs',
    programPath: 'src/main.rs',
    commands: [
      ['cargo', 'init', '--quiet', '--vcs', 'none', '--name', 'election'],
      [...CARGO, 'add', '--quiet', '--offline', 'serde_json'],
      [...CARGO, 'run', '--quiet', '--offline'],
    ],
    needs: ['cargo', CRATES],
  },
}

const isInstalled = (name: string): boolean =>
  isAbsolute(name)
    ? existsSync(name)
    : (process.env['PATH'] ?? '')
        .split(delimiter)
        .some((folder) => existsSync(join(folder, IS_WINDOWS ? `${name}.exe` : name)))

/** Runs the test program in a temporary directory and returns the lines of its trace. */
function traceOf({
  fenceTag,
  file,
  preamble = '',
  program,
  programPath = program,
  commands,
}: Language): string[] {
  const code = new RegExp(`\`\`\`${fenceTag}\n([^]*?)\`\`\``).exec(GUIDE)?.[1]
  if (code === undefined) throw new Error(`the guide has no code for ${fenceTag}`)
  const folder = mkdtempSync(join(tmpdir(), 'raft-trace-'))
  try {
    for (const path of [file, programPath]) mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, file), preamble + code)
    copyFileSync(join(SNIPPETS_DIR, program), join(folder, programPath))
    for (const [command = '', ...args] of commands)
      execFileSync(command, args, { cwd: folder, env: { ...process.env, GO111MODULE: 'off' } })
    return readFileSync(join(folder, 'raft.ndjson'), 'utf8').trim().split('\n')
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const languages = process.env['WHITEWATER_LONG'] === '1' ? { ...QUICK, ...EXTERNAL } : QUICK
for (const [name, language] of Object.entries(languages)) {
  const missing = language.needs.filter((need) => !isInstalled(need))
  const isSkipped = missing.length > 0
  const title = `the ${name} snippet writes a trace that the checker can read`
  test.skipIf(isSkipped)(
    isSkipped ? `NOT TESTED, for lack of ${missing.join(', ')}: ${title}` : title,
    () => {
      const lines = traceOf(language)
      expect(lines).toHaveLength(11)
      expect(checkAndDescribeTrace(lines).map(({ line, sentence }) => `${line}: ${sentence}`)).toEqual([
        '11: S2 voted for S3, though S2’s own log is newer.',
      ])
    },
  )
}
