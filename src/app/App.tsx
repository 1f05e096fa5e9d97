import { PlaybackBar } from '../ui/cluster/playback/Transport.tsx'
import { ViolationBanner } from '../ui/cluster/safety/Ending.tsx'
import { ClusterStage } from '../ui/cluster/stage/Stage.tsx'
import { Timeline } from '../ui/cluster/timeline/Timeline.tsx'
import { useFocus } from '../ui/components/focus.ts'
import { Area } from '../ui/errors/Area.tsx'
import { Part } from '../ui/errors/Part.tsx'
import { Slot } from '../ui/extensions/registry.ts'
import { useRunState } from '../ui/hooks/run-context.ts'
import { useTour } from '../ui/hooks/use-tour.ts'
import { useCommands } from '../ui/keyboard/use-commands.ts'
import { Aside } from '../ui/workspace/Aside.tsx'
import { Dialogs } from '../ui/workspace/Dialogs.tsx'
import { Workspace } from '../ui/workspace/Workspace.tsx'
import { NowBar } from './caption-bar/NowBar.tsx'
import { StoryBar } from './caption-bar/StoryBar.tsx'
import { useOnward } from './caption-bar/use-onward.ts'
import { Header } from './header/Header.tsx'
import { useDocumentTitle } from './screen.ts'
import '../ui/workspace/app.css'
import './forced-colors.css'

/** The main page: the user's own simulation, in normal, comparison or present mode. */
export function App() {
  const onward = useOnward()
  useFocus()
  useDocumentTitle()
  return (
    <Workspace onward={onward} onExplore={null}>
      <Desk />
    </Workspace>
  )
}

/** Normal-mode layout: the stage and side panel above the playback bar and timeline. */
function Desk() {
  const hasStory = useTour((tour) => tour.entries.length > 0)
  const hasEnded = useRunState(({ frame, strayed }) => (frame?.end ?? frame?.violation ?? strayed) !== null)
  const curve = useRunState((state) => state.showsProbabilityCurve)
  useCommands()
  return (
    <div className="app">
      <Area name="The title bar">
        <Header />
      </Area>
      <main className="app-main">
        <div className="app-stage">
          <ClusterStage />
          {hasEnded && (
            <Part>
              <ViolationBanner />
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
          <PlaybackBar />
        </Area>
        {curve && (
          <Part>
            <Slot name="aboveTimeline" presenting={false} />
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
