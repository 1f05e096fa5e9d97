import { type ReactNode, useLayoutEffect, useState } from 'react'
import { activateDisplayFormat, type DisplayFormat } from '#core/base/display-format.ts'

interface Props {
  /** Compared by value. Omitted fields default to the Raft paper's conventions: S1, S2 and counting from 1. */
  readonly format?: Partial<DisplayFormat>
  readonly children: ReactNode
}

/**
 * Keeps a format in effect while the children are mounted. For example, a trace may call its servers "a", "b" and "c",
 * and count log entries from 0.
 *
 * The format is global state, not a React context, so the scope that was mounted last applies to the whole page. The
 * children do not subscribe to that state, so they are remounted when `format` changes.
 */
export const DisplayFormatScope = (props: Props) => (
  <FixedFormatScope key={JSON.stringify(props.format)} {...props} />
)

/**
 * Activates the format that it was mounted with, and only then renders the children, so that their first render
 * already uses the format. A layout effect makes both happen before the next paint.
 */
function FixedFormatScope({ format = {}, children }: Props) {
  const [initialFormat] = useState(format)
  const [isActive, setActive] = useState(false)
  useLayoutEffect(() => {
    setActive(true)
    return activateDisplayFormat(initialFormat)
  }, [initialFormat])
  return isActive ? children : null
}
