import { saveToFile } from '../../services/persistence/files.ts'
import { Button } from '../../ui/components/Button.tsx'
import { grouped } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'

interface Props {
  /** Of the link, in characters. */
  readonly length: number
  /** Shows the code of the scenario that this one began as; `null` if there is none. */
  readonly onOriginal: (() => void) | null
  /** Shows the code all the same; `null` if no code can hold the link. */
  readonly onAnyway: (() => void) | null
}

/** Said instead of a code that could not be read from the back rows. */
export function TooLong({ length, onOriginal, onAnyway }: Props) {
  const run = useRun()
  return (
    <>
      <p>
        This scenario is too long for a code that the whole room can read. Its link has {grouped(length)}{' '}
        characters.
      </p>
      <div className="join-ways">
        {onOriginal !== null && (
          <Button look="primary" onClick={onOriginal}>
            Show the code of the original scenario
          </Button>
        )}
        <Button look={onOriginal === null ? 'primary' : 'plain'} onClick={() => void saveToFile(run)}>
          Save to a file, and send that
        </Button>
        {onAnyway !== null && <Button onClick={onAnyway}>Show the fine code anyway</Button>}
      </div>
    </>
  )
}
