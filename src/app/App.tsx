import { LikelyCurve } from '../features/likelihood/LikelyCurve.tsx'
import { OwnHall } from '../features/presentation/OwnHall.tsx'
import { useWhatIf } from '../features/what-if/use-what-if.tsx'
import { isPresenting, stopPresenting, usePage } from '../services/ui-state/page.ts'
import { Aside } from '../ui/cluster/panels/Aside.tsx'
import { Transport } from '../ui/cluster/playback/Transport.tsx'
import { Stage } from '../ui/cluster/stage/Stage.tsx'
import { Timeline } from '../ui/cluster/timeline/Timeline.tsx'
import { useFocus } from '../ui/components/focus.ts'
import { Area } from '../ui/errors/Area.tsx'
import { Part } from '../ui/errors/Part.tsx'
import { useRunState } from '../ui/hooks/run-context.ts'
import { useTour } from '../ui/hooks/use-tour.ts'
import { useKeys } from '../ui/keyboard/use-keys.ts'
import { NowBar } from './caption-bar/NowBar.tsx'
import { StoryBar } from './caption-bar/StoryBar.tsx'
import { Dialogs } from './Dialogs.tsx'
import { Ending } from './Ending.tsx'
import { Header } from './header/Header.tsx'
import { useDocumentTitle } from './screen.ts'
import './app.css'
import './forced-colors.css'

/** The viewer's own cluster, on their desk or before an audience. */
export function App() {
  const presenting = usePage(isPresenting)
  const whatIf = useWhatIf()
  useFocus()
  useDocumentTitle()
  if (whatIf !== null) return whatIf
  if (!presenting) return <Desk />
  return (
    <Part onMissing={stopPresenting}>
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
        <Aside />
      </main>
      {hasStory ? (
        <Part>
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
        <Area name="The timeline">
          <Timeline />
        </Area>
      </footer>
      <Dialogs />
    </div>
  )
}
