import { readdirSync, readFileSync } from 'node:fs'

const ROOT = new URL('../../../', import.meta.url)

/**
 * The parts of `npm run test:long`, each with the start of its test files' paths. A part should finish within
 * 15 minutes on two cores.
 * @type {Readonly<Record<string, string>>}
 */
export const LONG_TEST_PARTS = {
  properties: 'src/core/check/properties.',
  edits: 'src/core/check/edits-fuzz.',
  liveness: 'src/core/check/liveness.',
  linearizability: 'src/core/check/linearizability/',
  ask: 'src/analysis/ask/',
  blame: 'src/analysis/causes/',
  search: 'src/analysis/search/',
  'log-board': 'src/features/log-board/model/',
  episodes: 'src/analysis/episodes/',
  schedule: 'src/engine/client/schedule/',
  traces: 'src/features/trace/model/correct-runs.',
  mutants: 'src/features/trace/model/mutants.',
  snippets: 'src/features/trace/model/snippets.',
  'build-raft': 'src/features/build-raft/',
  editor: 'src/features/lesson-editor/',
  content: 'src/content/',
  logs: 'src/ui/cluster/logs/',
  variables: 'src/ui/cluster/variables/',
  captions: 'src/ui/cluster/caption/caption-',
  completeness: 'src/ui/cluster/caption/completeness.',
  stepping: 'src/ui/cluster/playback/',
  stages: 'src/ui/cluster/stages.',
  rests: 'src/ui/cluster/rests.',
  verdicts: 'src/ui/cluster/ring/',
}

/** What marks a file as having tests for a size: a tag (see vite.config.ts), or a `long` value for `byTestSize`. */
const SIZE_MARKS = { full: /(tags: '|@module-tag )(sized|slow)\b/, long: /\bbyTestSize[(<].*\blong: /s }

const TEST_FILES = readdirSync(new URL('src', ROOT), { recursive: true, encoding: 'utf8' })
  .filter((path) => /\.test\.tsx?$/.test(path))
  .map((path) => `src/${path.replaceAll('\\', '/')}`)
  .sort()
  .map((path) => ({ path, source: readFileSync(new URL(path, ROOT), 'utf8') }))

/**
 * Returns the test files whose source matches `mark`, relative to the project's root.
 * @param {RegExp} mark
 */
export const listTestFilesMatching = (mark) =>
  TEST_FILES.filter(({ source }) => mark.test(source)).map(({ path }) => path)

/** Returns the test files in which every test is `slow`. */
export const listSlowTestFiles = () => listTestFilesMatching(/^\/\/ @module-tag slow$/m)

/**
 * Returns the test files that have something to run at `size`.
 * @param {'full' | 'long'} size
 */
export const listTestFilesWithSize = (size) => listTestFilesMatching(SIZE_MARKS[size])

/**
 * Returns the test files of a part of `npm run test:long`.
 * @param {string} part A key of `LONG_TEST_PARTS`. An unknown one has no files.
 */
export function listLongTestFiles(part) {
  const prefix = LONG_TEST_PARTS[part]
  return prefix === undefined ? [] : listTestFilesWithSize('long').filter((path) => path.startsWith(prefix))
}
