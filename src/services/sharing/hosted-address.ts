import { isLocalAddress } from './local-address.ts'

/** The address at which a hosted copy opens, or why the text is not one. */
export type ParsedHostedAddress =
  | { readonly ok: true; readonly address: string }
  | { readonly ok: false; readonly problem: 'invalid' | 'local' }

/** What follows a colon is a port if it is a number. */
const SCHEME = /^[a-z][a-z\d+.-]*:(?!\d+([/?#]|$))/i
/** A host and perhaps a port that are unlikely to have a certificate: an IP address, a `.local` name or any with a port. */
const PLAIN_HTTP_HOST = /^([\d.]+|\[.+\]|[^/]+\.local|[^/]+:(?!443\b)\d+)([/?#]|$)/i
/** `URL` also allows quotation marks in a host name, which would end an attribute in the embed snippet. */
const HOST_NAME = /^(\w[\w.-]*|\[[\da-f:]+\])$/
const PAGE_FILE = /\.(html?|php|aspx?)$/i

/** Reads the address of a hosted copy as people type or paste it: perhaps without a scheme, or as any link to that copy. */
export function parseHostedAddress(text: string): ParsedHostedAddress {
  const url = parseTypedUrl(text.trim())
  if (url === null) return { ok: false, problem: 'invalid' }
  if (url.protocol === 'file:') return { ok: false, problem: 'local' }
  if (!/^https?:$/.test(url.protocol) || !HOST_NAME.test(url.hostname))
    return { ok: false, problem: 'invalid' }
  if (isLocalAddress(url)) return { ok: false, problem: 'local' }
  return { ok: true, address: url.origin + getAppPath(url) }
}

function parseTypedUrl(text: string): URL | null {
  // A single word is more likely a mistake than a host name.
  if (!/[.:]|^localhost/.test(text)) return null
  const scheme = SCHEME.test(text) ? '' : PLAIN_HTTP_HOST.test(text) ? 'http://' : 'https://'
  try {
    return new URL(scheme + text)
  } catch {
    return null
  }
}

/** Returns the path of the app's folder. A page's name stays, even `index.html`, since some hosts serve nothing for a folder. */
function getAppPath({ pathname }: URL): string {
  const path = pathname.replace(/\/embed\.html$/, '/')
  return PAGE_FILE.test(path) || path.endsWith('/') ? path : `${path}/`
}
