import { Link } from 'lucide-react'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { Button } from '../../ui/components/Button.tsx'
import { copyLecture } from './state/share-lecture.ts'

export const ShareLecture = ({ lecture }: { lecture: Lecture }) => (
  <Button onClick={() => void copyLecture(lecture)}>
    <Link aria-hidden="true" /> Copy link
  </Button>
)
