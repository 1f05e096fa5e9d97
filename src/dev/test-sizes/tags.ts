// Unit tests run at three sizes: quick (`npm test`), full (`npm run test:unit:full`) and long (`npm run test:long`).
// A test's tags decide which of these include it. A test without tags runs only at the quick size.

/**
 * The parts of `npm run test:long`. A test file joins one with a module tag such as `long/properties`. A part should
 * finish within about half an hour on two cores, which is half of the weekly job's time limit.
 */
export const LONG_TEST_PARTS = [
  'properties',
  'edits',
  'liveness',
  'linearizability',
  'ask',
  'blame',
  'search',
  'log-board',
  'episodes',
  'schedule',
  'traces',
  'mutants',
  'snippets',
  'build-raft',
  'editor',
  'content',
  'logs',
  'variables',
  'captions',
  'completeness',
  'stepping',
  'stages',
  'rests',
  'verdicts',
  'slide-actions',
]

/** One more part, which runs the Chromium tests that are tagged `@long` with all of their cases. */
export const BROWSER_PART = 'screens'

/** The Vitest tags that decide at which sizes a unit test runs. See docs/testing.md. */
export const TEST_TAGS = [
  { name: 'sized', description: 'Runs in `npm test`, and with more or other inputs at the full size.' },
  { name: 'slow', description: 'Left out of `npm test`. Runs at the full size.' },
  ...LONG_TEST_PARTS.map((part) => ({
    name: `long/${part}`,
    description: `Also runs in \`npm run test:long -- ${part}\`.`,
  })),
]
