import { ChevronLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { navigate } from '#services/routing/navigation.ts'
import { Button } from '../../components/Button.tsx'
import { KeyHint } from '../../workspace/KeyHint.tsx'
import { SiteHeader } from '../../workspace/SiteHeader.tsx'
import './lesson.css'

/** The label and URL fragment of the header's back button. */
export interface HomeLink {
  readonly label: string
  readonly fragment: string
}

interface Props {
  readonly home: HomeLink
  readonly title: string
  /** How far the user is, such as "3 / 20". */
  readonly status: ReactNode
  /** The buttons at the end of the header. */
  readonly tools?: ReactNode
  readonly children: ReactNode
}

/** The page of a lesson or an exercise: it fills the window, under a header with a back button and the title. */
export const PlayerFrame = ({ home, title, status, tools, children }: Props) => (
  <div className="lesson">
    <SiteHeader
      toolbar={
        <>
          <Button variant="quiet" label={home.label} onClick={() => navigate(home.fragment)}>
            <ChevronLeft aria-hidden="true" />
          </Button>
          <h1>{title}</h1>
          <KeyHint />
          <span className="lesson-count">{status}</span>
          {tools}
        </>
      }
    />
    {children}
  </div>
)
