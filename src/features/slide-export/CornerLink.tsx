import type { SlideLink } from './links.ts'

/** The link in the corner of a still slide. Renders nothing without one. */
export function CornerLink({ link }: { readonly link: SlideLink | null }) {
  if (link === null) return null
  return (
    <p className="still-slide-link">
      <a href={link.url}>{link.label}</a>
    </p>
  )
}
