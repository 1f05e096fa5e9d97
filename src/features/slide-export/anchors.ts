import { buildPublicUrl, getLinkReach } from '#services/sharing/public-address.ts'

/**
 * Prepares the links in `container` for a PDF or PowerPoint file. A link within the app (`#…`) would resolve against
 * this page's address, which others may not be able to reach, so it is rewritten to the app's public address. If the
 * app has no such address, the link becomes plain text. Links to other sites are left alone.
 */
export function makeAnchorsPublic(container: ParentNode): void {
  for (const anchor of container.querySelectorAll<HTMLAnchorElement>('a[href^="#"]')) {
    if (getLinkReach().kind === 'local') anchor.removeAttribute('href')
    else anchor.href = buildPublicUrl(anchor.hash, { keepsLanguage: true })
  }
}
