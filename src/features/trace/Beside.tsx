import { X } from 'lucide-react'
import { useEffect } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { openScenario } from '../../services/persistence/current.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { ClusterStage } from '../../ui/cluster/stage/ClusterStage.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { RunContext } from '../../ui/hooks/run-context.ts'
import { stopReferenceRun } from './state/correct-raft.ts'

const TRACE_STAGE = { name: 'own', label: 'Cluster, your Raft', isOpen: false, marks: () => null }
const REFERENCE_STAGE = { name: 'other', label: 'Cluster, a correct Raft', isOpen: false, marks: () => null }

/**
 * Shows the trace next to the built-in Raft under the same faults and commands. `own` is the main workspace's
 * run.
 */
export function ReferenceComparison({ correct, own }: { correct: Run; own: Run }) {
  useEffect(() => {
    correct.player.start()
    return () => correct.player.stop()
  }, [correct])
  const open = () => {
    const { scenario, frame } = correct.state.getState()
    const view =
      frame === null ? scenario.view : { ...scenario.view, at: correct.player.currentPosition(frame).at }
    stopReferenceRun()
    void openScenario(own, { ...scenario, view })
    navigate('#/')
  }
  return (
    <div className="trace-side-by-side">
      <section aria-label="Your Raft">
        <header>
          <h2>Your Raft</h2>
        </header>
        <ClusterStage beside={TRACE_STAGE} />
      </section>
      <section aria-label="A correct Raft">
        <header>
          <h2>A correct Raft</h2>
          <span>same faults and commands</span>
          <Button small onClick={open}>
            Open alone
          </Button>
          <Button small variant="quiet" label="Close the correct Raft" onClick={stopReferenceRun}>
            <X aria-hidden="true" />
          </Button>
        </header>
        <RunContext value={correct}>
          <ClusterStage beside={REFERENCE_STAGE} />
        </RunContext>
      </section>
    </div>
  )
}
