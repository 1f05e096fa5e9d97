import { Fragment, type ReactNode, useEffect, useMemo } from 'react'
import { setServerNames } from '#core/base/ids.ts'
import { listServerNames } from '#core/scenario/scenario.ts'
import { useRunState } from '../hooks/run-context.ts'

/** Makes `formatNodeName` use the names in the current run's scenario while its children are shown. */
export function WithServerNames({ children }: { children: ReactNode }) {
  const initial = useRunState(({ scenario }) => scenario.initial)
  const names = useMemo(() => listServerNames(initial), [initial])
  // Set during render, so that the children use the names from their first render.
  setServerNames(names)
  useEffect(() => {
    setServerNames(names)
    return () => setServerNames([])
  }, [names])
  // The children do not subscribe to the names, so new ones remount them.
  return <Fragment key={names.join('')}>{children}</Fragment>
}
