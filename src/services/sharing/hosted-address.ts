// Validates the web address that a teacher enters so that shared links work for students. It is the address of a hosted
// copy or of a saved web page. Common mistakes are recognized, such as a link to Google Drive or to a GitHub
// repository, neither of which runs an HTML file.

import { isLocalAddress } from './local-address.ts'
import { removeTrackingParameters } from './tracking-parameters.ts'

/** The address at which a hosted copy or a saved web page opens, or why the text is not one. */
export type ParsedHostedAddress =
  | { readonly ok: true; readonly address: string }
  /**
   * - `invalid`: The text is not a web address.
   * - `local`: The address works only on this computer.
   * - `app`: It is the address of the app itself, where that of a saved web page is needed.
   * - `fileHost`: The site previews or downloads an HTML file instead of running it.
   */
  | { readonly ok: false; readonly problem: 'invalid' | 'local' | 'app' | 'fileHost' }
  /** The address shows source files. `suggestion` is where GitHub Pages would serve them, if they are on GitHub. */
  | { readonly ok: false; readonly problem: 'repository'; readonly suggestion: string | null }

/** Matches a leading scheme such as `https:`, but not a host with a port, such as `example.com:8080`. */
const SCHEME = /^[a-z][a-z\d+.-]*:(?!\d+([/?#]|$))/i
/**
 * Matches a host that is unlikely to have a TLS certificate: an IP address, a `.local` name, or any host with
 * a port other than 443.
 */
const PLAIN_HTTP_HOST = /^([\d.]+|\[.+\]|[^/]+\.local|[^/]+:(?!443\b)\d+)([/?#]|$)/i
/**
 * Matches a host name or an IPv6 address. This is stricter than `URL`, which allows quotation marks in a host
 * name. Those would end an attribute in the HTML code that embeds the page.
 */
const HOST_NAME = /^(\w[\w.-]*|\[[\da-f:]+\])$/
const PAGE_FILE = /\.(html?|php|aspx?)$/i
const GITHUB_HOST = /^((www\.)?github|raw\.githubusercontent)\.com$/
const OTHER_REPOSITORY_HOST =
  /^(www\.)?(gist\.github\.com|gitlab\.com|gitee\.com|bitbucket\.org|codeberg\.org)$/
/** The domains of file-sharing services and of Canvas, which preview or download an HTML file instead of running it. */
const FILE_HOST_DOMAINS = [
  'drive.google.com',
  'docs.google.com',
  'classroom.google.com',
  'drive.usercontent.google.com',
  'dropbox.com',
  'dropboxusercontent.com',
  'db.tt',
  'onedrive.live.com',
  'onedrive.com',
  '1drv.ms',
  '1drv.com',
  'sharepoint.com',
  'sharepoint.cn',
  'teams.microsoft.com',
  'box.com',
  'boxcloud.com',
  'icloud.com',
  'mega.nz',
  'mediafire.com',
  'wetransfer.com',
  'we.tl',
  'drive.proton.me',
  'slack.com',
  'discordapp.com',
  'githubusercontent.com',
  'pan.baidu.com',
  'pan.quark.cn',
  'alipan.com',
  'aliyundrive.com',
  'weiyun.com',
  'jianguoyun.com',
  'instructure.com',
  'canvas-user-content.com',
]
/** The path of a file's page in Canvas, which most schools run under a domain of their own. */
const CANVAS_FILE_PATH =
  /^\/(courses|groups|users)\/\d+\/((files|modules\/items)\/\d+(\/(download|preview))?\/?$|files\/folder\/|file_contents\/)/
/**
 * The paths of files on sites that run a page only if they are set up to: Canvas downloads, Moodle,
 * Blackboard, Brightspace, Sakai, Nextcloud and GitLab.
 */
const UPLOADED_FILE_PATH =
  /\/(files\/\d+|mod\/(resource|folder)|pluginfile\.php|bbcswebdav|ultra\/courses|webapps\/blackboard|d2l|access\/content|s\/\w{15,}|-\/(blob|raw))(\/|$)/
/**
 * Matches the path of a GitHub URL, such as `/ada/cs425/blob/main/docs/week-7.html`. It captures the owner
 * (`ada`), the repository (`cs425`) and any file path after the branch (`week-7.html`). A leading `docs`
 * folder is left out, because GitHub Pages serves it as the root.
 */
const GITHUB_PATH =
  /^\/([\w-]+)\/([\w.-]+?)(?:\.git)?(?:\/(?:(?:blob|tree|raw)\/)?(?:refs\/heads\/)?[^/]*(?:\/docs(?=\/|$))?\/?(.*))?$/

/**
 * Parses the address of a hosted copy as people type or paste it: perhaps without a scheme, or as any link to
 * that copy. The result has no query or fragment.
 */
export const parseHostedAddress = (text: string): ParsedHostedAddress => parseAddress(text, getAppPath)

/**
 * Like `parseHostedAddress`, for a saved web page. The path and query are kept, because a host may need both to
 * find the file. Only tracking parameters are removed.
 * @param appAddress The address of the app itself, which holds no document and is rejected.
 */
export function parsePageAddress(text: string, appAddress = ''): ParsedHostedAddress {
  const parsed = parseAddress(text, ({ pathname, search }) => pathname + removeTrackingParameters(search))
  if (!parsed.ok) return parsed
  const appFolder = toFolder(appAddress)
  // If the app's own address names an HTML file, that file may well be the saved page, so it is accepted.
  const isAppItself = toFolder(parsed.address) === appFolder && !PAGE_FILE.test(appFolder)
  return isAppItself ? { ok: false, problem: 'app' } : parsed
}

const toFolder = (address: string): string => address.replace(/\/(index\.html)?$/, '')

/** Whether an absolute address looks like that of a file in a course site or a file store, which may not run a page. */
export function mayNotRunPage(address: string): boolean {
  const url = parseTypedUrl(address)
  return url !== null && (isOnFileHost(url) || UPLOADED_FILE_PATH.test(url.pathname))
}

const isOnFileHost = ({ hostname, pathname }: URL): boolean =>
  FILE_HOST_DOMAINS.some((domain) => `.${hostname}`.endsWith(`.${domain}`)) || CANVAS_FILE_PATH.test(pathname)

/** Validates typed text as a public web address. `getPath` returns what to keep after the origin. */
function parseAddress(text: string, getPath: (url: URL) => string): ParsedHostedAddress {
  const url = parseTypedUrl(text.trim())
  if (url === null) return { ok: false, problem: 'invalid' }
  if (url.protocol === 'file:') return { ok: false, problem: 'local' }
  if (!/^https?:$/.test(url.protocol) || !HOST_NAME.test(url.hostname))
    return { ok: false, problem: 'invalid' }
  if (isLocalAddress(url)) return { ok: false, problem: 'local' }
  if (GITHUB_HOST.test(url.hostname))
    return { ok: false, problem: 'repository', suggestion: toGitHubPages(url) }
  if (OTHER_REPOSITORY_HOST.test(url.hostname)) return { ok: false, problem: 'repository', suggestion: null }
  if (isOnFileHost(url)) return { ok: false, problem: 'fileHost' }
  // Reject a bare file name such as `week-7.html`, which has been parsed as a host name.
  if (PAGE_FILE.test(url.hostname)) return { ok: false, problem: 'invalid' }
  return { ok: true, address: url.origin + getPath(url) }
}

/** Returns where GitHub Pages would serve a repository or a file in it, or `null` if the URL names neither. */
function toGitHubPages({ pathname }: URL): string | null {
  const [, owner, repository = '', path = ''] = GITHUB_PATH.exec(pathname) ?? []
  if (owner === undefined) return null
  const host = `${owner.toLowerCase()}.github.io`
  // The repository named OWNER.github.io is served at the root, and any other in a folder.
  const folder = repository.toLowerCase() === host ? '' : `${repository}/`
  return `https://${host}/${folder}${PAGE_FILE.test(path) ? path : ''}`
}

/** Parses a URL that may lack its scheme. Returns `null` if the text is not a URL. */
function parseTypedUrl(text: string): URL | null {
  // A single word is more likely a mistake than a host name.
  if (!/[.:]|^localhost/.test(text)) return null
  try {
    return new URL(addMissingScheme(text))
  } catch {
    return null
  }
}

function addMissingScheme(text: string): string {
  if (SCHEME.test(text)) return text
  return PLAIN_HTTP_HOST.test(text) ? `http://${text}` : `https://${text}`
}

/**
 * Returns the path at which the app opens. A file name other than `embed.html` is kept, even `index.html`,
 * since some hosts serve nothing for a folder.
 */
function getAppPath({ pathname }: URL): string {
  const path = pathname.replace(/\/embed\.html$/, '/')
  return PAGE_FILE.test(path) || path.endsWith('/') ? path : `${path}/`
}
