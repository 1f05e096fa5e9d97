import { formatNodeName } from '../../../core/base/ids.ts'
import { applyDraftPartition, toPartitionGroups } from '../../../services/selection/tools.ts'
import { Button } from '../../components/Button.tsx'
import { useRun, useRunState } from '../../hooks/run-context.ts'

/** Shows the groups chosen so far, and a button that applies the partition. */
export function PartitionControls() {
  const run = useRun()
  const groups = useRunState((state) => state.groups)
  const chosen = toPartitionGroups(groups)
  const text =
    chosen === null
      ? 'Click the servers on one side.'
      : chosen.map((side) => side.map(formatNodeName).join(' ')).join(' | ')
  return (
    <>
      <span>{text}</span>
      <Button variant="primary" small disabled={chosen === null} onClick={() => applyDraftPartition(run)}>
        Partition
      </Button>
    </>
  )
}
