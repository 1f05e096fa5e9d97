// @vitest-environment jsdom
import { act, cleanup, fireEvent, render } from '@testing-library/react'
import { Component, type ComponentType, type PropsWithChildren } from 'react'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { lazyComponent } from './lazy-component.tsx'

afterEach(() => {
  cleanup()
  vi.useRealTimers()
})

class Boundary extends Component<PropsWithChildren> {
  override state = { hasFailed: false }
  static getDerivedStateFromError = () => ({ hasFailed: true })
  override render() {
    return this.state.hasFailed ? null : this.props.children
  }
}

test.each([
  ['arrives', ['h']],
  ['fails', []],
  ['is abandoned', []],
])('when a download %s, the keys typed ahead that are replayed are %j', async (outcome, expected) => {
  vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'cancelAnimationFrame'] })
  const received: string[] = []
  const onKeyDown = (event: KeyboardEvent) => {
    received.push(event.key)
    event.preventDefault()
  }
  document.addEventListener('keydown', onKeyDown)
  onTestFinished(() => document.removeEventListener('keydown', onKeyDown))
  let settle: () => void = () => undefined
  const download = new Promise<ComponentType>((resolve, reject) => {
    settle = () => (outcome === 'arrives' ? resolve(() => null) : reject(new Error('offline')))
  })
  const Lazy = lazyComponent(() => download, { onCancel: vi.fn() })
  const { unmount } = render(<Lazy />, { wrapper: Boundary, onCaughtError: vi.fn() })

  fireEvent.keyDown(document.body, { key: 'h' })
  expect(received).toEqual([])
  await act(async () => (outcome === 'is abandoned' ? unmount() : settle()))
  vi.runAllTimers()
  expect(received).toEqual(expected)
})
