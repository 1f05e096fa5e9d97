import type { RouteOf } from '../../services/routing/routes.ts'
import { LectureEditor } from './LectureEditor.tsx'
import { LectureListPage } from './LecturesPage.tsx'
import { LecturePlayer } from './TalkPage.tsx'

/** Renders the lecture list, editor or player, depending on the route. */
export function LectureRoute({ route }: { route: RouteOf<'lectures' | 'talk'> }) {
  if (route.kind === 'talk') return <LecturePlayer source={route.of} step={route.stop} />
  return route.id === null ? <LectureListPage /> : <LectureEditor key={route.id} id={route.id} />
}
