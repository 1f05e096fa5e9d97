// For `npm run test:startup`: the app's build, into a cache folder, with its budget checked. The ordinary build has no
// budget, because gzipped sizes differ between builds of Node, and a few bytes must not keep anyone from starting
// the app.

import { mergeConfig } from 'vite'
import appConfig from '../../../vite.config.ts'
import { startupBudgetPlugin } from './startup-budget-plugin.ts'

export default mergeConfig(appConfig, {
  plugins: [startupBudgetPlugin()],
  build: { outDir: 'node_modules/.cache/whitewater/startup' },
})
