import { navigate } from '#services/routing/navigation.ts'
import { Button } from '../components/Button.tsx'
import { PageLayout } from './PageLayout.tsx'
import { UnlessOutdated } from './UnlessOutdated.tsx'
import './page-layout.css'

interface Props {
  readonly title: string
  readonly reason: string
  /** The label and URL fragment of the page to offer instead. */
  readonly home: { readonly label: string; readonly fragment: string }
}

/** Takes the place of a page that a link names but that cannot be shown. */
export function NotFoundPage({ title, reason, home }: Props) {
  return (
    <UnlessOutdated>
      <PageLayout title={title}>
        <p className="page-about">{reason}</p>
        <Button variant="primary" onClick={() => navigate(home.fragment)}>
          {home.label}
        </Button>
      </PageLayout>
    </UnlessOutdated>
  )
}
