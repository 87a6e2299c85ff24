/**
 * A replica's level says which messages and log entries its release knows. It gets none of a higher level.
 *
 * | level | knows |
 * |---|---|
 * | 1 | keys, locks and barriers |
 * | 2 | changes of the members |
 * | 3 | watches, listings, session keys, limits of the group, and the requests of operators |
 * | 4 | requests beyond a session's window, taking over a participant, and looking into barriers |
 * | 5 | the state machines of users, whose commands each replica runs |
 * | 6 | the outcomes of such commands, which only the leader runs, and keys that belong to a machine |
 */
export const levels = {
  first: 1,
  memberChanges: 2,
  fleets: 3,
  agents: 4,
  userMachines: 5,
  outcomes: 6,
} as const;

/** The level of this release. */
export const ownLevel: number = levels.outcomes;
