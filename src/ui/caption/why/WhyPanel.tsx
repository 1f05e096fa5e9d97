import { useStore } from 'zustand'
import { closeWhy, getWhyStore } from '#services/actions/why.ts'
import { ToastErrorBoundary } from '../../components/errors/boundaries.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'
import type { Props } from './WhyAnswer.tsx'

const OpenWhyPanel = lazyComponent(() => import('./WhyAnswer.tsx').then((module) => module.OpenWhyPanel), {
  onFailure: 'throw',
})

/** The answer to "Why?", below a caption. It renders nothing while closed, and is downloaded when first opened. */
export function WhyPanel(props: Props) {
  const run = useRun()
  const opener = props.opener ?? run
  const { isOpen } = useStore(getWhyStore(opener))
  const close = () => closeWhy(opener)
  return (
    isOpen && (
      <ToastErrorBoundary onError={close}>
        <OpenWhyPanel {...props} onClose={close} />
      </ToastErrorBoundary>
    )
  )
}
