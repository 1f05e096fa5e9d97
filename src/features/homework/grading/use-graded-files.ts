import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { Assignment } from '../data/assignment.ts'
import { type GradedFile, gradeFile, type RejectedFile } from '../data/grading.ts'
import { createProgramChecker } from '../data/program.ts'
import { loadSavedLinks, type SavedLink } from '../state/remember-link.ts'
import { keepFiles, listKeptFiles } from '../state/result-files.ts'

interface GradedFiles {
  readonly files: readonly (GradedFile | RejectedFile)[]
  /** The assignment's links that are listed on the Teach page. */
  readonly links: readonly SavedLink[]
  /** How many files are waiting to be graded. */
  readonly pendingCount: number
  /** The stage that a student's program is going through, or `null` if no program is being checked. */
  readonly checkedStage: number | null
  add(files: readonly File[]): Promise<void>
  /** Stops grading, and forgets the files whose results are not in `files` yet. */
  cancel(): void
  clear(): void
}

interface Grader {
  readonly controller: AbortController
  grade(file: File): Promise<GradedFile | RejectedFile>
}

/**
 * Grades the files that are passed to `add`, each by the link that it was saved for. Reading a file is asynchronous,
 * so the page can update between files. Grading stops on unmount, and starts over on mount or another assignment.
 */
export function useGradedFiles(assignment: Assignment): GradedFiles {
  const [files, setFiles] = useState<readonly (GradedFile | RejectedFile)[]>([])
  const [pendingCount, setPendingCount] = useState(0)
  const [checkedStage, setCheckedStage] = useState<number | null>(null)
  const grader = useRef<Grader>(null)
  /** The files whose results are in `files`. */
  const finishedFiles = useRef<ReadonlySet<File>>(new Set())
  const [links, setLinks] = useState<readonly SavedLink[]>([])
  const regrade = useEffectEvent((opened: Assignment) => {
    restartGrader(opened)
    const earlier = listKeptFiles()
    clear()
    void add(earlier)
  })
  useEffect(() => {
    regrade(assignment)
    return () => grader.current?.controller.abort()
  }, [assignment])
  function restartGrader(opened: Assignment): void {
    grader.current?.controller.abort()
    setPendingCount(0)
    setCheckedStage(null)
    const controller = new AbortController()
    const { signal } = controller
    const check = createProgramChecker(opened, {
      signal,
      onTestStarted: (test) => setCheckedStage(test.stage),
    })
    const loading = loadSavedLinks(opened).then((saved) => {
      if (!signal.aborted) setLinks(saved)
      return saved.map(({ link }) => link)
    })
    grader.current = { controller, grade: async (file) => gradeFile(opened, file, check, await loading) }
  }
  async function add(added: readonly File[]): Promise<void> {
    if (grader.current === null) return
    const { controller, grade } = grader.current
    keepFiles([...listKeptFiles(), ...added])
    setPendingCount((count) => count + added.length)
    const batch: (GradedFile | RejectedFile)[] = []
    for (const [i, file] of added.entries()) {
      const graded = await grade(file)
      if (controller.signal.aborted) return
      batch.push(graded)
      setPendingCount((count) => count - 1)
      setCheckedStage(null)
      // Rendering a large table costs more than grading a file, so results are shown in batches. Checking code is slow
      // enough that a file with code ends the batch.
      const hasCode = 'check' in graded
      const isLast = i === added.length - 1
      if (hasCode || isLast) {
        const readyFiles = batch.splice(0)
        finishedFiles.current = new Set([...finishedFiles.current, ...added.slice(0, i + 1)])
        setFiles((earlier) => [...earlier, ...readyFiles])
      }
    }
  }
  function cancel(): void {
    restartGrader(assignment)
    keepFiles([...finishedFiles.current])
  }
  function clear(): void {
    finishedFiles.current = new Set()
    keepFiles([])
    setFiles([])
  }
  return { files, links, pendingCount, checkedStage, add, cancel, clear }
}
