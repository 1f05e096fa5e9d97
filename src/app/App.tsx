import { lazy } from 'react'
import { page, usePage } from '../store/page/page.ts'
import { Dialogs } from '../views/dialogs/Dialogs.tsx'
import { Area } from '../views/failure/Area.tsx'
import { Part } from '../views/failure/Part.tsx'
import { Header } from '../views/header/Header.tsx'
import { useKeys } from '../views/keyboard/use-keys.ts'
import { useFocus } from '../views/kit/focus.ts'
import { useTour } from '../views/lesson/use-tour.ts'
import { NowBar } from '../views/now/NowBar.tsx'
import { useRunState } from '../views/run-context.ts'
import { Stage } from '../views/stage/Stage.tsx'
import { Transport } from '../views/transport/Transport.tsx'
import { useWhatIf } from '../views/what-if/use-what-if.tsx'
import { Detail } from './Detail.tsx'
import { useDocumentTitle } from './screen.ts'
import './app.css'
import './forced-colors.css'

// Shown to an audience, where a scenario has a story, or once something is broken: they are loaded then.
const OwnHall = lazy(() => import('../views/hall/OwnHall.tsx').then((it) => ({ default: it.OwnHall })))
const StoryBar = lazy(() => import('../views/now/StoryBar.tsx').then((it) => ({ default: it.StoryBar })))
const Ending = lazy(() => import('../views/failure/Ending.tsx').then((it) => ({ default: it.Ending })))
const LikelyCurve = lazy(() =>
  import('../views/likely/LikelyCurve.tsx').then((it) => ({ default: it.LikelyCurve })),
)

/** The viewer's own cluster, on their desk or before an audience. */
export function App() {
  const presenting = usePage((state) => state.presenting)
  const whatIf = useWhatIf()
  useFocus()
  useDocumentTitle()
  if (whatIf !== null) return whatIf
  if (!presenting) return <Desk />
  return (
    <Part fallback={<Desk />} onMissing={() => page.setState({ presenting: false })}>
      <OwnHall />
    </Part>
  )
}

/** The one screen: stage and logs above, time below. */
function Desk() {
  const hasStory = useTour((tour) => tour.legs.length > 0)
  const hasEnded = useRunState(({ frame, strayed }) => (frame?.end ?? frame?.violation ?? strayed) !== null)
  const curve = useRunState((state) => state.curve)
  useKeys()
  return (
    <div className="app">
      <Area name="The title bar">
        <Header />
      </Area>
      <main className="app-main">
        <div className="app-stage">
          <Stage />
          {hasEnded && (
            <Part>
              <Ending />
            </Part>
          )}
        </div>
        <Detail place="app-side" />
      </main>
      {hasStory ? (
        <Part fallback={<NowBar />}>
          <StoryBar />
        </Part>
      ) : (
        <Area name="The caption">
          <NowBar />
        </Area>
      )}
      <footer className="app-time">
        <Area name="The playback bar">
          <Transport />
        </Area>
        {curve && (
          <Part>
            <LikelyCurve presenting={false} />
          </Part>
        )}
        <Detail place="timeline" />
      </footer>
      <Dialogs />
    </div>
  )
}
