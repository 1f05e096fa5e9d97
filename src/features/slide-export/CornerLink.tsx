import type { SlideLink } from './links.ts'
import './still-slide.css'

/** The link in the corner of a printed or exported slide, which opens the live version. Renders nothing for `null`. */
export function CornerLink({ link }: { readonly link: SlideLink | null }) {
  if (link === null) return null
  return (
    <p className="still-slide-link">
      <a href={link.url}>{link.label}</a>
    </p>
  )
}
