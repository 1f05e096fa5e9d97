import type { RouteOf } from '../../services/routing/routes.ts'
import { LectureEditor } from './LectureEditor.tsx'
import { LecturesPage } from './LecturesPage.tsx'
import { TalkPage } from './TalkPage.tsx'

/** Where lectures are made, and given. */
export function Lectures({ route }: { route: RouteOf<'lectures' | 'talk'> }) {
  if (route.kind === 'talk') return <TalkPage of={route.of} stop={route.stop} />
  return route.id === null ? <LecturesPage /> : <LectureEditor key={route.id} id={route.id} />
}
