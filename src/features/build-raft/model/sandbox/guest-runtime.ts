/**
 * The source of the code that runs beside a learner's Raft program, inside the sandbox's JavaScript interpreter (the
 * guest). It provides `Server`, the class that the program extends (docs/build-raft.md). Its value is an object with:
 * - `call`, which takes the program and a `HandlerCall` as JSON, runs one handler, and returns its effects as JSON.
 * - `inspectLastCall`, which returns a `CallInspection` as JSON.
 * - `traceLines`, which takes a function to call with each line that is about to run.
 * - `probe`, to which the program reports its progress, through code that `instrument.ts` has inserted. `probe.line` is
 *   the line that is running, and `probe.ran` maps the first line of each range that has run to its last line.
 *
 * Its functions share these variables:
 * - `instances` holds each server's object, peers and random seed by ID, and `instance` is the one being called.
 * - `result` collects the effects of the current call. The methods of `Server` only write there.
 * - `seen` holds the Raft variables as they were after the previous statement. After each statement that can assign,
 *   `noteChanges` compares them, and records in `result.lines` which line changed which variable. For a reply to
 *   AppendEntries, `seen.peer` is the peer whose matchIndex is watched too. `isWatching` turns all this on and off.
 * - `tracer`, once `traceLines` has set it, takes the place of `probe.ran` and reports every write to it.
 *
 * Its parts are, in order:
 * 1. Formatting for the page (`listFields` to `inspect`). The numbers there limit how many fields, items, lines and
 *    characters are shown.
 * 2. Watching the variables (`note` to `probe`).
 * 3. `Server`, and the functions that start a server and call its handlers.
 * 4. Making the globals deterministic. `Math.random` becomes a linear congruential generator with a seed per server.
 *
 * The program can tamper with all of this, so the host trusts none of it.
 */
