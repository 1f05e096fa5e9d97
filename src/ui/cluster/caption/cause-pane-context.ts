import { createContext } from 'react'

/** The empty pane that a layout reserves for the open list of causes. Without one, the list floats over the page. */
export const CausePaneContext = createContext<HTMLElement | null>(null)
