// Entry point of the inline script that `supportedBrowsers` adds to every page.
import { rejectOldBrowser } from './browser-support.ts'

rejectOldBrowser()
