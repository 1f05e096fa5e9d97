import { webPageHasNotes } from '../lessons/web-page-lessons.ts'
import type { LinkReach } from './public-address.ts'

/**
 * Whether anyone who opens a shared link can read the speaker notes of a lesson. A link never contains notes.
 * But if the app is running from a lesson that was saved as a web page and uploaded, its links lead to that
 * same file, which may contain them.
 * @param reach Where shared links lead. `public` means to the running page itself.
 */
export const linkRevealsNotes = (reach: LinkReach): boolean => reach.kind === 'public' && webPageHasNotes()
