import { ArrowLeft } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { navigate } from '#services/routing/navigation.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import {
  type BuildRaftOptions,
  BuildRaftPage,
  STARTER_PROGRAM,
  useProgramSession,
  useProgramState,
} from '#tools/build-raft/views/index.ts'
import { Button } from '#ui/components/Button.tsx'
import { SiteHeader } from '#ui/workspace/SiteHeader.tsx'
import type { SubmittedProgram } from '../data/program.ts'
import '#ui/workspace/header.css'

interface Props extends Omit<BuildRaftOptions, 'initialSource'> {
  /** The URL fragment of the assignment's overview, to which the Back button leads. */
  readonly overview: string
  /** The student's best version, or `undefined` if there is no code yet. */
  readonly program: SubmittedProgram | undefined
}

/**
 * Build Raft as homework, without its examples and solution. Import this component lazily, since it includes the code
 * editor.
 */
export function AssignedProgram({ overview, program, ...options }: Props) {
  const header = (
    <SiteHeader>
      {program !== undefined && program.passedStage > 0 && <RestoreButton source={program.source} />}
      <Button onClick={() => navigate(overview)} aria-label={t('Back to the assignment')}>
        <ArrowLeft className="narrow-only" aria-hidden="true" />
        <span className="wide-only">{t('Back to the assignment')}</span>
      </Button>
    </SiteHeader>
  )
  return <BuildRaftPage options={{ ...options, initialSource: STARTER_PROGRAM }} header={header} />
}

/** Puts the best version's `source` back in the editor. Hidden while the editor already holds that text. */
function RestoreButton({ source }: { source: string }) {
  const session = useProgramSession()
  const isInEditor = useProgramState((state) => state.source === source)
  if (isInEditor) return null
  const restore = () => {
    session.replace(source)
    showToast(t('The code was replaced. The menu beside Run can restore it.'))
  }
  return (
    <span className="wide-only">
      <Button variant="quiet" onClick={restore}>
        {t('Restore best version')}
      </Button>
    </span>
  )
}
