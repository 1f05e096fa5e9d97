import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, expect, test } from 'vitest'
import { FeatureSlot, registerFeatureModules } from './registry.ts'

const render = () =>
  renderToStaticMarkup(createElement(FeatureSlot<'violationActions'>, { name: 'violationActions', event: 7 }))

afterEach(() => registerFeatureModules([]))

test('a slot passes its props to each of its components, in registration order', () => {
  registerFeatureModules([
    { slots: { violationActions: ({ event }) => createElement('b', null, event) } },
    {},
    { slots: { violationActions: ({ event }) => createElement('i', null, event) } },
  ])
  expect(render()).toBe('<b>7</b><i>7</i>')
})

test('a slot that no feature fills renders nothing', () => {
  registerFeatureModules([{ slots: { pageOverlay: () => 'elsewhere' } }])
  expect(render()).toBe('')
})
