import type { Frame } from '../../../engine/protocol/protocol.ts'
import { healNetwork } from '../../../services/actions/servers.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'

/** Shows how many links are cut, with a "Heal all" button if the run is editable. */
export function CutLinksChip({ isEditable }: { isEditable: boolean }) {
  const run = useRun()
  const text = useRunState(({ frame }) => (frame === null ? '' : describeCuts(frame)))
  if (text === '') return null
  return (
    <span className="chip cuts">
      {text}
      {isEditable && (
        <button type="button" onClick={() => healNetwork(run)} title="Heal all links (H)">
          Heal all
        </button>
      )}
    </span>
  )
}

/** "6 links cut", "1 link cut one way", or "6 links cut, 1 one way". */
function describeCuts({ cuts }: Frame): string {
  const backwards = new Set(cuts.map(([from, to]) => `${to}>${from}`))
  const oneWay = cuts.filter(([from, to]) => !backwards.has(`${from}>${to}`)).length
  const both = (cuts.length - oneWay) / 2
  const links = (count: number) => `${count} ${count === 1 ? 'link' : 'links'} cut`
  if (oneWay === 0) return both === 0 ? '' : links(both)
  return both === 0 ? `${links(oneWay)} one way` : `${links(both)}, ${oneWay} one way`
}
