import type { ReactNode } from 'react'
import { configurationSource } from '../../../analysis/queries/cluster.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { pickServer } from '../../../services/selection/tools.ts'
import { asksForServer, choose, isServerQuestion } from '../../../services/tour/questions.ts'
import { isAtStop, tourOf } from '../../../services/tour/tour.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'
import { useTour } from '../../hooks/use-tour.ts'
import { litServers, useSpotlight } from '../caption/spotlight.ts'
import { useDrawnServers } from '../selectors/use-drawn-servers.ts'
import { Clients } from './Clients.tsx'
import { Cluster } from './Cluster.tsx'
import type { Layout } from './geometry.ts'
import { LitLinks } from './LitLinks.tsx'
import { LitMessages } from './LitMessages.tsx'
import { Transfer } from './Transfer.tsx'

export interface Beside {
  /** Tells the two apart: to the page, and to people. */
  readonly name: string
  readonly label: string
  /** Whether anything can be done to this cluster. */
  readonly isOpen: boolean
  /** Drawn over the servers. */
  readonly marks: (layout: Layout) => ReactNode
}

interface Props {
  readonly layout: Layout
  /** The least size of words, in CSS pixels. */
  readonly words: number
  readonly isLesson: boolean
  readonly beside: Beside | null
}

/** The servers of the run in view, and all that stands still around them. */
export function Picture({ layout, words, isLesson, beside }: Props) {
  const run = useRun()
  const servers = useRunState(useDrawnServers())
  const cuts = useRunState(({ frame }) => frame?.cuts)
  const selection = useRunState((state) => state.selection)
  const groups = useRunState((state) => state.groups)
  const chosen = useTour((tour) => (isServerQuestion(tour) ? tour.chosen : NO_SERVERS))
  const spokenOf = useSpotlight()
  // Two runs have no such words.
  const spotlight = beside === null ? spokenOf : NOTHING
  const speaker = configurationSource(servers)
  return (
    <Cluster
      layout={layout}
      words={words}
      servers={servers}
      cuts={cuts ?? []}
      selection={selection}
      groups={groups}
      chosen={chosen}
      lit={litServers(spotlight)}
      of={beside?.name}
      onPick={(id) => (isLesson || isAsked(run) ? choose(run, id) : pickServer(run, id))}
    >
      <LitLinks layout={layout} targets={spotlight} />
      <LitMessages layout={layout} targets={spotlight} />
      {beside?.marks(layout)}
      {speaker?.office?.transfer != null && (
        <Transfer leader={speaker} transfer={speaker.office.transfer} layout={layout} />
      )}
      <Clients layout={layout} />
    </Cluster>
  )
}

/** Whether a click on a server is an answer just now. A server that has not changed is not drawn anew to know it. */
function isAsked(run: Run): boolean {
  const tour = tourOf(run).getState()
  return asksForServer(tour) && isAtStop(run, tour) && run.state.getState().tool === 'select'
}

const NO_SERVERS: readonly number[] = []
const NOTHING: ReturnType<typeof useSpotlight> = []
