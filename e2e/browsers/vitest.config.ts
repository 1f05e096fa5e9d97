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
    maxWorkers: 1,
    testTimeout: 180_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 30_000, interval: 150 } },
    projects: (['webkit', 'firefox'] as const).map((engine) => ({
      extends: true,
      test: { name: engine, provide: { engine } },
    })),
  },
})
