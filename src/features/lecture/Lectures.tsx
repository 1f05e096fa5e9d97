import type { LecturePlace } from '../../services/routing/lecture-routes.ts'
import { SpeakerPage } from '../presentation/speaker/SpeakerPage.tsx'
import { LectureEditor } from './LectureEditor.tsx'
import { LecturesPage } from './LecturesPage.tsx'
import { TalkPage } from './TalkPage.tsx'

/** Where lectures are made, and given. */
export function Lectures({ place }: { place: LecturePlace }) {
  if (place.kind === 'talk') return <TalkPage of={place.of} stop={place.stop} />
  if (place.kind === 'speaker') return <SpeakerPage hall={place.hall} />
  return place.id === null ? <LecturesPage /> : <LectureEditor key={place.id} id={place.id} />
}
