import { tInContext } from '#core/i18n/translate.ts'
import { EventCaption } from '#ui/caption/EventCaption.tsx'
import { Button } from '#ui/components/Button.tsx'
import { useWayBack } from '#ui/components/hooks/use-way-back.ts'
import '#ui/caption/caption.css'

/**
 * The bar below the ring that describes the latest event. If another page, such as a lesson, opened the scenario in the
 * simulator, the bar also has a button that leads back there.
 */
export function CaptionBar() {
  const back = useWayBack()
  return (
    <section className="live-caption" aria-label={tInContext('heading', 'Now')}>
      <EventCaption invitesAction />
      {back !== null && (
        <Button variant="primary" singleClick onClick={back.onSelect}>
          {back.label}
        </Button>
      )}
    </section>
  )
}
