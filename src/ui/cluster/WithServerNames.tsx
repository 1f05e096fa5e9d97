import type { ReactNode } from 'react'
import { listServerNames } from '#core/scenario/scenario.ts'
import { useRunState } from '../hooks/run-context.ts'
import { DisplayFormatScope } from './DisplayFormatScope.tsx'

/** A `DisplayFormatScope` with the server names of the current run's scenario. */
export function WithServerNames({ children }: { readonly children: ReactNode }) {
  const names = listServerNames(useRunState(({ scenario }) => scenario.initial))
  // Without any name, a change in the number of servers must not remount the children.
  const serverNames = names.some(Boolean) ? names : []
  return <DisplayFormatScope format={{ serverNames }}>{children}</DisplayFormatScope>
}
