import { CCF_TRACE_FORMAT } from './ccf.ts'
import { ETCD_LOG_FORMAT } from './etcd-log.ts'
import { ETCD_STATE_TRACE_FORMAT } from './etcd-state.ts'
import type { TraceFormat } from './format.ts'
import { NATIVE_TRACE_FORMAT } from './native.ts'

/** All supported trace formats, in the order in which format detection tries them. */
export const TRACE_FORMATS: readonly TraceFormat[] = [
  NATIVE_TRACE_FORMAT,
  ETCD_STATE_TRACE_FORMAT,
  CCF_TRACE_FORMAT,
  ETCD_LOG_FORMAT,
]
