import { t } from '#core/i18n/translate.ts'
import { fitsShareUrlLimit } from '#core/scenario/link.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { BUILD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { copyLink } from '#services/sharing/copy-link.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { encodeBuildLink } from './build-link.ts'
import type { ProgramSession } from './state/program-session.ts'

/**
 * Copies a link to the open stage and scenario, or shows an error if it would be too long. The link opens at the
 * displayed moment only if it holds the code that led there. Call it synchronously from a user gesture.
 */
export async function copyProgramLink(
  { run, state }: ProgramSession,
  { includesCode }: { readonly includesCode: boolean },
): Promise<void> {
  const { scenario, frame } = run.state.getState()
  const { stage, runningSource, source: editorSource } = state.getState()
  const source = includesCode ? editorSource : null
  const { at, skip } =
    frame !== null && source === runningSource ? run.player.currentPosition(frame) : FRESH_SCENARIO.view
  const url = encodeBuildLink({
    stage,
    source,
    scenario: { ...scenario, view: { ...scenario.view, at, skip } },
  }).then((encoded) =>
    encoded === null
      ? Promise.reject(new RangeError('too long'))
      : buildPublicUrl(`${BUILD_URL_FRAGMENT}/${encoded}`),
  )
  try {
    await copyLink(url, (copied) =>
      fitsShareUrlLimit(copied) ? '' : t('It is long, so some chat apps may cut it off.'),
    )
  } catch {
    showToast(t('This is too long for a link. Save the code to a file instead.'), 'bad')
  }
}
