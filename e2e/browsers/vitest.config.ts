import { defineConfig } from 'vitest/config'

declare module 'vitest' {
  interface ProvidedContext {
    engine: 'webkit' | 'firefox'
  }
}

export default defineConfig({
  test: {
    reporters: 'verbose',
    // Both engines run at once.
    maxWorkers: 2,
    projects: (['webkit', 'firefox'] as const).map((engine) => ({
      test: {
        name: engine,
        provide: { engine },
        // Playwright would pick up *.test.ts and *.spec.ts.
        include: ['e2e/browsers/*.webdriver.ts'],
        // The reporter prints "(retry x1)" after the name of a test that was retried.
        retry: process.env['CI'] ? 1 : 0,
        testTimeout: 180_000,
        hookTimeout: 120_000,
        expect: { poll: { timeout: 30_000, interval: 100 } },
      },
    })),
  },
})
