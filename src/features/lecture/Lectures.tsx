import type { RouteOf } from '../../services/routing/routes.ts'
import { LectureEditor } from './LectureEditor.tsx'
import { LecturesPage } from './LecturesPage.tsx'
import { TalkPage } from './TalkPage.tsx'

/** Renders the lecture list, editor or player, depending on the route. */
export function Lectures({ route }: { route: RouteOf<'lectures' | 'talk'> }) {
  if (route.kind === 'talk') return <TalkPage of={route.of} stop={route.stop} />
  return route.id === null ? <LecturesPage /> : <LectureEditor key={route.id} id={route.id} />
}
