// Builds the iframe code with which a teacher embeds a scenario or lesson in another site. The iframe
// normally loads `embed.html`, the "compact player": a reduced version of the app for small frames.

import { buildPublicUrl, getLinkReach } from './public-address.ts'

/** The iframe's height. It fits the window of a laptop or a phone, with space for the servers' logs on both. */
const EMBED_HEIGHT_PX = 600

/**
 * Returns the absolute URL that embeds the scenario or lesson at a URL fragment. If there is no compact
 * player, the URL is that of the full app.
 */
export const buildEmbedUrl = (fragment: string): string =>
  hasCompactPlayer() ? new URL('embed.html', buildPublicUrl('')).href + fragment : buildPublicUrl(fragment)

/**
 * Whether the copy of the app that shared links lead to has `embed.html`. A copy that is a single HTML file
 * does not.
 */
export function hasCompactPlayer(): boolean {
  if (import.meta.env.MODE === 'single-file') return false
  const reach = getLinkReach()
  if (reach.kind !== 'hosted') return true
  // The running page is local, so links lead to a copy on the web. If that copy's address names a file other
  // than `index.html`, it is taken to be a single file.
  return /\/(index\.html)?$/.test(reach.address)
}

/**
 * Returns the HTML that embeds the page at `src`. Course sites remove scripts, and some remove styles, so it
 * is a plain iframe whose size is in its attributes.
 * @param title The name that screen readers announce, as plain text.
 */
export function buildEmbedCode(src: string, title: string): string {
  const size = `width="100%" height="${EMBED_HEIGHT_PX}"`
  return `<iframe title="${escapeAttribute(title)}" ${size} style="border: 0" loading="lazy" src="${escapeAttribute(src)}"></iframe>`
}

const escapeAttribute = (text: string): string =>
  text.replace(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`)
