// React is in a chunk of its own, so that the browser can evaluate it while the main script is still downloading.
import { createRoot, type Root } from 'react-dom/client'
// The base styles must precede every other sheet, and the bundler does not keep the order within the main chunk.
import '../tokens.css'
import '#ui/components/controls.css'

/** Creates the page's React root. */
export const createAppRoot = (container: Element): Root => createRoot(container)
