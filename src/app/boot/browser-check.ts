// Entry point of the inline script that `browserSupportPlugin` adds to every page.
import { rejectOldBrowser } from './browser-support.ts'

rejectOldBrowser()
