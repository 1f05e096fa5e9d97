import { useStore } from 'zustand'
import type { Run } from '#engine/client/run/run.ts'
import { closeWhy, getWhyStore } from '#services/actions/why.ts'
import { ToastErrorBoundary } from '../../components/errors/boundaries.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'

const OpenWhyPanel = lazyComponent(() => import('./WhyAnswer.tsx').then((module) => module.OpenWhyPanel), {
  onFailure: 'throw',
})

interface Props {
  /** The run whose "Why?" opens the panel, if that is not the one explained, as in a comparison. */
  readonly opener?: Run
  /** Whether to say what is explained, in a view that has a caption of another kind. */
  readonly namesEvent?: boolean
}

/** The answer to "Why?", below a caption. It renders nothing while closed, and is downloaded when first opened. */
export function WhyPanel({ opener, namesEvent = false }: Props) {
  const run = useRun()
  const { isOpen } = useStore(getWhyStore(opener ?? run))
  const close = () => closeWhy(opener ?? run)
  return (
    isOpen && (
      <ToastErrorBoundary onError={close}>
        <OpenWhyPanel namesEvent={namesEvent} onClose={close} />
      </ToastErrorBoundary>
    )
  )
}
