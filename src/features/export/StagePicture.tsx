import { findConfigurationSource } from '../../analysis/queries/cluster.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { ClientGlyphs } from '../../ui/cluster/stage/Clients.tsx'
import { ClusterDiagram } from '../../ui/cluster/stage/Cluster.tsx'
import { RoleLabelOverlay } from '../../ui/cluster/stage/FlightLayer.tsx'
import type { StageLayout } from '../../ui/cluster/stage/geometry.ts'
import { MIN_FONT_SIZE_PX } from '../../ui/cluster/stage/glyph-size.ts'
import { LeadershipTransferArrow } from '../../ui/cluster/stage/Transfer.tsx'

interface Props {
  readonly frame: Frame
  readonly layout: StageLayout
  /** The clients' state, serialized as the stage's client markers expect it. */
  readonly clients: string
  readonly isBlack: boolean
}

/**
 * Renders the servers and their role labels as two SVG layers, so that messages can be drawn in between.
 * Omits selection and highlights.
 */
export function StagePicture({ frame: { servers, cuts }, layout, clients, isBlack }: Props) {
  const speaker = findConfigurationSource(servers)
  return (
    <>
      <ClusterDiagram
        layout={layout}
        minFontSize={MIN_FONT_SIZE_PX}
        servers={servers}
        cuts={cuts}
        selection={null}
        groups={NONE}
        stageId="picture"
        isMonochrome={isBlack}
        onPick={nothing}
      >
        {speaker?.leaderState?.transfer != null && (
          <LeadershipTransferArrow leader={speaker} transfer={speaker.leaderState.transfer} layout={layout} />
        )}
        <ClientGlyphs layout={layout} clients={clients} />
      </ClusterDiagram>
      <RoleLabelOverlay layout={layout} stageId="picture" />
    </>
  )
}

const NONE: readonly number[] = []
const nothing = () => undefined
