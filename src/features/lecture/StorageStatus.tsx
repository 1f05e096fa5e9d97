import { useStore } from 'zustand'
import { lectureStore } from '../../services/lectures/lectures.ts'
import { downloadUnreadableRecords } from '../../services/persistence/files.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatCount } from '../../ui/components/format.ts'

/** Explains why saved lectures may be missing, and offers unreadable ones as a file. */
export function LectureStorageStatus() {
  const { isPartial, unreadable } = useStore(lectureStore)
  if (isPartial)
    return (
      <p className="learn-about">
        This browser’s storage is not responding. Saved lectures will appear when it does.
      </p>
    )
  if (unreadable.length === 0) return null
  return (
    <div className="lectures-actions lectures-unreadable">
      <p>This browser has {formatCount(unreadable.length, 'saved lecture')} that the page cannot read.</p>
      <Button onClick={() => downloadUnreadableRecords(unreadable)}>Save to file</Button>
    </div>
  )
}
