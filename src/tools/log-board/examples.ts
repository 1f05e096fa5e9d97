import { t } from '#core/i18n/translate.ts'

/**
 * The examples that the log board offers, mostly from the figures of the Raft paper.
 *
 * `logs` is in the form that links use (`encodeClusterLogsForUrl`). Dots separate the servers, and each digit is the
 * term of one entry. After a log, `t3` is the server's current term, `d` means down, `L` marks the leader, `c7` is the
 * commit index, and `~` starts a label, in which `_28_` and `_29_` are parentheses.
 */
export const LOG_BOARD_EXAMPLES = [
  {
    name: t('Exam question'),
    about: t('An entry is stored on three of five servers. Is it safe?'),
    logs: '1124.112.112.11.113d',
  },
  {
    name: t('Figure 6'),
    about: t('A leader with followers that lag behind.'),
    logs: '11123333t3Lc7.11123.11123333.11.1112333',
  },
  {
    name: t('Figure 7'),
    about: t('A new leader and six followers with different logs.'),
    logs: '1114455666t8L~leader.111445566~_28_a_29_.1114~_28_b_29_.11144556666~_28_c_29_.111445566677~_28_d_29_.1114444~_28_e_29_.11122233333~_28_f_29_',
  },
  {
    name: t('Figure 8 (a)'),
    about: t('S1, the leader of term 2, replicates its entry to S2.'),
    logs: '12t2L.12.1.1.1',
  },
  { name: t('Figure 8 (b)'), about: t('S1 is down. S5 is the leader of term 3.'), logs: '12d.12.1.1.13t3L' },
  {
    name: t('Figure 8 (c)'),
    about: t('An entry from an earlier term reaches a majority.'),
    logs: '124t4L.12.12.1.13d',
  },
  { name: t('Figure 8 (d)'), about: t('S5 restarts and overwrites that entry.'), logs: '13.13.13.13.13t5L' },
  {
    name: t('Figure 8 (e)'),
    about: t('Once an entry from term 4 reaches a majority, the older entry is safe.'),
    logs: '124t4L.124.124.1.13',
  },
  { name: t('Impossible logs'), about: t('Two entries that cannot both exist.'), logs: '1122.1222.11.1.1' },
] as const

/** The URL-encoded logs that the log board shows by default. */
export const DEFAULT_EXAMPLE_LOGS = LOG_BOARD_EXAMPLES[0].logs
