import { Autocomplete } from '@base-ui/react/autocomplete'
import { Dialog } from '@base-ui/react/dialog'
import { Search } from 'lucide-react'
import { useDeferredValue, useEffect, useMemo, useState } from 'react'
import { limitQuery } from '#content/search/typed-query.ts'
import { ellipsize } from '#core/base/ellipsize.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { freezeTime } from '#services/actions/freeze-time.ts'
import { type PresentedLesson, presentedLessonStore } from '#services/lesson-player/outline.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { type PastedLink, parsePastedLink } from '#services/routing/pasted-link.ts'
import { fieldRequestStore } from '#services/ui-state/field-request.ts'
import { closeDialog, notifyChunkLoadError, uiStore } from '#services/ui-state/ui-store.ts'
import { DialogCloseButton } from '#ui/components/DialogFrame.tsx'
import { getActiveViewRun } from '#ui/components/extensions/command-table.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { useCourseLessons } from '#ui/components/hooks/use-course-lessons.ts'
import { useQueryLanguage } from '#ui/components/hooks/use-query-language.ts'
import { MarkedText } from '#ui/components/MarkedText.tsx'
import { openPastedLink } from '#ui/sharing/open-pasted-link.ts'
import { listPaletteItems, type PaletteItem, searchPaletteItems as searchLiterally } from './palette-items.ts'
import { keepResultsInPresentation, listOutlineItems, showAsDetours } from './presentation-items.ts'
import './palette.css'
import '#ui/components/dialog.css'

/** The list is never high enough for more. */
const MAX_VISIBLE_RESULTS = 20

/**
 * The open command palette. It searches the app's actions, settings and pages by name and the lessons by their text,
 * and opens a pasted link. The search of the lessons is downloaded separately, and joins in once it has loaded.
 */
