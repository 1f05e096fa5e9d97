import { useSyncExternalStore } from 'react'
import type { WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { CanvasRenderer, CanvasRendererClass, RenderWorkerMessage } from './renderer.ts'

type RenderWorkerPort = WorkerPort<RenderWorkerMessage, never>

/** Sends commands to a canvas renderer, which may run in the render worker or on the main thread. */
export interface CanvasRendererHandle<Command> {
  send(command: Command, transfer?: Transferable[]): void
  close(): void
}

let startWorker: (() => RenderWorkerPort) | null = null
let port: RenderWorkerPort | null = null
let lastId = 0
/** The number of render worker failures. Each one invalidates the canvases transferred to the worker. */
let generation = 0
const listeners = new Set<() => void>()

/**
 * Makes canvases render in a worker if the browser supports OffscreenCanvas. `start` is called when the first
 * renderer is attached.
 */
export function enableWorkerRendering(start: () => RenderWorkerPort): void {
  if ('transferControlToOffscreen' in HTMLCanvasElement.prototype) startWorker = start
}

/**
 * Attaches a new renderer to a canvas, which must not have a context yet. Uses the render worker if there is
 * one, or else the main thread.
 */
export function attachCanvasRenderer<Command>(
  type: CanvasRendererClass<Command>,
  canvas: HTMLCanvasElement,
): CanvasRendererHandle<Command> {
  if (ensureWorker() === null) return renderOnMainThread(new type(canvas))
  const id = ++lastId
  const surface = canvas.transferControlToOffscreen()
  post({ kind: 'open', id, rendererKind: type.kind, surface }, [surface])
  return {
    send: (command, transfer = []) => post({ kind: 'command', id, command }, transfer),
    close: () => post({ kind: 'close', id }, []),
  }
}

/** Messages and transferables to send as one batch in the next microtask. */
let outgoing: RenderWorkerMessage[] = []
let transferred: Transferable[] = []

function post(message: RenderWorkerMessage, transfer: readonly Transferable[]): void {
  if (outgoing.length === 0) queueMicrotask(flush)
  outgoing.push(message)
  transferred.push(...transfer)
}

function flush(): void {
  port?.postMessage({ kind: 'all', messages: outgoing }, transferred)
  outgoing = []
  transferred = []
}

/**
 * Returns a counter that increases when the render worker fails. Components must then recreate their canvas
 * elements.
 */
export const useCanvasRemountKey = (): number =>
  useSyncExternalStore(subscribe, currentGeneration, currentGeneration)

const currentGeneration = (): number => generation

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

function ensureWorker(): RenderWorkerPort | null {
  if (port !== null || startWorker === null) return port
  const started = startWorker()
  port = started
  started.onerror = () => {
    started.terminate()
    startWorker = null
    port = null
    generation++
    for (const listener of listeners) listener()
  }
  return port
}

function renderOnMainThread<Command>(renderer: CanvasRenderer<Command>): CanvasRendererHandle<Command> {
  return {
    send: (command) => {
      renderer.receive(command)
      renderer.paint()
    },
    close: () => undefined,
  }
}
