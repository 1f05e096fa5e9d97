import { Aside } from '../ui/cluster/panels/Aside.tsx'
import { Timeline } from '../ui/cluster/timeline/Timeline.tsx'
import { Area } from '../ui/errors/Area.tsx'

/** What stands beside and below the cluster, by the class of its place. It is loaded in one go (Detail.tsx). */
export const DETAILS = {
  'app-side': <Aside />,
  timeline: (
    <Area name="The timeline">
      <Timeline />
    </Area>
  ),
}
