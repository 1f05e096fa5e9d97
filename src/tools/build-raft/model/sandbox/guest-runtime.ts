// The code that runs beside a learner's Raft program, in the guest. It provides `Server`, the class that the program
// extends, calls the program's handlers, and records what they do. The guest takes it as source text, which
// `GUEST_RUNTIME` at the end of this file assembles from the parts below.
//
// The parts share these variables:
// - `instances` holds each server's object, peers and random seed by ID. `instance` is the one being called.
// - `result` collects what the current call does: the server's `state`, its `sends` and `applies`, what it `saved` and
//   `returned`, its console `output`, and the `lines` responsible. It is read back as a `HandlerResult`.
//
// The program can tamper with all of this, so the code outside the sandbox trusts none of it.

// How much of a program's values and console output the page shows.
const MAX_FIELDS = 30
const MAX_KEYS = 40
const MAX_ITEMS = 9
const MAX_STRING_LENGTH = 60
const MAX_TEXT_LENGTH = 200
const MAX_OUTPUT_LINES = 10

/**
 * Formats values for the page. `show` abbreviates any value, `print` stands in for `console.log`, and `inspect` adds
 * the lines that ran and the server's fields to `result`.
 */
const FORMATTING = `
  // Getters are skipped, so that looking at a run does not change it.
  const listFields = (object) => Object.keys(object).slice(0, ${MAX_KEYS})
    .map((name) => [name, Object.getOwnPropertyDescriptor(object, name)])
    .filter(([, field]) => 'value' in field && typeof field.value !== 'function')
    .map(([name, { value }]) => [name, value])
  function show(value, depth = 2) {
    try { return describe(value, depth) } catch { return '…' }
  }
  function joinItems(items, format) {
    const ellipsis = items.length > ${MAX_ITEMS} ? ', …' : ''
    return items.slice(0, ${MAX_ITEMS}).map(format).join(', ') + ellipsis
  }
  function describe(value, depth) {
    if (typeof value === 'string') return "'" + value.slice(0, ${MAX_STRING_LENGTH}) + "'"
    if (typeof value === 'function') return 'function'
    if (typeof value !== 'object' || value === null) return String(value)
    if (depth === 0) return '…'
    const showItem = (item) => show(item, depth - 1)
    const showPair = ([key, item]) => (typeof key === 'string' ? key : showItem(key)) + ': ' + showItem(item)
    // One extra item lets joinItems see that there are more.
    const firstItems = () => [...value[Symbol.iterator]().take(${MAX_ITEMS + 1})]
    if (Array.isArray(value) || ArrayBuffer.isView(value)) return '[' + joinItems(firstItems(), showItem) + ']'
    if (value instanceof Set) return '{' + joinItems(firstItems(), showItem) + '}'
    const pairs = value instanceof Map ? firstItems() : listFields(value)
    return '{' + joinItems(pairs, showPair) + '}'
  }
  function print(...values) {
    const keepsOutput = result.output !== undefined
    if (!keepsOutput || result.output.length >= ${MAX_OUTPUT_LINES}) return
    const text = values.map((value) => (typeof value === 'string' ? value : show(value, 3))).join(' ')
    result.output.push(text.slice(0, ${MAX_TEXT_LENGTH}))
  }
  function inspect(server) {
    result.ran = Object.entries(probe.ran).map(([first, last]) => ({ first: Number(first), last }))
    result.fields = listFields(server)
      .filter(([name]) => name !== 'id' && name !== 'peers')
      .map(([name, value]) => (name === 'log' ? ['log.length', value?.length] : [name, value]))
      .slice(0, ${MAX_FIELDS})
      .map(([name, value]) => ({ name, value: show(value).slice(0, ${MAX_TEXT_LENGTH}) }))
    result.nextIndexes = instance.peers.map((peer) => indexFor(server.nextIndex, peer))
  }
`

/**
 * Finds out which line changed which Raft variable. The program reports its progress to `probe`, through code that
 * `instrument.ts` has inserted. `probe.line` is the line that is running, and `probe.ran` maps the first line of each
 * range that has run to its last line.
 *
 * While `isWatching`, each statement that can assign is followed by `noteChanges`. It compares the variables with
 * `previous`, and records the line of each change in `result.lines`. For example, `{ votedFor: 12 }` means that line 12
 * was the last to change votedFor. Three more keys are not variables: `truncate` is the line that shortened the log,
 * `timer` the line that reset the election timer, and `last` the last line that ran.
 */
const LINE_TRACKING = `
  const note = (name, value, line) => {
    if (Object.is(previous[name], value)) return
    previous[name] = value
    result.lines[name] = line
  }
  function noteChanges(line) {
    const { currentTerm, votedFor, role, commitIndex, log } = instance.server
    if (currentTerm !== previous.currentTerm) note('currentTerm', currentTerm, line)
    if (votedFor !== previous.votedFor) note('votedFor', votedFor, line)
    if (role !== previous.role) note('role', role, line)
    if (commitIndex !== previous.commitIndex) note('commitIndex', commitIndex, line)
    // Of the log, only the length is watched.
    const previousLength = previous.log
    if (log?.length < previousLength) result.lines.truncate = line
    if (log?.length !== previousLength) note('log', log?.length, line)
    if (replyingPeer) note('matchIndex', indexFor(instance.server.matchIndex, replyingPeer), line)
  }
  const probe = Object.seal({
    line: 1,
    ran: {},
    // Wraps the last argument of a send or an apply, so that the call is attributed to its own line.
    at(line, argument) {
      probe.line = line
      return argument
    },
    after(line) {
      if (!isWatching) return
      // Reading a variable may run one of the program's getters. That getter may call the probe again, or throw.
      isWatching = false
      try { noteChanges(line) } catch {}
      probe.line = line
      isWatching = true
    },
  })
`

