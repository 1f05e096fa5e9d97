import { Link } from 'lucide-react'
import type { Lecture } from '../../core/scenario/lecture.ts'
import { Button } from '../../ui/components/Button.tsx'
import { copyLectureLink } from './state/share-lecture.ts'

export const CopyLinkButton = ({ lecture }: { lecture: Lecture }) => (
  <Button onClick={() => void copyLectureLink(lecture)}>
    <Link aria-hidden="true" /> Copy link
  </Button>
)
