import { useEffect, useState } from 'react'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { crc32 } from '#core/scenario/encoding/url-fragment.ts'
import { describeOlderEngine } from '#core/scenario/scenario.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { BUILD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { useNotice } from '#ui/hooks/use-notice.ts'
import { NotFoundPage } from '#ui/workspace/NotFoundPage.tsx'
import { BuildRaftHeader } from './BuildRaftHeader.tsx'
import { decodeBuildLink } from './build-link.ts'
import { STAGE } from './model/checks/stage.ts'
import { BUGGY_PROGRAMS, SOLUTION_PROGRAM, STARTER_PROGRAM } from './model/stages/programs.ts'
import { BUILD_RAFT_STAGES } from './model/stages/stages.ts'
import { type BuildRaftOptions, getStage } from './state/program-session.ts'
import { loadProgram, saveProgramStage } from './state/saved-programs.ts'
import { BuildRaftPage } from './views/BuildRaftPage.tsx'
import type { TaskBrief } from './views/StageTask.tsx'

interface Content {
  readonly options: BuildRaftOptions
  readonly brief?: TaskBrief
  readonly notice?: string
}

/** Opens Build Raft with the user's own program, an example or a link. `source` is the route's. */
export function BuildRaftRoute({ source }: { readonly source: string | null }) {
  const [content, setContent] = useState<Content | string | null>(null)
  useEffect(() => void resolveContent(source).then(setContent), [source])
  useNotice((typeof content !== 'string' && content?.notice) || '')
  if (content === null) return <div aria-busy="true" />
  if (typeof content === 'string')
    return (
      <NotFoundPage
        title={t('This link cannot be opened')}
        reason={content}
        home={{ label: t('Build Raft'), fragment: BUILD_URL_FRAGMENT }}
      />
    )
  return <BuildRaftPage options={content.options} brief={content.brief} header={<BuildRaftHeader />} />
}

const OWN_PROGRAM = { id: 'own', initialSource: STARTER_PROGRAM }
/** An example is checked against every stage, but starts with a calm run. */
const EXAMPLE = { stage: BUILD_RAFT_STAGES.length, scenario: getStage(STAGE.replicate).scenario }

async function resolveContent(source: string | null): Promise<Content | string> {
  if (source === null) return { options: OWN_PROGRAM }
  if (BUILD_RAFT_STAGES[Number(source) - 1] !== undefined) {
    // A reload must not return to this stage after the user has moved on.
    saveProgramStage(OWN_PROGRAM.id, 'stage', Number(source))
    replaceUrlFragment(BUILD_URL_FRAGMENT)
    return { options: OWN_PROGRAM }
  }
  if (source === 'solution')
    return openCopy(
      { ...EXAMPLE, id: source, initialSource: SOLUTION_PROGRAM },
      {
        title: t('Break the solution'),
        task: t(
          'Start from a working Raft. Change or delete one line, predict what will go wrong, and press Run.',
        ),
      },
    )
  const number = Number(/^bug-(\d+)$/.exec(source)?.[1])
  const buggy = BUGGY_PROGRAMS[number - 1]
  if (buggy !== undefined)
    return openCopy(
      { ...EXAMPLE, id: source, initialSource: buggy },
      {
        title: t('Find bug {number}', { number }),
        task: t('This Raft came with one bug. Press Run, study the failure, and fix the code.'),
      },
    )
  const link = await decodeBuildLink(source)
  if (typeof link === 'string') return link
  const { stage, scenario } = link
  if (link.source === null)
    return {
      options: { ...OWN_PROGRAM, stage, scenario },
      notice: joinSentences(
        t('This link has a scenario but no code, so the servers run yours.'),
        describeOlderEngine(scenario),
      ),
    }
  const id = `link-${crc32(new TextEncoder().encode(link.source))}`
  return openCopy(
    { id, initialSource: link.source, stage, scenario },
    {
      title: t('Shared code'),
      task: t('This code came with the link. Your changes to it are saved separately from your own code.'),
    },
  )
}

function openCopy(options: BuildRaftOptions & Pick<typeof EXAMPLE, 'scenario'>, brief: TaskBrief): Content {
  const isEdited = (loadProgram(options.id) ?? options.initialSource) !== options.initialSource
  const notice = isEdited
    ? t('This code has your earlier changes. The menu beside Run can reset it.')
    : describeOlderEngine(options.scenario)
  return { options, brief, notice }
}
