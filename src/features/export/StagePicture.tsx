import { findConfigurationSource } from '../../analysis/queries/cluster.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { ClientGlyphs } from '../../ui/cluster/stage/diagram/ClientGlyphs.tsx'
import { ClusterDiagram, LeadershipTransferArrow } from '../../ui/cluster/stage/diagram/ClusterDiagram.tsx'
import { MIN_FONT_SIZE_PX } from '../../ui/cluster/stage/layout/glyph-metrics.ts'
import type { StageLayout } from '../../ui/cluster/stage/layout/stage-layout.ts'
import { RoleLabelOverlay } from '../../ui/cluster/stage/StageAnimationLayer.tsx'

interface StageImageProps {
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
export function StageImage({ frame: { servers, cuts }, layout, clients, isBlack }: StageImageProps) {
  const configServer = findConfigurationSource(servers)
  return (
    <>
      <ClusterDiagram
        layout={layout}
        minFontSize={MIN_FONT_SIZE_PX}
        servers={servers}
        cuts={cuts}
        selection={null}
        groups={NO_GROUPS}
        stageId="picture"
        isMonochrome={isBlack}
        onPick={noop}
      >
        {configServer?.leaderState?.transfer != null && (
          <LeadershipTransferArrow
            leader={configServer}
            transfer={configServer.leaderState.transfer}
            layout={layout}
          />
        )}
        <ClientGlyphs layout={layout} clients={clients} />
      </ClusterDiagram>
      <RoleLabelOverlay layout={layout} stageId="picture" />
    </>
  )
}

const NO_GROUPS: readonly number[] = []
const noop = () => undefined