export const GUEST_RUNTIME = `(() => {
  'use strict'
  const { parse, stringify } = JSON
  const instances = []
  let instance, result, seen, tracer, isWatching = false

  const copy = (value) => parse(stringify(value) ?? 'null')
  const indexFor = (indexes, peer) => (indexes instanceof Map ? indexes.get(peer) : indexes?.[peer])

  // Getters are skipped, so that looking at a run does not change it.
  const listFields = (object) => Object.keys(object).slice(0, 40)
    .map((name) => [name, Object.getOwnPropertyDescriptor(object, name)])
    .filter(([, field]) => 'value' in field && typeof field.value !== 'function')
    .map(([name, { value }]) => [name, value])
  function show(value, depth = 2) {
    try { return describe(value, depth) } catch { return '…' }
  }
  function describe(value, depth) {
    if (typeof value === 'string') return "'" + value.slice(0, 60) + "'"
    if (typeof value === 'function') return 'function'
    if (typeof value !== 'object' || value === null) return String(value)
    if (depth === 0) return '…'
    const inner = (item) => show(item, depth - 1)
    const join = (items, format) => items.slice(0, 9).map(format).join(', ') + (items.length > 9 ? ', …' : '')
    const firstItems = () => [...value[Symbol.iterator]().take(10)]
    if (Array.isArray(value) || ArrayBuffer.isView(value)) return '[' + join(firstItems(), inner) + ']'
    if (value instanceof Set) return '{' + join(firstItems(), inner) + '}'
    const pairs = value instanceof Map ? firstItems() : listFields(value)
    return '{' + join(pairs, ([key, item]) => (typeof key === 'string' ? key : inner(key)) + ': ' + inner(item)) + '}'
  }
  function print(...values) {
    if (!(result.output?.length < 10)) return
    result.output.push(values.map((value) => (typeof value === 'string' ? value : show(value, 3))).join(' ').slice(0, 200))
  }
  function inspect(server) {
    result.ran = Object.entries(probe.ran).map(([first, last]) => ({ first: Number(first), last }))
    result.fields = listFields(server)
      .filter(([name]) => name !== 'id' && name !== 'peers')
      .map(([name, value]) => (name === 'log' ? ['log.length', value?.length] : [name, value]))
      .slice(0, 30)
      .map(([name, value]) => ({ name, value: show(value).slice(0, 200) }))
    result.nextIndexes = instance.peers.map((peer) => indexFor(server.nextIndex, peer))
  }

  const note = (name, value, line) => {
    if (Object.is(seen[name], value)) return
    seen[name] = value
    result.lines[name] = line
  }
  function noteChanges(line) {
    const { currentTerm, votedFor, role, commitIndex, log } = instance.server
    if (currentTerm !== seen.currentTerm) note('currentTerm', currentTerm, line)
    if (votedFor !== seen.votedFor) note('votedFor', votedFor, line)
    if (role !== seen.role) note('role', role, line)
    if (commitIndex !== seen.commitIndex) note('commitIndex', commitIndex, line)
    if (log?.length < seen.log) result.lines.truncate = line
    if (log?.length !== seen.log) note('log', log?.length, line)
    if (seen.peer) note('matchIndex', indexFor(instance.server.matchIndex, seen.peer), line)
  }
  const probe = Object.seal({
    line: 1,
    ran: {},
    at: (line, value) => ((probe.line = line), value),
    after(line) {
      if (!isWatching) return
      // A getter is instrumented too, and need not work in the middle of a handler.
      isWatching = false
      try { noteChanges(line) } catch {}
      probe.line = line
      isWatching = true
    },
  })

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

  // Each server evaluates the program for itself, so that its top-level variables are its own and a crash resets them.
  function boot(program, id, { peers, seed, saved }) {
    instance = instances[id] = { id, peers, seed }
    const Raft = program(Server, probe)
    if (!(Raft?.prototype instanceof Server)) return false
    const server = (instance.server = new Raft())
    const defaults = { currentTerm: 0, votedFor: null, log: [{ term: 0 }], role: 'follower', commitIndex: 0 }
    for (const name in defaults) if (!(name in server)) server[name] = defaults[name]
    Object.assign(server, saved)
    result.saved = undefined
    return true
  }

  function call(program, json) {
    const { server: id, handler, args, start, line, inspects } = parse(json)
    isWatching = false
    result = { sends: [], applies: [], lines: {}, output: inspects ? [] : undefined }
    if (start && !boot(program, id, start)) return '{"fault":"noClass"}'
    instance = instances[id]
    const { server, peers } = instance
    seen = { peer: handler === 'onAppendEntriesReply' && args[0] }
    isWatching = true
    probe.after(line)
    result.lines = {}
    probe.ran = tracer ?? {}
    if (server[handler] === undefined) result.isMissing = true
    result.returned = server[handler]?.(...args)
    isWatching = false
    result.lines.last = probe.line
    if (result.returned instanceof Promise) return '{"fault":"async"}'
    if (!/^on(RequestVote|AppendEntries|Command)$/.test(handler)) result.returned = undefined
    const { currentTerm, votedFor, role, commitIndex, log } = server
    result.state = { currentTerm, votedFor, role, commitIndex, log }
    for (const name in result.state) if (typeof result.state[name] === 'bigint') result.state[name] += 'n'
    if (role === 'leader') result.matchIndexes = peers.map((peer) => indexFor(server.matchIndex, peer))
    if (inspects) inspect(server)
    return stringify(result)
  }

  function inspectLastCall() {
    isWatching = false
    result = { output: result.output }
    inspect(instance.server)
    return stringify(result)
  }

  const traceLines = (onLine) => {
    tracer = probe.ran = new Proxy({}, { set: (_, line) => (onLine(Number(line)), true) })
  }

  // A run depends only on its scenario: no clock, no garbage collector to observe, and seeded random numbers.
  for (const name of ['Date', 'WeakRef', 'FinalizationRegistry']) delete globalThis[name]
  Math.random = () => (instance.seed = (Math.imul(instance.seed, 1664525) + 1013904223) >>> 0) / 2 ** 32
  globalThis.console = { assert() {} }
  for (const name of ['log', 'debug', 'info', 'warn', 'error', 'table', 'dir', 'trace']) console[name] = print
  globalThis.structuredClone = copy
  Object.preventExtensions(globalThis)
  return { probe, call, inspectLastCall, traceLines }
})()`
