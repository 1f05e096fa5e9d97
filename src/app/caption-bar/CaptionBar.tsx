import { tInContext } from '#core/i18n/translate.ts'
import { EventCaption } from '#ui/caption/EventCaption.tsx'
import { Button } from '#ui/components/Button.tsx'
import { useBackToPreviousPageAction } from './end-actions.ts'
import '#ui/caption/caption.css'

/**
 * The bar below the ring that describes the latest event. If another page, such as a lesson, opened the scenario in the
 * simulator, the bar also has a button that leads back there.
 */
export function CaptionBar() {
  const back = useBackToPreviousPageAction()
  return (
    <section className="live-caption" aria-label={tInContext('heading', 'Now')}>
      <EventCaption invitesAction />
      {back !== null && (
        <Button variant="primary" onClick={back.onSelect}>
          {back.label}
        </Button>
      )}
    </section>
  )
}
