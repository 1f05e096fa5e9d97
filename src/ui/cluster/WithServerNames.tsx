import { Fragment, type ReactNode, useEffect, useMemo } from 'react'
import { setServerNames } from '#core/base/ids.ts'
import { listServerNames, type Scenario } from '#core/scenario/scenario.ts'
import { useRunState } from '../hooks/run-context.ts'

interface Props {
  /** Defaults to the current run's scenario. */
  readonly scenario?: Scenario
  readonly children: ReactNode
}

/** Makes `formatNodeName` use a scenario's server names while the children are shown. Use one at a time. */
export function WithServerNames({ scenario, children }: Props) {
  const initial = useRunState((state) => (scenario ?? state.scenario).initial)
  const names = useMemo(() => listServerNames(initial), [initial])
  // Set during render, so that the children use the names from their first render.
  setServerNames(names)
  useEffect(() => {
    setServerNames(names)
    return () => setServerNames([])
  }, [names])
  // The children do not subscribe to the names, so new ones remount them.
  return <Fragment key={names.some(Boolean) ? names.join() : ''}>{children}</Fragment>
}
