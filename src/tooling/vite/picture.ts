import { progress } from '../../services/persistence/progress.ts'
import { opensFresh } from '../../services/routing/opens-fresh.ts'
import { isOneLine, lowScreen, sizesFor, styleOf } from '../../ui/cluster/logs/sizes.ts'
import { insetsOf, placeServers, placeText } from '../../ui/cluster/stage/geometry.ts'
import { LEAST_WORDS, wordsAt } from '../../ui/cluster/stage/glyph-size.ts'
import { hasRoom } from '../../ui/cluster/stage/has-room.ts'
import { laneY, layoutOf } from '../../ui/cluster/timeline/layout.ts'

/** Hides what stands around the cluster (app.css). */
const CLUSTER_FIRST = 'cluster-first'

/** Where the program takes longer than this, the rest of the picture does not wait for it. */
const PATIENCE_MS = 100
/** Says that the program is there. It is written on the page, since the script within the page has variables of its own. */
const ARRIVED = 'data-arrived'

/** Shows the page as it opens, which the build has left in a template (plugin.ts), once. React takes it over. */
export function showPicture(): void {
  const template = document.querySelector('template')
  const root = document.getElementById('root')
  // A link or work in progress is opened by the program: another cluster before it would be wrong.
  if (template === null || root === null || !opensFresh()) return
  root.append(template.content)
  template.remove()
  // Until the program is there, nothing here does anything.
  root.setAttribute('aria-busy', 'true')
  root.classList.add(CLUSTER_FIRST)
  arrangeCluster(root)
  requestAnimationFrame(() => setTimeout(() => root.hasAttribute(ARRIVED) || showRest(), PATIENCE_MS))
}

/** What stands around the cluster follows once that moves: all at once would take longer until anything is seen or answers. */
export function showRestAfter(moving: Promise<void>): Promise<void> {
  document.getElementById('root')?.setAttribute(ARRIVED, '')
  return moving.finally(showRest)
}

function showRest(): void {
  const root = document.getElementById('root')
  if (root === null || !root.classList.contains(CLUSTER_FIRST)) return
  root.classList.remove(CLUSTER_FIRST)
  arrangeRest(root)
}

/** Puts the cluster where it belongs in a window of this size. */
function arrangeCluster(root: HTMLElement): void {
  // The page's policy allows no styles in markup.
  for (const element of all(root, '[data-style]')) element.style.cssText = element.dataset['style'] ?? ''
  // Only this browser knows who has been here before.
  if (progress.getState().isWelcomed) root.querySelector('.now-welcome')?.remove()
  root.querySelector('.legend')?.toggleAttribute('open', hasRoom())
  const { clientWidth: width = 0, clientHeight: height = 0 } = root.querySelector('.stage') ?? {}
  const servers = all(root, '.server')
  const layout = placeServers(servers.length, width, height, insetsOf(width))
  const words = wordsAt(layout.scale, LEAST_WORDS)
  for (const picture of all(root, '.stage-picture, .stage-flights svg')) put(picture, { width, height })
  const roles = all(root, '.stage-flights use')
  layout.servers.forEach((place, i) => {
    for (const part of [servers[i], roles[i]]) put(part, { transform: placeText(place, layout.scale) })
  })
  for (const name of all(root, '.server-name')) put(name, { y: words.name.y })
  for (const [part, { y, size }] of [
    ['term', words.term],
    ['role', words.role],
  ] as const)
    for (const line of all(root, `.server-${part}`)) {
      put(line, { y })
      line.style.fontSize = `${size}px`
    }
  const links = layout.servers.flatMap((a, i) => layout.servers.slice(i + 1).map((b) => [a, b] as const))
  all(root, '.link').forEach((link, i) => {
    const [a, b] = links[i] ?? []
    put(link, { x1: a?.x, y1: a?.y, x2: b?.x, y2: b?.y })
  })
}

/** Fits logs and timeline to it. */
function arrangeRest(root: HTMLElement): void {
  const { length: count } = root.querySelectorAll('.server')
  const logs = root.querySelector<HTMLElement>('.logs-frame')
  // All is measured before anything is moved: the page is laid out only once.
  const plot = root.querySelector('.timeline-plot')?.clientHeight ?? 0
  const room = logs?.parentElement?.clientWidth ?? 0
  const sizes = sizesFor(room, count, { large: false, low: lowScreen().matches })
  logs?.classList.toggle('low', isOneLine(sizes))
  for (const [name, value] of Object.entries(styleOf(sizes))) logs?.style.setProperty(name, value)
  const lanes = layoutOf(plot, count)
  all(root, '.timeline-names li').forEach((name, i) => {
    const middleOfBand = lanes.bandTop + lanes.bandHeight / 2
    name.style.top = `${i < count ? laneY(lanes, i + 1) : middleOfBand}px`
  })
}

const all = (root: HTMLElement, selector: string): HTMLElement[] => [
  ...root.querySelectorAll<HTMLElement>(selector),
]

function put(
  element: Element | null | undefined,
  attributes: Readonly<Record<string, string | number | undefined>>,
): void {
  for (const [name, value] of Object.entries(attributes)) element?.setAttribute(name, `${value}`)
}