/** The API that a program inherits (docs/build-raft.md). Its methods only record their effects in `result`. */
const SERVER_CLASS = `
  const send = (kind, peer, request) => void result.sends.push({ kind, peer, request: copy(request), line: probe.line })
  class Server {
    id = instance.id
    peers = [...instance.peers]
    sendRequestVote(peer, request) { send('RequestVote', peer, request) }
    sendAppendEntries(peer, request) { send('AppendEntries', peer, request) }
    resetElectionTimer() { result.lines.timer = probe.line }
    persist() { result.saved = stringify({ currentTerm: this.currentTerm, votedFor: this.votedFor, log: this.log }) }
    apply(index, command) { result.applies.push({ index, command: copy(command), line: probe.line }) }
  }
`

/**
 * The functions that the sandbox calls from outside:
 * - `call` takes the program and a `HandlerCall` as JSON, runs one handler, and returns its effects as JSON. If the
 *   server is just starting, `start` holds its peers, seed and saved state. `isInteractive` means that a learner is
 *   watching, so the result also gets the console output, the lines that ran and the server's fields.
 * - `inspectLastCall` returns a `CallInspection` as JSON, even if the last call failed.
 * - `traceLines` takes a function to call with each line that is about to run. It replaces `probe.ran` with `tracer`,
 *   a proxy that reports every write.
 */
const ENTRY_POINTS = `
  // Each server evaluates the program for itself, so that its top-level variables are its own and a crash resets them.
  function boot(program, id, { peers, seed, saved }) {
    instance = instances[id] = { id, peers, seed }
    const Raft = program(Server, probe)
    if (!(Raft?.prototype instanceof Server)) return false
    const server = (instance.server = new Raft())
    const defaults = { currentTerm: 0, votedFor: null, log: [{ term: 0 }], role: 'follower', commitIndex: 0 }
    for (const name in defaults) if (!(name in server)) server[name] = defaults[name]
    Object.assign(server, saved)
    // Discard a persist() by the constructor, which ran before the saved state was restored.
    result.saved = undefined
    return true
  }

  function call(program, json) {
    const { server: id, handler, args, start, handlerLine, isInteractive } = parse(json)
    isWatching = false
    result = { sends: [], applies: [], lines: {}, output: isInteractive ? [] : undefined }
    if (start && !boot(program, id, start)) return '{"fault":"noClass"}'
    instance = instances[id]
    const { server, peers } = instance

    // Record the variables' values before the handler runs. They all count as changed, so discard those lines.
    replyingPeer = null
    if (handler === 'onAppendEntriesReply') replyingPeer = args[0]
    previous = {}
    isWatching = true
    probe.after(handlerLine)
    result.lines = {}
    probe.ran = tracer ?? {}

    // Run the handler, if the class has one.
    if (server[handler] === undefined) result.isMissing = true
    result.returned = server[handler]?.(...args)
    isWatching = false
    result.lines.last = probe.line
    if (result.returned instanceof Promise) return '{"fault":"async"}'
    const returnsAnswer = /^on(RequestVote|AppendEntries|Command)$/.test(handler)
    if (!returnsAnswer) result.returned = undefined

    // Report the state that the handler left.
    const { currentTerm, votedFor, role, commitIndex, log } = server
    result.state = { currentTerm, votedFor, role, commitIndex, log }
    // JSON cannot hold a BigInt, so report it as text, such as '1n'.
    for (const name in result.state) if (typeof result.state[name] === 'bigint') result.state[name] += 'n'
    if (role === 'leader') result.matchIndexes = peers.map((peer) => indexFor(server.matchIndex, peer))
    if (isInteractive) inspect(server)
    return stringify(result)
  }

  function inspectLastCall() {
    isWatching = false
    result = { output: result.output }
    inspect(instance.server)
    return stringify(result)
  }

  const traceLines = (onLine) => {
    tracer = new Proxy({}, {
      set(_, line) {
        onLine(Number(line))
        return true
      },
    })
    probe.ran = tracer
  }
`

/** Makes the globals deterministic. `Math.random` becomes a linear congruential generator with a seed per server. */
const GLOBALS = `
  // A run depends only on its scenario: no clock, no garbage collector to observe, and seeded random numbers.
  for (const name of ['Date', 'WeakRef', 'FinalizationRegistry']) delete globalThis[name]
  Math.random = () => (instance.seed = (Math.imul(instance.seed, 1664525) + 1013904223) >>> 0) / 2 ** 32
  globalThis.console = { assert() {} }
  for (const name of ['log', 'debug', 'info', 'warn', 'error', 'table', 'dir', 'trace']) console[name] = print
  globalThis.structuredClone = copy
  Object.preventExtensions(globalThis)
`

/** The source of the guest's runtime. It evaluates to an object with `probe` and the entry points. */
export const GUEST_RUNTIME = `(() => {
  'use strict'
  const { parse, stringify } = JSON
  const instances = []
  let instance, result, previous, replyingPeer, tracer, isWatching = false

  const copy = (value) => parse(stringify(value) ?? 'null')
  const indexFor = (indexes, peer) => (indexes instanceof Map ? indexes.get(peer) : indexes?.[peer])
${FORMATTING}${LINE_TRACKING}${SERVER_CLASS}${ENTRY_POINTS}${GLOBALS}  return { probe, call, inspectLastCall, traceLines }
})()`
