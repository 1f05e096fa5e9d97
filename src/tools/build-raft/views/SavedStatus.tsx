import { t } from '#core/i18n/translate.ts'
import { isBackedUp } from '#services/storage/eviction.ts'
import { useNeedsFile } from '#ui/components/hooks/use-needs-file.ts'
import { programSources } from '../state/stored-values.ts'
import { useProgramSession, useProgramState } from './program-context.ts'
import './build-raft.css'

/** Says so if the learner's code is in no file, while the browser may delete its storage. */
export function SavedStatus() {
  const { id, initialSource } = useProgramSession().options
  const source = useProgramState((state) => state.source)
  // A student's code goes into the result file, which the assignment's page asks for.
  const isOwn = isBackedUp(programSources, id) && source !== initialSource
  return (
    useNeedsFile(isOwn ? [source] : []) && (
      <small className="build-raft-saved">{t('Saved only in this browser')}</small>
    )
  )
}
