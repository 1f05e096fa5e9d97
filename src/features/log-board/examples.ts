/** Example logs in their URL encoding, mostly from the figures of the Raft paper. */
export const LOG_BOARD_EXAMPLES = [
  { name: 'Exam question', about: 'Three of five have an entry. Is it safe?', logs: '1124.112.112.11.113d' },
  {
    name: 'Figure 6',
    about: 'A leader, and followers that lag behind.',
    logs: '11123333t3Lc7.11123.11123333.11.1112333',
  },
  {
    name: 'Figure 7',
    about: 'A new leader, and six logs that differ.',
    logs: '1114455666t8L~leader.111445566~_28_a_29_.1114~_28_b_29_.11144556666~_28_c_29_.111445566677~_28_d_29_.1114444~_28_e_29_.11122233333~_28_f_29_',
  },
  { name: 'Figure 8 (a)', about: 'S1 leads term 2, and S2 has its entry.', logs: '12t2L.12.1.1.1' },
  { name: 'Figure 8 (b)', about: 'S1 is down. S5 leads term 3.', logs: '12d.12.1.1.13t3L' },
  { name: 'Figure 8 (c)', about: 'An old entry reaches a majority.', logs: '124t4L.12.12.1.13d' },
  { name: 'Figure 8 (d)', about: 'S5 comes back and erases that entry.', logs: '13.13.13.13.13t5L' },
  { name: 'Figure 8 (e)', about: 'An entry of term 4 makes it safe.', logs: '124t4L.124.124.1.13' },
  { name: 'Impossible logs', about: 'Two entries that cannot both exist.', logs: '1122.1222.11.1.1' },
] as const

/** The URL-encoded logs that the log board shows by default. */
export const DEFAULT_EXAMPLE_LOGS = LOG_BOARD_EXAMPLES[0].logs
