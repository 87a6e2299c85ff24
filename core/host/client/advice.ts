/** The caller's next step after a refusal. */

const raise = (limit: string): string => `or let an operator raise the limit ${limit}.`;

const next: { readonly [code: string]: string } = {
  STALE_TOKEN: 'The lease is over, and nothing was changed. Stop the work, and acquire the lock again.',
  VALUE_TOO_LARGE: 'Split the value.',
  KEY_TOO_LONG: 'Shorten the key.',
  BAD_COMMAND:
    'One of its arguments has the wrong type. Names are strings, numbers are whole, and a value is either.',
  TOO_MANY_KEYS: `Delete keys, ${raise('keys')}`,
  QUOTA_EXCEEDED: 'The group is full. Delete keys, or let an operator raise --quota-bytes of its replicas.',
  TOO_MANY_SESSIONS: `Close clients, ${raise('sessions')}`,
  TOO_MANY_LOCKS: `Release locks, ${raise('locksHeld')}`,
  TOO_MANY_BARRIERS: `Remove barriers with barrier.remove() or stormglass barriers --remove, ${raise('barriers')}`,
  ALREADY_REGISTERED:
    'Another session has this name. If its program has crashed, register with { takeOver: true }.',
  NOT_REGISTERED:
    'This session has not registered that name, or has lost it: the participant was removed, or taken over.',
  HAS_CHILDREN: 'Remove the barriers that have it as their parent first.',
  TOO_MANY_WAITS: 'Spread the waits over several clients.',
  QUEUE_FULL: `Try again later, ${raise('lockQueue')}`,
  LEASE_TTL_OUT_OF_RANGE:
    'Give a lease in that range. For up to 60 s, give the client a longer sessionTtlUs.',
  LIMIT_OUT_OF_RANGE: 'Give a value in that range.',
  NOT_OPERATOR: "It needs an operator's certificate.",
  WATCH_BEHIND:
    'No replica that answers still has the changes that it needs. Read the present state, and watch from its index.',
  WATCH_AHEAD:
    'The log of this group has not reached that index. Read the present state, and watch from its index.',
  CHANGING: 'Another change is under way. Wait until it has ended.',
  MEMBERS_CHANGED: 'The members have changed meanwhile. Look at them, and ask again.',
  MEMBERS_FIXED: 'The members of this group cannot change.',
  NO_VOTERS: 'A group needs at least one replica that votes. To end the group, stop its replicas.',
  MEMBER_TWICE: 'Name each replica once.',
  TOO_MANY_MEMBERS: 'Remove other members first.',
  MEMBER_WAS_REMOVED: 'A removed replica cannot come back. Let a new one join in an empty folder.',
  UNKNOWN_MEMBER: 'Look at the members for their ids.',
  MEMBER_TOO_OLD: 'A member runs an older version. Upgrade all members first.',
  MEMBER_NOT_MET: 'The leader has never met one of the members, so it does not know its release. Start it.',
  LEARNER_BEHIND:
    'A new replica has not got the log in time. It stays without a vote: start it, and ask again.',
  OTHER_MACHINE: 'The group does not run this state machine. Start its replicas with it.',
  MEMBER_LACKS_MACHINE:
    'A member does not have this version of the state machine. Restart each replica with it.',
  UNKNOWN_FUNCTION:
    'The code that the group runs lacks it. If it is new, restart all replicas with it first, and for a new version call upgradeMachine().',
  TIME_LIMIT:
    'It did not end in time, and changed nothing. Look for a loop without end, or raise --call-timeout of the replicas.',
  MACHINE_KEY:
    "The key belongs to the group's state machine. Change it with a command. An operator can force the write.",
  RESULT_TOO_LARGE: 'Return less, for example one page of store.list() at a time.',
  WRITES_TOO_LARGE: 'Spread the writes over several commands.',
  NO_QUORUM: 'Too few of the new voters can be reached. Start them, and ask again.',
};

/** @returns a sentence after a space, or nothing for other codes */
export function nextAfter(code: string): string {
  const sentence = next[code];
  return sentence === undefined ? '' : ` ${sentence}`;
}
