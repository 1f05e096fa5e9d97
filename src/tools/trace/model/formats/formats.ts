import type { TraceLineReader } from '../events/parsed-line.ts'
import { CcfTraceReader } from './ccf.ts'
import { EtcdLogReader } from './etcd-log.ts'
import { EtcdStateTraceReader } from './etcd-state.ts'
import { NativeTraceReader } from './native.ts'

/** The reader for each supported trace format, in the order in which format detection tries them. */
export const TRACE_FORMATS = {
  native: NativeTraceReader,
  'etcd-state': EtcdStateTraceReader,
  ccf: CcfTraceReader,
  'etcd-log': EtcdLogReader,
} satisfies Record<string, new () => TraceLineReader>
