import { configurationSource } from '../../analysis/queries/cluster.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { ClientMarks } from '../../ui/cluster/stage/Clients.tsx'
import { Cluster } from '../../ui/cluster/stage/Cluster.tsx'
import { Roles } from '../../ui/cluster/stage/FlightLayer.tsx'
import type { Layout } from '../../ui/cluster/stage/geometry.ts'
import { LEAST_WORDS } from '../../ui/cluster/stage/glyph-size.ts'
import { Transfer } from '../../ui/cluster/stage/Transfer.tsx'

interface Props {
  readonly frame: Frame
  readonly layout: Layout
  /** What `clientWords` tells of them. */
  readonly clients: string
  readonly isBlack: boolean
}

/** The servers as on the page, without what is selected or pointed at. What moves between them comes before the roles. */
export function StagePicture({ frame: { servers, cuts }, layout, clients, isBlack }: Props) {
  const speaker = configurationSource(servers)
  return (
    <>
      <Cluster
        layout={layout}
        words={LEAST_WORDS}
        servers={servers}
        cuts={cuts}
        selection={null}
        groups={NONE}
        of="picture"
        isBlack={isBlack}
        onPick={nothing}
      >
        {speaker?.office?.transfer != null && (
          <Transfer leader={speaker} transfer={speaker.office.transfer} layout={layout} />
        )}
        <ClientMarks layout={layout} clients={clients} />
      </Cluster>
      <Roles layout={layout} of="picture" />
    </>
  )
}

const NONE: readonly number[] = []
const nothing = () => undefined
