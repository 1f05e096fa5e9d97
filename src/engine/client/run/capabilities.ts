/** What a run can do, and what is known of it. Views ask for these, and not for where the run comes from. */
export interface RunCapabilities {
  /** Whether the run has a script, to which the user can add interventions. */
  readonly canEdit: boolean
  /** Whether they can also change the settings, the members, and a server's or a message's state. */
  readonly canEditServers: boolean
  /** Whether it is safe to simulate far beyond what the user has asked to see. */
  readonly canSimulateAhead: boolean
  /** Whether every server's whole state is known, as are the clients. */
  readonly isStateKnown: boolean
  /** Whether the servers' rules are known. Only then do events have stages, and captions predict or promise anything. */
  readonly areRulesKnown: boolean
  /** Whether the page is about the servers' code, and so has its own main button, verdict and way of stepping. */
  readonly showsCode: boolean
}

/** The built-in Raft, in the simulator. */
export const SIMULATION: RunCapabilities = {
  canEdit: true,
  canEditServers: true,
  canSimulateAhead: true,
  isStateKnown: true,
  areRulesKnown: true,
  showsCode: false,
}

/** A trace that another implementation has recorded. */
export const TRACE: RunCapabilities = {
  ...SIMULATION,
  canEdit: false,
  canEditServers: false,
  isStateKnown: false,
  areRulesKnown: false,
}

/** A learner's program in the simulator. It implements only Figure 2, and may be slow or never return. */
export const PROGRAM: RunCapabilities = {
  ...SIMULATION,
  canEditServers: false,
  canSimulateAhead: false,
  areRulesKnown: false,
  showsCode: true,
}
