import { ccf } from './ccf.ts'
import { etcdLog } from './etcd-log.ts'
import { etcdState } from './etcd-state.ts'
import type { Format } from './format.ts'
import { own } from './own.ts'

/** In the order in which a new file's lines are tried. */
export const FORMATS: readonly Format[] = [own, etcdState, ccf, etcdLog]
