// Runs the handlers of a learner's Raft program, which may be half-written or hostile. The program runs in QuickJS, a
// JavaScript interpreter compiled to WebAssembly, with limits on its time, memory and stack. QuickJS (the guest)
// is given no object of the surrounding JavaScript (the host). Only JSON text and line numbers go in and out.

import variant from '@jitl/quickjs-wasmfile-release-sync'
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
} from 'quickjs-emscripten-core'
import { GUEST_RUNTIME } from './guest-runtime.ts'
import {
  type CallInspection,
  type HandlerCall,
  type HandlerName,
  type HandlerResult,
  parseCallInspection,
  parseHandlerResult,
} from './handler-call.ts'
import { instrumentProgram, PROBE } from './instrument.ts'
import { MAX_PROGRAM_LENGTH, ProgramError, type ProgramFault } from './program-error.ts'

interface WasmMemory {
  readonly buffer: ArrayBuffer
}

// This layer is compiled without the types of any platform, but all of them have WebAssembly.
declare const WebAssembly: {
  readonly Memory: new (pages: typeof MEMORY_PAGES) => WasmMemory
  readonly RuntimeError: ErrorConstructor
}

const FILE_NAME = 'raft.js'
/** Enough for a call that sends each entry of the longest log in a request of its own. */
const MAX_RESULT_LENGTH = 200_000
const MAX_MESSAGE_LENGTH = 200
const MAX_STACK_BYTES = 128 * 1024
/** In pages of 64 kB. The interpreter's own memory limit does not cover every allocation, but this one does. */
const MEMORY_PAGES = { initial: 256, maximum: 1024 }
const BYTES_PER_PAGE = 65_536
/** Memory grows in large increments, so it can run out a little below its maximum. */
const NEARLY_FULL_BYTES = 0.9 * MEMORY_PAGES.maximum * BYTES_PER_PAGE
/**
 * The interpreter polls the host about every 10,000 jumps or calls, to ask whether it should stop. Running time is
 * limited by counting those polls, not by a clock, so that a program gets the same verdict on every computer.
 */
const MAX_POLLS_PER_CALL = 100
/** The limit for all calls together, unless the sandbox is interactive. */
const MAX_POLLS = 10_000

/**
 * One learner's program, with an instance of its class for each server. After a `ProgramError`, the sandbox can be used
 * again only if `isRecoverableFault` says so.
 */
export class ProgramSandbox {
  /** Called before each handler, so that a watchdog can tell a slow computer from a call that hangs. */
  onCall: (() => void) | undefined
  private readonly context: QuickJSContext
  private readonly memory: WasmMemory
  private readonly isInteractive: boolean
  /** The object that `GUEST_RUNTIME` evaluates to. */
  private readonly guestRuntime: QuickJSHandle
  /** The object to which the instrumented program reports the line that it is running. */
  private readonly probe: QuickJSHandle
  /** The guest's function that runs one handler. */
  private readonly guestCall: QuickJSHandle
  /** The compiled program, as a function that returns the learner's class. */
  private readonly program: QuickJSHandle
  /** The line on which each method or field of the program is declared. */
  private readonly memberLines: ReadonlyMap<string, number>
  /** The lines that the interpreter was given, to which its stack traces refer. */
  private readonly compiledLines: readonly string[] = []
  private polls = 0
  private pollLimit = MAX_POLLS_PER_CALL

  /**
   * Compiles a program in an interpreter of its own, whose memory is freed along with the sandbox.
   * @param options.isInteractive For a run that the learner watches. Each call then also reports its lines, fields and
   * console output, and the limit on the total running time is lifted. Each call still has its own limit.
   * @throws ProgramError if the source is too long or not valid JavaScript.
   */
  static async load(source: string, { isInteractive = false } = {}): Promise<ProgramSandbox> {
    if (source.length > MAX_PROGRAM_LENGTH) throw new ProgramError({ kind: 'tooLong' }, 1)
    const wasmMemory = new WebAssembly.Memory(MEMORY_PAGES)
    const interpreter = await newQuickJSWASMModuleFromVariant(
      newVariant(variant, { wasmMemory: wasmMemory as never }),
    )
    return new ProgramSandbox(interpreter.newContext(), wasmMemory, source, isInteractive)
  }

