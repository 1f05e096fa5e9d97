import { prerender } from 'react-dom/static'
import { Whole } from '../../app/Whole.tsx'
import { firstFrame } from '../../engine/client/run/first-frame.ts'
import { Run } from '../../engine/client/run/run.ts'

const run = new Run()
run.state.setState({ frame: firstFrame(run.state.getState().scenario) })
const { prelude } = await prerender(<Whole run={run} onReady={() => undefined} />, {
  // React would send large parts after the others, with a script that puts them in their place.
  progressiveChunkSize: Infinity,
})

/** The page as it opens, for a window of some size: picture.ts fits it to the present one, and React takes it over. */
export const openingMarkup = await new Response(prelude).text()
