import { downloadCurrentScenario } from '../../services/persistence/files.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatInteger } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'

interface DenseCodeWarningProps {
  /** The link's length in characters. */
  readonly length: number
  /** Shows the QR code of the unedited scenario. `null` if there is none. */
  readonly onShowOriginal: (() => void) | null
  /** Shows the dense QR code anyway. `null` if the link exceeds a QR code's capacity. */
  readonly onShowAnyway: (() => void) | null
}

/** Offers alternatives when the QR code would be too dense to scan from a distance. */
export function DenseCodeWarning({ length, onShowOriginal, onShowAnyway }: DenseCodeWarningProps) {
  const run = useRun()
  return (
    <>
      <p>
        This scenario is too long for a code that the whole room can read. Its link has{' '}
        {formatInteger(length)} characters.
      </p>
      <div className="join-actions">
        {onShowOriginal !== null && (
          <Button variant="primary" onClick={onShowOriginal}>
            Show the code of the original scenario
          </Button>
        )}
        <Button
          variant={onShowOriginal === null ? 'primary' : 'plain'}
          onClick={() => void downloadCurrentScenario(run)}
        >
          Save to a file, and send that
        </Button>
        {onShowAnyway !== null && <Button onClick={onShowAnyway}>Show the fine code anyway</Button>}
      </div>
    </>
  )
}
