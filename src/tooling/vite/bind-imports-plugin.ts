import type { Plugin } from 'vite'

/** An import of names from one of our own modules, as it looks once the types have been stripped. */
const NAMED_IMPORT = /^import (\{.*\}) from ("[.#].*\.ts");$/gm

/**
 * For Vitest only: reads each imported name once, when its importer loads. Vitest otherwise calls a getter at every
 * use, which slows a simulation (https://vitest.dev/guide/profiling-test-performance). The meaning is the same,
 * because there are no import cycles and no export is reassigned. Line numbers do not change.
 */
export const bindImportsPlugin = (): Plugin => ({
  name: 'whitewater-bind-imports',
  apply: (_, { mode }) => mode === 'test',
  transform: {
    // Vitest rewrites the imports of test files and components may use partial mocks, so those stay as they are.
    filter: { id: { include: /\/src\/.+\.ts$/, exclude: /\.test\.ts$/ } },
    handler: (code) => ({
      code: code.replace(
        NAMED_IMPORT,
        (_, names: string, source: string, offset: number) =>
          `import * as module$${offset} from ${source}; const ${names.replaceAll(' as ', ': ')} = module$${offset};`,
      ),
      map: null,
    }),
  },
})
