import { type ReactNode, useLayoutEffect, useState } from 'react'
import { activateDisplayFormat, type DisplayFormat } from '#core/base/display-format.ts'

interface Props {
  /** Compared by value. Omitted fields are as in the paper. */
  readonly format?: Partial<DisplayFormat>
  readonly children: ReactNode
}

/**
 * Keeps server names and a numbering in effect while the children are shown. The children do not subscribe to the
 * format, so another one remounts them. Unlike a context, the scope that was mounted last applies to the whole page.
 */
export const DisplayFormatScope = (props: Props) => (
  <FixedFormatScope key={JSON.stringify(props.format)} {...props} />
)

/** The children wait for the effect, so that their first render has the format. Both happen before the next paint. */
function FixedFormatScope({ format = {}, children }: Props) {
  const [initialFormat] = useState(format)
  const [isActive, setActive] = useState(false)
  useLayoutEffect(() => {
    setActive(true)
    return activateDisplayFormat(initialFormat)
  }, [initialFormat])
  return isActive ? children : null
}
