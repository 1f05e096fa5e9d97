import { defineConfig } from 'vitest/config'

declare module 'vitest' {
  interface ProvidedContext {
    engine: 'webkit' | 'firefox'
  }
}

export default defineConfig({
  test: {
    // Playwright would pick up *.test.ts and *.spec.ts.
    include: ['e2e/browsers/*.webdriver.ts'],
    reporters: 'verbose',
    // Both engines run at once.
    maxWorkers: 2,
    // The reporter prints "(retry x1)" after the name of a test that was retried.
    retry: process.env['CI'] ? 1 : 0,
    testTimeout: 180_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000, interval: 100 } },
    projects: (['webkit', 'firefox'] as const).map((engine) => ({
      extends: true,
      test: { name: engine, provide: { engine } },
    })),
  },
})
