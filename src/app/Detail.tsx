import { memo, use, useEffect, useState } from 'react'
import { Part } from '../ui/errors/Part.tsx'
import type { DETAILS } from './details.tsx'
// The first picture shows these parts before their code is there.
import '../ui/cluster/logs/Logs.css'
import '../ui/cluster/panels/panels.css'
import '../ui/cluster/events/story.css'
import '../ui/cluster/timeline/Timeline.css'

type Details = typeof DETAILS

interface Props {
  readonly place: keyof Details
}

/** Logs and panels, or the timeline. The cluster does not wait for them: they are loaded while it starts. */
export const Detail = memo(function Detail({ place }: Props) {
  const [details, setDetails] = useState<Details | null>(null)
  return (
    <Part fallback={<Room place={place} onLoaded={setDetails} />}>
      <Awaited place={place} details={details} />
    </Part>
  )
})

let loading: Promise<Details> | undefined

export function loadDetails(): Promise<Details> {
  loading ??= import('./details.tsx').then((it) => it.DETAILS)
  return loading
}

const Awaited = ({ place, details }: Props & { readonly details: Details | null }) =>
  (details ?? use(loadDetails()))[place]

/** Keeps the place free where there is no first picture. By itself, React would leave it so for 300 ms at least. */
function Room({ place, onLoaded }: Props & { readonly onLoaded: (details: Details) => void }) {
  useEffect(() => void loadDetails().then(onLoaded, () => undefined), [onLoaded])
  return <div className={place} />
}
