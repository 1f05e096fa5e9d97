import { webPageHasNotes } from '../lessons/web-page-lessons.ts'
import type { LinkReach } from './public-address.ts'

/**
 * Whether anyone who opens a shared link can read speaker notes. No link holds them, but the links of an uploaded web
 * page lead to that same file, which may.
 */
export const linkRevealsNotes = (reach: LinkReach): boolean => reach.kind === 'public' && webPageHasNotes()
