import { Component, type ReactNode } from 'react'
import { useRunState } from '../hooks/run-context.ts'

interface Props {
  readonly children: ReactNode
  /** What stands in place of the children once one of them has thrown. */
  readonly broken: (error: unknown) => ReactNode
  readonly onBroken?: (error: unknown) => void
}

/** Keeps what goes wrong in one part of the page from the rest of it, until the run is started again. */
export function Guard(props: Props) {
  const restarts = useRunState((state) => state.restarts)
  return <Boundary key={restarts} {...props} />
}

interface Fault {
  readonly error: unknown
}

class Boundary extends Component<Props, { readonly fault: Fault | null }> {
  override state: { readonly fault: Fault | null } = { fault: null }

  static getDerivedStateFromError(error: unknown) {
    return { fault: { error } }
  }

  override componentDidCatch(error: unknown) {
    this.props.onBroken?.(error)
  }

  override render() {
    const { fault } = this.state
    return fault === null ? this.props.children : this.props.broken(fault.error)
  }
}
