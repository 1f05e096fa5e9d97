import './offscreen.css'

/** Color themes for export. `black` is for print and uses shapes and labels in place of colors. */
export const EXPORT_IMAGE_THEMES = ['light', 'dark', 'black'] as const
/** The color theme of an exported image or video. */
export type ExportImageTheme = (typeof EXPORT_IMAGE_THEMES)[number]

/** Adds a hidden element to the page, in which a drawing gets the styles of `theme`. Remove it when done. */
export function addOffscreenContainer(theme: ExportImageTheme): HTMLElement {
  const container = document.createElement('div')
  container.className = 'export-offscreen'
  container.dataset['theme'] = theme
  container.inert = true
  container.translate = false
  document.body.append(container)
  return container
}
