import { downloadCurrentScenario } from '../../services/persistence/files.ts'
import { Button } from '../../ui/components/Button.tsx'
import { grouped } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'

interface Props {
  /** The link's length in characters. */
  readonly length: number
  /** Shows the QR code of the unedited scenario. `null` if there is none. */
  readonly onOriginal: (() => void) | null
  /** Shows the dense QR code anyway. `null` if the link exceeds a QR code's capacity. */
  readonly onAnyway: (() => void) | null
}

/** Offers alternatives when the QR code would be too dense to scan from a distance. */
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
        <Button
          look={onOriginal === null ? 'primary' : 'plain'}
          onClick={() => void downloadCurrentScenario(run)}
        >
          Save to a file, and send that
        </Button>
        {onAnyway !== null && <Button onClick={onAnyway}>Show the fine code anyway</Button>}
      </div>
    </>
  )
}