  private constructor(context: QuickJSContext, memory: WasmMemory, original: string, isInteractive: boolean) {
    this.memory = memory
    this.isInteractive = isInteractive
    this.context = context
    context.runtime.setMaxStackSize(MAX_STACK_BYTES)
    context.runtime.setInterruptHandler(() => ++this.polls > this.pollLimit)
    const guestRuntime = context.unwrapResult(context.evalCode(GUEST_RUNTIME))
    this.guestRuntime = guestRuntime
    this.probe = context.getProp(guestRuntime, 'probe')
    this.guestCall = context.getProp(guestRuntime, 'call')
    const { source, memberLines } = this.guardStack(() => instrumentProgram(original))
    this.memberLines = memberLines
    // The learner writes `class Raft extends Server`, so pass in `Server` and return `Raft`. The source starts on the
    // first line, which keeps its line numbers. The line break after it ends any trailing `//` comment.
    const wrapped = `(function (Server, ${PROBE}) { 'use strict'; ${source}\n;return typeof Raft === 'function' ? Raft : null })`
    this.compiledLines = wrapped.split(/\r\n?|\n/)
    this.program = this.evaluate(() => context.evalCode(wrapped, FILE_NAME))
  }

  /**
   * Runs one handler to its end.
   * @throws ProgramError if it throws, exceeds a limit, or leaves a value that the API does not allow.
   */
  call(call: HandlerCall, peers: readonly number[]): HandlerResult {
    this.onCall?.()
    const line = this.lineOf(call.handler)
    this.setPollLimitForCall()
    const json = this.callGuest(
      JSON.stringify({ ...call, handlerLine: line, isInteractive: this.isInteractive }),
    )
    if (json.length > MAX_RESULT_LENGTH) throw new ProgramError({ kind: 'tooLarge' }, this.currentLine())
    return this.guardStack(() =>
      parseHandlerResult(json, { call, peers, line, memberLines: this.memberLines }),
    )
  }

  /** Gives the next call its own allowance of running time, within what is left of the total. */
  private setPollLimitForCall(): void {
    if (this.isInteractive) this.polls = 0
    this.pollLimit = Math.min(MAX_POLLS, this.polls + MAX_POLLS_PER_CALL)
  }

  /** Passes a handler call to the guest as JSON, and returns the JSON of its result. */
  private callGuest(json: string): string {
    const { context } = this
    const runHandler = (input: QuickJSHandle) =>
      this.evaluate(() => context.callFunction(this.guestCall, context.undefined, this.program, input))
    // `consume` passes a guest value to a function, and then frees that value.
    const output = context.newString(json).consume(runHandler)
    return output.consume((text) => context.getString(text))
  }

  /** Returns how far a call got before it failed, or `null` if the sandbox is not interactive or cannot tell. */
  inspectFailedCall(): CallInspection | null {
    if (!this.isInteractive) return null
    const { context } = this
    try {
      const json = context
        .callMethod(this.guestRuntime, 'inspectLastCall')
        .unwrap()
        .consume((text) => context.getString(text))
      return json.length > MAX_RESULT_LENGTH ? null : parseCallInspection(json)
    } catch {
      // The error that matters is the call's own.
      return null
    }
  }

  /** From now on, reports each line before it runs. This is slow, but it locates a call that never returns. */
  traceLines(onLine: (line: number) => void): void {
    const { context } = this
    const listener = context.newFunction('onLine', (line) => onLine(context.getNumber(line)))
    context.callMethod(this.guestRuntime, 'traceLines', [listener])
  }

  /** Returns the line on which a handler is declared, even with the wrong capitals, or 1 if it is missing. */
  lineOf(handler: HandlerName): number {
    const { memberLines } = this
    return (
      memberLines.get(handler) ??
      [...memberLines].find(([name]) => name.toLowerCase() === handler.toLowerCase())?.[1] ??
      1
    )
  }

