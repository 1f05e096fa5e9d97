import { matchSorter, rankings } from 'match-sorter'
import { getRuleSectionTitle, RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { RAFT_FAQ } from '#content/lessons/faq.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { getStepAddress } from '#content/lessons/lesson-address.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { GLOSSARY } from '#content/narration/glossary.ts'
import { EXAMPLES } from '#content/reasons/examples.ts'
import { REASON_IDS } from '#content/reasons/reason-ids.ts'
import { getReason } from '#content/reasons/reasons.ts'
import type { Excerpt } from '#content/search/excerpt.ts'
import { findStepsThatTeachTerms } from '#content/search/term-steps.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { activeCatalog, msg, t } from '#core/i18n/translate.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import { addIntervention, canEditRun } from '#services/actions/edit.ts'
import { SETTINGS_PAGES } from '#services/actions/settings.ts'
import { listClientPlaces, listSiteActions } from '#services/actions/sites.ts'
import { backUp } from '#services/backup/offer-backup.ts'
import type { UiCommandId } from '#services/commands/command.ts'
import { CLUSTER_SIZES, startClusterOfSize } from '#services/persistence/cluster-size.ts'
import { navigate } from '#services/routing/navigation.ts'
import {
  BUILD_URL_FRAGMENT,
  EXERCISES_URL_FRAGMENT,
  GRADING_URL_FRAGMENT,
  HOMEWORK_URL_FRAGMENT,
  lessonUrlFragment,
  OUTAGES_URL_FRAGMENT,
  SIMULATOR_URL_FRAGMENT,
  SITE_SECTIONS,
  scenarioUrlFragment,
} from '#services/routing/routes.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { executeUiCommand, listUiCommandStates } from '#ui/components/extensions/command-table.ts'
import { listServerActions } from '#ui/controls/actions/server-actions.ts'
import { openAndScrollToSidePanel, openAndScrollToStateTab } from '#ui/controls/show-panel.ts'
import { tryLeaveComparison } from '#ui/workspace/leave-comparison.ts'
import { SIDE_PANELS, STATE_TABS } from '#ui/workspace/workbench/panel-names.ts'

/** The kinds of palette items. They stay in English as identifiers, and are shown with `t`. */
const CATEGORIES = [
  msg('In this presentation'),
  msg('Action'),
  msg('Server'),
  msg('Site'),
  msg('Client'),
  msg('Panel'),
  msg('Page'),
  msg('Setting'),
  msg('Rule'),
  msg('Broken rule'),
  msg('Scenario'),
  msg('Lesson'),
  msg('Outage'),
  msg('Glossary'),
  msg('Why?'),
] as const

/** One result in the command palette. */
export interface PaletteItem {
  /** Hides the item until something is typed. It is set on what is rarely needed, and on the many questions. */
  readonly needsQuery?: boolean
  readonly category: (typeof CATEGORIES)[number]
  readonly label: string
  /** A second line of text, which is searched with a lower priority than the label. */
  readonly detail?: string
  /** Shown in place of `detail` for a match in a lesson's text. */
  readonly excerpt?: Excerpt
  /** Other names for the item, which are searched but not shown. */
  readonly keywords?: readonly string[]
  /** Longer text about the item, which is searched like `detail` but not shown. */
  readonly description?: string
  readonly shortcut?: string | undefined
  /** The lesson or library scenario that the item opens, and the step (1-based). */
  readonly opens?: { readonly kind: 'lesson' | 'scenario'; readonly id: string; readonly step: number }
  /** Performs the item's action. A glossary entry or a reason has none if there is no step that it could open. */
  readonly run?: () => void
}

const HOMEWORK_PAGES = [
  { label: t('Assign homework'), fragment: HOMEWORK_URL_FRAGMENT, keywords: [t('assignment'), t('teach')] },
  { label: t('Grade homework'), fragment: GRADING_URL_FRAGMENT, keywords: [t('result files'), t('scores')] },
]

const BACKUP_ITEM: PaletteItem = {
  category: 'Action',
  label: t('Back up your work'),
  keywords: [t('Backup')],
  needsQuery: true,
  run: backUp,
}

const OUTAGES_PAGE = {
  label: t('Outages'),
  fragment: OUTAGES_URL_FRAGMENT,
  keywords: [t('incidents'), t('postmortems')],
}

const EXERCISES_PAGE = {
  label: t('Exercises'),
  fragment: EXERCISES_URL_FRAGMENT,
  keywords: [t('practice'), t('challenges'), t('puzzles'), t('quiz'), t('questions'), t('exam')],
}

const BUILD_PAGE = {
  label: t('Build Raft'),
  fragment: BUILD_URL_FRAGMENT,
  keywords: [t('write code'), 'JavaScript'],
}

/**
 * Lists everything that the palette offers in the current view, in the order shown for an empty search.
 * @param simulation The simulation that the actions apply to.
 */
export function listPaletteItems(simulation: Run, lessons: readonly Lesson[]): PaletteItem[] {
  const actions = listUiCommandStates(simulation).filter(
    ({ id, isEnabled }) => isEnabled && id !== 'dialog.palette',
  )
  const offers = (command: UiCommandId) => actions.some(({ id }) => id === command)
  // Only the workbench has the command "Reset the layout".
  const hasWorkbench = offers('pane.reset')
  const canActOnServers = offers('tool.crash')
  const { canEditServers } = simulation.capabilities
  const items = [
    ...actions.map(
      ({ id, label, keywords, shortcut }): PaletteItem => ({
        category: 'Action',
        label,
        keywords,
        shortcut,
        run: () => executeUiCommand(simulation, id),
      }),
    ),
    ...(hasWorkbench && canEditRun(simulation) ? listWorkbenchItems(simulation) : []),
    BACKUP_ITEM,
    ...listPageItems(),
    ...(canEditServers ? listSettingItems({ viewHasSettings: offers('dialog.settings') }) : []),
    ...listScenarioItems(),
    ...listLessonItems(lessons),
    ...listGlossaryItems(lessons),
    ...listReasonItems(lessons),
    ...(canActOnServers ? listServerItems(simulation) : []),
    ...(canActOnServers && canEditServers ? listPlaceItems(simulation) : []),
  ]
  return withEnglishKeywords(items)
}

function listPageItems(): PaletteItem[] {
  const pages = [...SITE_SECTIONS, EXERCISES_PAGE, OUTAGES_PAGE, BUILD_PAGE, ...HOMEWORK_PAGES]
  return pages.map(({ label, fragment, keywords }) => ({
    category: 'Page',
    label,
    keywords,
    run: () => goTo(fragment),
  }))
}

function listScenarioItems(): PaletteItem[] {
  return SCENARIO_LIBRARY.map(({ id, title, description, scenario }) => ({
    category: 'Scenario',
    label: title,
    detail: description,
    keywords: [scenario.name, id.replaceAll('-', ' ')],
    opens: { kind: 'scenario', id, step: 1 },
    run: () => goTo(scenarioUrlFragment(id)),
  }))
}

/** Lets the English originals of translated labels and keywords find an item too. */
function withEnglishKeywords(items: readonly PaletteItem[]): PaletteItem[] {
  // Several messages can share a translation, as a singular and its plural do in Chinese.
  const originals = new Map<string, string[]>()
  for (const [key, text] of Object.entries(activeCatalog().messages))
    originals.set(text, [...(originals.get(text) ?? []), key])
  return items.map((item) => {
    const { label, keywords = [] } = item
    const englishKeywords = [label, ...keywords].flatMap((text) => originals.get(text) ?? [])
    return { ...item, keywords: [...keywords, ...englishKeywords] }
  })
}

const formatTargetedAction = (target: string, action: string): string =>
  t('{target}: {action}', { target, action })

/** Lists the enabled actions of every server, such as "S2: Crash". */
function listServerItems(simulation: Run): PaletteItem[] {
  const { frame } = simulation.state.getState()
  if (frame === null) return []
  return frame.servers.flatMap((server) =>
    listServerActions(simulation, frame, server).flatMap(
      ({ kind, label, disabledReason, onSelect }): PaletteItem[] => {
        if (disabledReason !== null || kind === 'links') return []
        const action = formatTargetedAction(formatNodeName(server.id), label)
        if (typeof onSelect === 'function') return [{ category: 'Server', label: action, run: onSelect }]
        // The action has a submenu. List each of its choices under the action's label, such as the servers to transfer
        // leadership to. Leave out the value that a setting already has.
        return onSelect
          .filter(({ checked }) => checked !== true)
          .map((choice) => ({
            category: 'Server',
            label: `${action} ${choice.label}`,
            run: choice.onSelect,
          }))
      },
    ),
  )
}

/**
 * Lists the actions of every site, such as "West: Crash", and those that move a client to another place in the network,
 * such as "in West" or "next to S4".
 */
function listPlaceItems(simulation: Run): PaletteItem[] {
  const { frame } = simulation.state.getState()
  if (frame === null || frame.end !== null) return []
  const toItem = (category: 'Site' | 'Client', label: string, intervention: Intervention): PaletteItem => ({
    category,
    label,
    run: () => addIntervention(simulation, intervention),
  })
  return [
    ...frame.topology.sites.flatMap((site) =>
      listSiteActions(frame, site).map(({ label, intervention }) =>
        toItem('Site', formatTargetedAction(translateStoredName(site.name), label), intervention),
      ),
    ),
    ...frame.clients.flatMap(({ id }) =>
      listClientPlaces(frame, id).map(({ label, intervention }) =>
        toItem(
          'Client',
          t('Place {client} {place}', { client: formatNodeName(id), place: label }),
          intervention,
        ),
      ),
    ),
  ]
}

/** Lists the tabs of the simulator's workbench, and the sizes that its cluster can have. */
function listWorkbenchItems(simulation: Run): PaletteItem[] {
  return [
    ...SIDE_PANELS.map(
      ({ id, label, keywords = [] }): PaletteItem => ({
        category: 'Panel',
        label,
        keywords,
        run: () => openAndScrollToSidePanel(id),
      }),
    ),
    ...STATE_TABS.map(
      ({ id, label, keywords = [] }): PaletteItem => ({
        category: 'Panel',
        label,
        keywords,
        run: () => openAndScrollToStateTab(id),
      }),
    ),
    ...CLUSTER_SIZES.map(
      (size): PaletteItem => ({
        category: 'Action',
        label: t('Start a new cluster with {size, plural, one {# server} other {# servers}}', { size }),
        keywords: [t('cluster size')],
        run: () => startClusterOfSize(simulation, size),
      }),
    ),
  ]
}

/** Navigates, unless that would discard the edits in a side-by-side comparison of two runs. */
function goTo(fragment: string): void {
  if (tryLeaveComparison()) navigate(fragment)
}

/**
 * Lists the settings, and the deliberate bugs. In a view that has no settings, choosing one switches to the simulator
 * first.
 */
function listSettingItems({ viewHasSettings }: { viewHasSettings: boolean }): PaletteItem[] {
  const open = (dialog: 'settings' | 'rules', key: SettingKey) => () => {
    if (!viewHasSettings) goTo(SIMULATOR_URL_FRAGMENT)
    openDialog(dialog, key)
  }
  const settings = SETTINGS_PAGES.flatMap(({ sections }) => sections).flatMap(({ name, rows }) =>
    rows.map(
      ({ key, label, about }): PaletteItem => ({
        category: 'Setting',
        label,
        detail: about,
        keywords: [key, t(name)],
        run: open('settings', key),
      }),
    ),
  )
  const rules = BUGS.map(
    ({ name, key, label, requirement, about, rules }): PaletteItem => ({
      category: 'Rule',
      label: requirement,
      detail: t('Break it: {label}', { label }),
      keywords: [name, ...rules.map(getRuleSectionTitle)],
      description: [about, ...rules.map((rule) => RULE_TEXT[rule].text)].join(' '),
      run: open('rules', key),
    }),
  )
  return [...settings, ...rules]
}

/** Returns the fields that make an item open a lesson at its start, or at a 1-based step. */
export function linkToLesson(
  lesson: Lesson,
  stepNumber: number | null = null,
): Pick<PaletteItem, 'opens' | 'run'> {
  const stepIndex = stepNumber === null ? null : stepNumber - 1
  return {
    opens: { kind: 'lesson', id: lesson.id, step: stepNumber ?? 1 },
    run: () =>
      goTo(lessonUrlFragment(lesson.id, stepIndex === null ? undefined : getStepAddress(lesson, stepIndex))),
  }
}

/** Lists the lessons and the frequently asked questions by title. `palette-search.ts` searches the lessons' text. */
function listLessonItems(lessons: readonly Lesson[]): PaletteItem[] {
  return lessons.flatMap((lesson): PaletteItem[] => {
    const { id, title, description, chapter } = lesson
    return [
      {
        category: 'Lesson',
        label: title,
        ...linkToLesson(lesson),
        ...(chapter === 'Outages' && { category: 'Outage', detail: description }),
      },
      ...RAFT_FAQ.filter((entry) => entry.lesson === id && entry.text !== title).map(
        ({ text, step }): PaletteItem => ({
          category: 'Lesson',
          label: text,
          needsQuery: true,
          detail: t('Step {step} of “{title}”', { step, title }),
          ...linkToLesson(lesson, step),
        }),
      ),
    ]
  })
}

/** Lists the glossary's terms. Each opens the step of a lesson that teaches it, if there is one. */
function listGlossaryItems(lessons: readonly Lesson[]): PaletteItem[] {
  const steps = findStepsThatTeachTerms(lessons)
  return GLOSSARY.map((entry) => {
    const { word, forms, definition } = entry
    const taught = steps.get(entry)
    const lesson = lessons.find(({ id }) => id === taught?.id)
    return {
      category: 'Glossary',
      label: word,
      detail: definition,
      keywords: forms,
      ...(lesson && linkToLesson(lesson, taught?.step)),
    }
  })
}

/** Lists the answers to "Why?". Each opens the step of a lesson that teaches it, if there is one. */
function listReasonItems(lessons: readonly Lesson[]): PaletteItem[] {
  return REASON_IDS.map((id) => {
    const { title, text } = getReason(id)
    const [lessonId, stepId] = EXAMPLES[id]?.lesson ?? []
    const lesson = lessons.find((candidate) => candidate.id === lessonId)
    return {
      category: 'Why?',
      label: title,
      detail: text,
      needsQuery: true,
      ...(lesson && linkToLesson(lesson, lesson.steps.findIndex((step) => step.id === stepId) + 1)),
    }
  })
}

const dropHyphens = (text = ''): string => text.replaceAll('-', '')

/** The fields to search. `maxRanking` caps how well a field can match, so that a good match in the label wins. */
const SEARCH_OPTIONS = {
  keys: [
    ({ label }: PaletteItem) => dropHyphens(label),
    { key: ({ keywords = [] }: PaletteItem) => keywords.map(dropHyphens), maxRanking: rankings.STARTS_WITH },
    {
      key: ({ detail, description }: PaletteItem) => [detail, description].map(dropHyphens),
      maxRanking: rankings.CONTAINS,
    },
    { key: ({ category }: PaletteItem) => t(category), maxRanking: rankings.CONTAINS },
  ],
  threshold: rankings.CONTAINS,
  // Ties keep the given order instead of the alphabetical one.
  baseSort: (a: { index: number }, b: { index: number }) => a.index - b.index,
}

/**
 * Returns the items that contain every word of `query`, in any order. Whole-phrase matches come first. Chinese
 * has no spaces between words, so each of its characters counts as one. Hyphens are ignored.
 */
export function searchPaletteItems(items: readonly PaletteItem[], query: string): readonly PaletteItem[] {
  const phrase = dropHyphens(query).trim().replace(/\s+/g, ' ')
  const words = phrase.match(/\p{Script=Han}|[^\s\p{Script=Han}]+/gu) ?? []
  if (words.length === 0) return items
  // Each pass filters and sorts by one word. The first word goes last, so that it decides the order.
  const wordMatches = [...new Set(words)].reduceRight<PaletteItem[]>(
    (remaining, word) => matchSorter(remaining, word, SEARCH_OPTIONS),
    [...items],
  )
  const phraseMatches = matchSorter(wordMatches, phrase, SEARCH_OPTIONS)
  return [...new Set([...phraseMatches, ...wordMatches])]
}
