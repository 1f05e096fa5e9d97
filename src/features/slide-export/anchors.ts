import { buildPublicUrl, getLinkReach } from '#services/sharing/public-address.ts'

/**
 * Points the links to the app's pages in `container` at the address that others can reach, since a file would otherwise
 * get this page's. If there is no such address, they become plain text. Links to other sites stay.
 */
export function makeAnchorsPublic(container: ParentNode): void {
  for (const anchor of container.querySelectorAll<HTMLAnchorElement>('a[href^="#"]')) {
    if (getLinkReach().kind === 'local') anchor.removeAttribute('href')
    else anchor.href = buildPublicUrl(anchor.hash, { keepsLanguage: true })
  }
}
