// For `npm run test:startup`: the app's build, into a cache folder, with its budget checked. The ordinary build has no
// budget, because gzipped sizes differ between builds of Node, and a few bytes must not keep anyone from starting
// the app.

import { mergeConfig, type Plugin } from 'vite'
import appConfig from '../../../vite.config.ts'
import { singleFileCopyPlugin } from './single-file-copy-plugin.ts'
import { startupBudgetPlugin } from './startup-budget-plugin.ts'

// The single file is half of the build's work, and the home page does not load it.
const { name } = singleFileCopyPlugin()
const plugins = appConfig.plugins?.filter((plugin) => (plugin as Plugin).name !== name)

export default mergeConfig(
  { ...appConfig, plugins },
  {
    plugins: [startupBudgetPlugin()],
    build: { outDir: 'node_modules/.cache/whitewater/startup' },
  },
)