export function PaletteDialog() {
  const [query, setQuery] = useState('')
  // Read the lesson that is being presented only once, so that the results do not change when the slide does.
  const [presented] = useState(presentedLessonStore.getState)
  const { results, link, languageNotice, findBestLessonMatch } = usePaletteSearch(query, presented)
  const viewRun = getActiveViewRun()
  // In a presentation, the palette covers the slide, and the room would miss what happens there.
  useEffect(() => (presented === null || !viewRun ? undefined : freezeTime(viewRun)), [presented, viewRun])
  // Hundreds of results are slow to render. Those out of sight follow in a render that typing can interrupt.
  const hasAllResults = useDeferredValue<typeof results | null>(results, null) === results
  const choose = (item: PaletteItem) => {
    // Glossary terms are results too, and some have no action because no lesson teaches them by name. For those, open
    // the best match in the lessons. If there is none, make the term the query.
    const action = item.run ?? findBestLessonMatch(item.label)?.run
    if (action === undefined) return setQuery(item.label)
    closeDialog()
    action()
  }
  return (
    <Dialog.Root open onOpenChange={(open) => !open && closeDialog()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup
          className="dialog palette"
          aria-label={t('Command palette')}
          // On closing, restore the previous focus, unless the chosen command has opened a dialog or focused a field.
          finalFocus={() => uiStore.getState().dialog === null && fieldRequestStore.getState().field === null}
        >
          <Autocomplete.Root
            open
            inline
            mode="none"
            items={hasAllResults ? results : results.slice(0, MAX_VISIBLE_RESULTS)}
            itemToStringValue={(item: PaletteItem) => item.label}
            value={query}
            // Choosing a result would otherwise copy its label into the search field.
            onValueChange={(value, { reason }) => reason !== 'item-press' && setQuery(value)}
            autoHighlight="always"
            keepHighlight
          >
            <div className="palette-search">
              <Search aria-hidden="true" />
              <Autocomplete.Input
                aria-label={t('Search')}
                placeholder={
                  presented === null
                    ? t('Search actions, lessons and more')
                    : t('Type a question about Raft, a slide or an action')
                }
              />
              <DialogCloseButton />
            </div>
            <Autocomplete.Empty className="palette-empty">
              {link?.ok === false
                ? link.sentence
                : (languageNotice ??
                  t(/* id: noMatches */ 'Nothing matches “{query}”.', { query: ellipsize(query.trim()) }))}
            </Autocomplete.Empty>
            <Autocomplete.Status className="visually-hidden">
              {query.trim() !== '' &&
                results.length > 0 &&
                t(/* id: resultCount */ '{count, plural, one {# result} other {# results}}', {
                  count: results.length,
                })}
            </Autocomplete.Status>
            <Autocomplete.List className="palette-results" aria-label={t('Results')}>
              {(item: PaletteItem) => (
                <Result key={`${item.category} ${item.label} ${item.detail}`} item={item} onChoose={choose} />
              )}
            </Autocomplete.List>
          </Autocomplete.Root>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

const Result = ({ item, onChoose }: { item: PaletteItem; onChoose: (item: PaletteItem) => void }) => (
  <Autocomplete.Item
    className="palette-item"
    value={item}
    data-category={item.category}
    onClick={() => onChoose(item)}
  >
    <span className="palette-label">{item.label}</span>
    {item.shortcut && (
      <span className="key" aria-hidden="true">
        {item.shortcut}
      </span>
    )}
    {/* Most results are actions, so only the others say what they are. */}
    {item.category !== 'Action' && <span className="palette-category">{t(item.category)}</span>}
    {item.detail && <span className="palette-detail">{item.detail}</span>}
    {item.excerpt && (
      <span className="palette-detail palette-excerpt">
        <MarkedText parts={item.excerpt} />
      </span>
    )}
  </Autocomplete.Item>
)

/**
 * Returns the `results` for a query, and its `link` if it is a pasted one. `findBestLessonMatch` searches the lessons
 * for any other text. `languageNotice` says why the lessons cannot be searched yet, if they cannot.
 */
function usePaletteSearch(typed: string, presented: PresentedLesson | null) {
  const query = limitQuery(typed)
  const { lessons, searchPalette, findLessonItems, answerQuestion, languageNotice } =
    useSearchableCourse(query)
  const mainRun = useRun()
  const allItems = useMemo(
    () => [
      ...listPaletteItems(getActiveViewRun() ?? mainRun, lessons),
      ...(presented === null ? [] : listOutlineItems(presented)),
    ],
    [mainRun, lessons, presented],
  )
  const isEmpty = query === ''
  const items = useMemo(
    () => (isEmpty ? allItems.filter(({ needsQuery }) => !needsQuery) : allItems),
    [allItems, isEmpty],
  )
  const link = useMemo(() => parsePastedLink(typed), [typed])
  const results = useMemo(() => {
    const answers = presented !== null && link === null ? answerQuestion(items, query) : null
    if (presented !== null && answers !== null) return showAsDetours(answers, presented)
    const matches = link === null ? searchPalette(items, query, findLessonItems(query)) : listLinkItems(link)
    // During a presentation, rewrite and reorder the results so that they lead to its slides where possible.
    return keepResultsInPresentation(matches, presented, query)
  }, [items, query, link, searchPalette, findLessonItems, answerQuestion, presented])
  const findBestLessonMatch = (text: string) =>
    keepResultsInPresentation(findLessonItems(text), presented, text)[0]
  return { results, link, languageNotice, findBestLessonMatch }
}

const listLinkItems = (link: PastedLink): PaletteItem[] =>
  link.ok ? [{ category: 'Page', label: t('Open this link'), run: () => openPastedLink(link.fragment) }] : []

type PaletteSearch = typeof import('./palette-search.ts')

/** The fallback search. It matches the typed words literally, and does not look inside the lessons. */
const LITERAL_SEARCH: PaletteSearch = {
  searchPalette: searchLiterally,
  findLessonItems: () => [],
  answerQuestion: () => null,
}

const NO_LESSONS: readonly never[] = []

/**
 * Returns the lessons and the search functions. During a homework assignment, no lessons are offered, because they hold
 * its answers. While the course is not available in the query's language, the search is only literal.
 */
function useSearchableCourse(query: string) {
  const isAssignment = currentRoute().kind === 'assignment'
  // This downloads the course in the query's language, and returns a notice until that is done. An assignment does not
  // search the course, so it passes an empty query.
  const languageNotice = useQueryLanguage(isAssignment ? '' : query)
  const lessons = useCourseLessons()
  const search = useLoadedSearch()
  if (isAssignment)
    return { lessons: NO_LESSONS, ...LITERAL_SEARCH, searchPalette: search.searchPalette, languageNotice }
  return { lessons, ...(languageNotice === null ? search : LITERAL_SEARCH), languageNotice }
}

/** Returns the full search once it has loaded, and until then one that finds only literal matches. */
function useLoadedSearch(): PaletteSearch {
  const [search, setSearch] = useState(LITERAL_SEARCH)
  useEffect(() => {
    trackWork(import('./palette-search.ts'))
      .then(({ searchPalette, findLessonItems, answerQuestion }) =>
        setSearch({ searchPalette, findLessonItems, answerQuestion }),
      )
      .catch(notifyChunkLoadError)
  }, [])
  return search
}
