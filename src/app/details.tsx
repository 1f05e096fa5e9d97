import { Area } from '../views/failure/Area.tsx'
import { Aside } from '../views/panels/Aside.tsx'
import { Timeline } from '../views/timeline/Timeline.tsx'

/** What stands beside and below the cluster, by the class of its place. It is loaded in one go (Detail.tsx). */
export const DETAILS = {
  'app-side': <Aside />,
  timeline: (
    <Area name="The timeline">
      <Timeline />
    </Area>
  ),
}
