import { Panels } from '../../../app/Panels.tsx'
import { Area } from '../../errors/Area.tsx'
import { Logs } from '../logs/Logs.tsx'

/** What stands beside the stage. */
export const Aside = () => (
  <aside className="app-side" aria-label="Logs and details">
    <Area name="The log view">
      <Logs />
    </Area>
    <Area name="The panel">
      <Panels />
    </Area>
  </aside>
)
