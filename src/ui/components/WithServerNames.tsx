import type { ReactNode } from 'react'
import { listServerNames } from '#core/scenario/scenario.ts'
import { DisplayFormatScope } from './DisplayFormatScope.tsx'
import { useRunState } from './hooks/run-context.ts'

/**
 * Makes the children show the custom server names that the current scenario defines, in place of S1, S2 and so on.
 * The children are remounted whenever the list of names changes.
 */
export function WithServerNames({ children }: { readonly children: ReactNode }) {
  const names = listServerNames(useRunState(({ scenario }) => scenario.initial))
  // An unnamed server is listed as `undefined`. If no server has a name, pass an empty list, so that a change in the
  // number of servers does not remount the children.
  const serverNames = names.some(Boolean) ? names : []
  return <DisplayFormatScope format={{ serverNames }}>{children}</DisplayFormatScope>
}