  /** Returns the line that the program ran last, or 1 if that is unknown. It works even after a call was stopped. */
  currentLine(): number {
    const { context } = this
    const readNumber = (value: QuickJSHandle) =>
      context.typeof(value) === 'number' ? context.getNumber(value) : 1
    const line = context.getProp(this.probe, 'line').consume(readNumber)
    // The program can overwrite the probe's value with any number.
    const isExistingLine = this.compiledLines[line - 1] !== undefined
    return isExistingLine ? line : 1
  }

  /**
   * Runs code in the interpreter, and returns its value.
   * @throws ProgramError if the code throws, exceeds a limit, or leaves a promise callback waiting to run.
   */
  private evaluate(action: () => ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    const result = this.guardStack(action)
    const hasPendingPromise = this.context.runtime.hasPendingJob()
    if (result.error === undefined && !hasPendingPromise) return result.value
    const lastLine = this.currentLine()
    if (result.error === undefined) throw new ProgramError({ kind: 'async' }, lastLine)
    // Without memory, the interpreter may be unable to create an error, or to describe it.
    if (this.memory.buffer.byteLength > NEARLY_FULL_BYTES)
      throw new ProgramError({ kind: 'outOfMemory' }, lastLine)
    // Check the time limit only after describing what was thrown, because describing it can run more of the program.
    const thrown: unknown = this.guardStack(() => this.context.dump(result.error))
    if (this.polls > this.pollLimit) throw new ProgramError({ kind: 'tooSlow' }, lastLine)
    const origin = this.locateThrow(thrown)
    throw new ProgramError(classifyThrown(thrown, origin?.codeBefore ?? ''), origin?.line ?? lastLine)
  }

  /** Reads from an error's stack trace where the program threw it. Returns `null` if the trace does not say. */
  private locateThrow(thrown: unknown): { readonly line: number; readonly codeBefore: string } | null {
    const { stack }: { readonly stack?: unknown } = Object(thrown)
    const position = typeof stack === 'string' ? stack.match(`${FILE_NAME}:(\\d+):(\\d+)`) : null
    if (position === null) return null
    const line = Number(position[1])
    const column = Number(position[2])
    const code = this.compiledLines[line - 1]
    return code === undefined ? null : { line, codeBefore: [...code].slice(0, column - 1).join('') }
  }

  /** Turns an overflow of the host's stack into a `ProgramError`. Deep nesting can exhaust it before the guest's. */
  private guardStack<Value>(action: () => Value): Value {
    try {
      return action()
    } catch (error) {
      if (!(error instanceof RangeError || error instanceof WebAssembly.RuntimeError)) throw error
      throw new ProgramError({ kind: 'tooDeep' }, this.currentLine())
    }
  }
}

/**
 * Returns the fault to report for a value that the program or the interpreter threw.
 * @param codeBefore The part of the line that comes before the error.
 */
function classifyThrown(thrown: unknown, codeBefore: string): ProgramFault {
  const { name, message }: { readonly name?: unknown; readonly message?: unknown } = Object(thrown)
  if (message === 'out of memory') return { kind: 'outOfMemory' }
  if (message === 'stack overflow') return { kind: 'tooDeep' }
  // "not a function" does not say what was called, which is usually a misspelled name. Take that name from the code.
  const callee = /[\w$][\w$.]*$/.exec(codeBefore.slice(-MAX_MESSAGE_LENGTH))?.[0]
  if (message === 'not a function' && callee !== undefined)
    return { kind: 'exception', message: `TypeError: ${callee} is not a function` }
  const isError = typeof name === 'string' && typeof message === 'string'
  // An object that is not an error is shown as {…}, because converting it to text could throw.
  const description = typeof thrown === 'object' && thrown !== null ? '{…}' : String(thrown)
  const text = isError ? `${name}: ${message}` : description
  return { kind: 'exception', message: text.slice(0, MAX_MESSAGE_LENGTH) || '…' }
}
