import { useEffect, useState } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { Lecture } from '#core/scenario/lecture.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { translateStepText, translateStoredName } from '#core/scenario/stored-text.ts'
import { formatLectureTitle } from '#services/lectures/lectures.ts'
import { type LinkedScenarioSource, parseRoute, scenarioUrlFragment } from '#services/routing/routes.ts'
import { clampStepNumber } from '#services/sharing/link-notices.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'

/** A summary of a link's content, written for people who are new to Raft. */
export interface LinkPreview {
  readonly title: string
  /** One or two introductory paragraphs. */
  readonly paragraphs: readonly string[]
  /** Each server's role and term for `ClusterThumbnail` to draw, for example "L2 f2 f1". */
  readonly thumbnail: string
  /** The linked step (1-based) and the step count, or `null` if there is no tour. */
  readonly step: { readonly at: number; readonly of: number } | null
  /** URL fragment of the first step, or `null` if unknown. */
  readonly start: string | null
}

const RAFT_INTRODUCTION = t(
  /* id: raftIntroduction */ 'Raft keeps the same log on several servers, even when some of them crash.',
)

/**
 * Loads and summarizes the content at a URL fragment. Resolves to a user-facing error message if the fragment
 * is invalid.
 */
export async function loadLinkPreview(fragment: string): Promise<LinkPreview | string> {
  const route = parseRoute(fragment)
  if (route.kind === 'board') return LOG_BOARD_PREVIEW
  if (route.kind === 'experiments') return EXPERIMENT_PREVIEW
  const content = await loadRouteContent(route)
  if (typeof content === 'string') return content
  if (content.kind === 'scenario') return previewScenario(content.scenario, content.link.source)
  const { stepNumber, stepCount, start } = content
  const summary =
    content.kind === 'lesson' ? describeLesson(content.lesson) : describeLecture(content.lecture)
  return { ...summary, step: { at: clampStepNumber(stepNumber, stepCount), of: stepCount }, start }
}

const LOG_BOARD_PREVIEW: LinkPreview = {
  title: t('Log board'),
  paragraphs: [RAFT_INTRODUCTION, t('Here are the logs of several servers. See what can happen next.')],
  thumbnail: 'L2 f2 f1 f2 f1',
  step: null,
  start: null,
}

const EXPERIMENT_PREVIEW: LinkPreview = {
  title: t('An experiment'),
  paragraphs: [
    RAFT_INTRODUCTION,
    t('This experiment simulates a cluster many times and plots the results. You can watch any run.'),
  ],
  thumbnail: 'L1 f1 f1 f1 f1',
  step: null,
  start: null,
}

const describeLesson = ({ title, chapter, description, thumbnail }: Lesson) => ({
  title,
  paragraphs:
    chapter === null
      ? [description || RAFT_INTRODUCTION]
      : [RAFT_INTRODUCTION, t('This lesson answers one question about Raft, step by step.')],
  thumbnail: thumbnail || 'L1 f1 f1',
})

const describeLecture = (lecture: Lecture) => ({
  title: formatLectureTitle(lecture),
  paragraphs: [
    lecture.about || RAFT_INTRODUCTION,
    t('Follow the lecture here, and try everything yourself.'),
  ],
  thumbnail: 'L1 f1 f1 f1 f1',
})

function previewScenario(
  { name, servers, stops, view }: Scenario,
  source: LinkedScenarioSource,
): LinkPreview {
  const [first] = stops
  const summary =
    first === undefined
      ? t(
          'This is a simulated cluster of {servers, plural, one {# server} other {# servers}}. You can watch it run and inject faults.',
          { servers },
        )
      : excerpt(translateStepText(first.text))
  return {
    title: translateStoredName(name) || t('A Raft cluster'),
    paragraphs: [RAFT_INTRODUCTION, summary],
    thumbnail: ['L1', ...Array.from({ length: servers - 1 }, () => 'f1')].join(' '),
    step:
      first === undefined
        ? null
        : { at: Math.max(1, stops.findLastIndex(({ at }) => at <= view.at) + 1), of: stops.length },
    start: source.kind === 'library' ? scenarioUrlFragment(source.id) : null,
  }
}

/** Returns the first two sentences of a step's text, without bold markup or citations. */
function excerpt(text: string): string {
  const plain = text.replace(/\*\*|( \(|（)[^)）]*(§|D )\d[^)）]*[)）]/g, '')
  const sentences = plain.split(/(?<=[.?!])\s+|(?<=[。？！])(?!”)\s*/)
  return joinSentences(...sentences.slice(0, 2))
}

const LOAD_ERROR_MESSAGE = t('This content could not be loaded. Check your connection, then reload the page.')

/**
 * Loads a summary of the content at a URL fragment. Returns `null` while loading, or a message on failure.
 */
export function useLinkPreview(to: string | null): LinkPreview | string | null {
  const [loaded, setLoaded] = useState<{ readonly to: string; readonly result: LinkPreview | string } | null>(
    null,
  )
  useEffect(() => {
    if (to === null) return
    let isCanceled = false
    void loadLinkPreview(to)
      .catch(() => LOAD_ERROR_MESSAGE)
      .then((result) => {
        if (!isCanceled) setLoaded({ to, result })
      })
    return () => {
      isCanceled = true
    }
  }, [to])
  return loaded?.to === to ? loaded.result : null
}
