// What each address of Build Raft opens:
//
//   #/build            the learner's own program
//   #/build/5          the same program, at stage 5
//   #/build/solution   a working program to experiment with
//   #/build/bug-2      a program with one bug to find
//   #/build/b1.…       a shared link, with or without code

import { useEffect, useState } from 'react'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { crc32 } from '#core/scenario/encoding/url-fragment.ts'
import { describeOlderEngine } from '#core/scenario/scenario.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { BUILD_URL_FRAGMENT } from '#services/routing/routes.ts'
import { useNotice } from '#ui/components/hooks/use-notice.ts'
import { LoadingPage } from '#ui/workspace/LoadingPage.tsx'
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
  /** A title and a task to show in place of the stage's. */
  readonly brief?: TaskBrief
  /** A toast to show when the page opens. */
  readonly notice?: string
}

/** Why a link cannot be opened, as a sentence for the user. */
type LinkError = string

/**
 * Opens Build Raft with the user's own program, an example or a link.
 * @param source The part of the address after `#/build/`, or `null` if there is none.
 */
export function BuildRaftRoute({ source }: { readonly source: string | null }) {
  const [content, setContent] = useState<Content | LinkError | null>(null)
  useEffect(() => void resolveContent(source).then(setContent), [source])
  const notice = typeof content === 'string' ? undefined : content?.notice
  useNotice(notice ?? '')
  if (content === null) return <LoadingPage />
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
/** An example is checked against every stage. It opens with the replication stage's scenario, which has no faults. */
const EXAMPLE = { stage: BUILD_RAFT_STAGES.length, scenario: getStage(STAGE.replicate).scenario }

async function resolveContent(path: string | null): Promise<Content | LinkError> {
  if (path === null) return { options: OWN_PROGRAM }
  const isStageNumber = BUILD_RAFT_STAGES[Number(path) - 1] !== undefined
  if (isStageNumber) return openOwnProgramAt(Number(path))
  return openExample(path) ?? openSharedLink(path)
}

function openOwnProgramAt(stage: number): Content {
  // Save the stage and remove it from the address, so that a reload does not return to it after the user has moved on.
  saveProgramStage(OWN_PROGRAM.id, 'stage', stage)
  replaceUrlFragment(BUILD_URL_FRAGMENT)
  return { options: OWN_PROGRAM }
}

/** Opens the solution or a program with a bug. Returns `null` if `path` names neither. */
function openExample(path: string): Content | null {
  if (path === 'solution')
    return openCopy(
      { ...EXAMPLE, id: path, initialSource: SOLUTION_PROGRAM },
      {
        title: t('Break the solution'),
        task: t(
          'Start from a working Raft. Change or delete one line, predict what will go wrong, and press Run.',
        ),
      },
    )
  const number = Number(/^bug-(\d+)$/.exec(path)?.[1])
  const buggyProgram = BUGGY_PROGRAMS[number - 1]
  if (buggyProgram === undefined) return null
  return openCopy(
    { ...EXAMPLE, id: path, initialSource: buggyProgram },
    {
      title: t('Find bug {number}', { number }),
      task: t('This Raft came with one bug. Press Run, study the failure, and fix the code.'),
    },
  )
}

async function openSharedLink(encoded: string): Promise<Content | LinkError> {
  const link = await decodeBuildLink(encoded)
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
  // The ID depends on the code, so that opening the same link again finds the user's changes to it.
  const id = `link-${crc32(new TextEncoder().encode(link.source))}`
  return openCopy(
    { id, initialSource: link.source, stage, scenario },
    {
      title: t('Shared code'),
      task: t('This code came with the link. Your changes to it are saved separately from your own code.'),
    },
  )
}

/** Opens code that is not the user's own. Changes to it are saved under `options.id`, apart from the user's program. */
function openCopy(options: BuildRaftOptions & Pick<typeof EXAMPLE, 'scenario'>, brief: TaskBrief): Content {
  const isEdited = (loadProgram(options.id) ?? options.initialSource) !== options.initialSource
  const notice = isEdited
    ? t('This code has your earlier changes. The menu beside Run can reset it.')
    : describeOlderEngine(options.scenario)
  return { options, brief, notice }
}
