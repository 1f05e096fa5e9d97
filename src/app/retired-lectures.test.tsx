// Every way in which a lecture from version 0.1 can reach the app, and what that version left in a browser.

import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { loadSavedLessons, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { IndexedDbStore } from '#services/persistence/database.ts'
import { parsePastedLink } from '#services/routing/pasted-link.ts'
import { parseRoute } from '#services/routing/routes.ts'
import { loadRouteContent } from '#services/sharing/route-content.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { openUserFile } from './open-file.ts'
import { renderApp } from './testing/render-app.tsx'

const LINK = 'l0.IYWBonwGV2VlayAxAAICDGxlYWRlci1jcmFzaAIIZmlndXJlLTg'
const FILE = '{\n "whitewaterLecture": 3,\n "name": "Week 1",\n "about": "",\n "parts": []\n}\n'

test.for(['talk', 'learn', 'write', 'print/learn'])(
  '#/%s says why a lecture’s link does not open',
  { tags: 'slow' },
  async (page) => {
    await renderApp(`#/${page}/${LINK}`)
    await screen.findByText(sourceText('retiredLecture'))
  },
)

test.for([`#/talk/${LINK}/2`, `#/join/talk/${LINK}`])(
  '%s gets the error if it is pasted or embedded',
  async (fragment) => {
    const pasted = parsePastedLink(`See https://example.com/${fragment}.`)
    for (const opened of [fragment, pasted?.ok ? pasted.fragment : ''])
      expect(await loadRouteContent(parseRoute(opened))).toBe(sourceText('retiredLecture'))
  },
)

test('a lecture’s file gets the same error', { tags: 'slow' }, async () => {
  const run = await renderApp()
  const file = new File([FILE], 'week-1.lecture.json')
  expect(await openUserFile(run, file)).toBe(false)
  expect(uiStore.getState().toast).toMatchObject({ text: sourceText('retiredLecture'), tone: 'bad' })
})

test('a lesson that was already converted is listed, and the other saved work stays untouched', async () => {
  const text = '---\ntitle: Week 1\n---\n'
  const converted = { id: 'a', savedAt: 0, text, version: { converted: 0 }, undo: [], redo: [] }
  const lecture = { id: 'b', savedAt: 1, file: FILE }
  const lectures = new IndexedDbStore('whitewater-lectures')
  await new IndexedDbStore('whitewater-lessons').transact('readwrite', (store) => store.put(converted))
  await lectures.transact('readwrite', (store) => store.put(lecture))
  localStorage.setItem('whitewater.lesson.my-c', text)

  await loadSavedLessons()
  expect(savedLessonStore.getState()).toMatchObject({ all: [converted], unreadable: [] })
  expect(await lectures.transact('readonly', (store) => store.getAll())).toEqual([lecture])
  expect(localStorage.getItem('whitewater.lesson.my-c')).toBe(text)
})
