import { ChevronLeft, Printer } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { navigate } from '../../services/routing/navigation.ts'
import { Button } from '../../ui/components/Button.tsx'
import { ReloadButton } from '../../ui/errors/ReloadButton.tsx'
import { useRun } from '../../ui/hooks/run-context.ts'
import { findTold } from './find-told.ts'
import { type Handout, Sheets } from './Sheets.tsx'
import { type Pictured, takePictures } from './take-pictures.ts'
import './handout.css'

/** Shows a printable handout for the lesson, lecture or scenario at a URL fragment. */
export function HandoutPage({ of }: { of: string }) {
  const handout = useHandout(of)
  const isReady = handout !== null && typeof handout !== 'string'
  return (
    <div className="handout">
      <header className="handout-head">
        <Button look="quiet" onClick={() => navigate(of)}>
          <ChevronLeft aria-hidden="true" /> Back
        </Button>
        <h1>Hand-out</h1>
        <Button look="primary" disabled={!isReady} onClick={() => print()}>
          <Printer aria-hidden="true" /> Print
        </Button>
      </header>
      <main aria-busy={handout === null}>
        {isReady ? (
          <Sheets {...handout} />
        ) : (
          <p className="handout-wait">
            {handout ?? 'Simulating …'} {handout !== null && <ReloadButton />}
          </p>
        )}
      </main>
    </div>
  )
}

/**
 * Returns the handout, an error message, or `null` while loading. It appears all at once, so that it cannot
 * be printed incomplete.
 */
function useHandout(of: string): Handout | string | null {
  const own = useRun()
  const [handout, setHandout] = useState<Handout | string | null>(null)
  useEffect(() => {
    let gone = false
    void make(of, own)
      .catch(() => 'The hand-out could not be made. Reload the page to try again.')
      .then((made) => {
        if (!gone) setHandout(made)
      })
    return () => {
      gone = true
    }
  }, [of, own])
  return handout
}

async function make(of: string, own: Run): Promise<Handout | string> {
  const told = await findTold(of, own)
  if (typeof told === 'string') return told
  const parts: Handout['parts'][number][] = []
  for (const { title, scenes } of told.acts) {
    const pictures: Pictured[] = []
    for (const scene of scenes) pictures.push(...(await takePictures(scene)))
    parts.push({ title, pictures })
  }
  return { parts, address: told.address }
}
