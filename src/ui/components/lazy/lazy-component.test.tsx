import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { Component, type ComponentType, type PropsWithChildren } from 'react'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { CHUNK_LOAD_ERROR_MESSAGE, setToast, uiStore } from '#services/ui-state/ui-store.ts'
import { lazyComponent, lazyPane } from './lazy-component.tsx'

afterEach(cleanup)

class Boundary extends Component<PropsWithChildren> {
  override state = { hasFailed: false }
  static getDerivedStateFromError = () => ({ hasFailed: true })
  override render() {
    return this.state.hasFailed ? null : this.props.children
  }
}

test.each(['arrives', 'fails', 'is abandoned'])(
  'no key reaches the page until a download %s',
  async (outcome) => {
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
    fireEvent.keyDown(document.body, { key: 'x' })
    expect(received).toEqual(['x'])
  },
)

test('Escape cancels a stalled download, and the browser keeps its own keys', () => {
  const onCancel = vi.fn()
  const Lazy = lazyComponent(() => new Promise<ComponentType>(() => undefined), { onCancel })
  render(<Lazy />)
  const presses = [{ key: 'Enter' }, { key: 'F5' }, { key: 'r', ctrlKey: true }]
  expect(presses.map((press) => fireEvent.keyDown(document.body, press))).toEqual([false, true, true])
  expect(onCancel).not.toHaveBeenCalled()
  fireEvent.keyDown(document.body, { key: 'Escape' })
  expect(onCancel).toHaveBeenCalledOnce()
})

test('a part that cannot be downloaded leaves its page in place', async () => {
  onTestFinished(() => setToast(null))
  const Lazy = lazyComponent<object>(() => Promise.reject(new Error('offline')))
  await act(async () =>
    render(
      <main>
        <Lazy />
      </main>,
      { wrapper: Boundary },
    ),
  )
  expect(screen.queryByRole('main')).not.toBeNull()
  expect(uiStore.getState().toast?.text).toBe(CHUNK_LOAD_ERROR_MESSAGE)
})

test('a pane that cannot be downloaded offers another try', async () => {
  const load = vi.fn(async (): Promise<ComponentType> => () => 'The pane')
  const Lazy = lazyPane(load.mockRejectedValueOnce(new Error('offline')))
  const { container } = render(<Lazy />, { wrapper: Boundary })
  const retry = await screen.findByRole('button', { name: 'Try again' })
  await act(async () => fireEvent.click(retry))
  expect(container.textContent).toBe('The pane')
})
