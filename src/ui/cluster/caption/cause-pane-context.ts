import { createContext } from 'react'

/**
 * The empty pane that a layout reserves for the list of causes that the "Why?" button opens. If it is `null`,
 * the list floats over the page.
 */
export const CausePaneContext = createContext<HTMLElement | null>(null)
