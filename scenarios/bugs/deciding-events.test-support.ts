/** By run: a step without which a reader of the timeline could not name the mistake. */
export const decidingEvents = new Map([
  ['election-safety stale-vote-counted lossy-and-slow 46', /^n2 heard from n0: voteReply term 4 refused$/],
  [
    'linearizable-register truncate-on-match duplicated-and-reordered 2',
    /^n0 removed entries 108–141 from its log/,
  ],
  [
    'fifo-grants fair-queue-evicts-live lock-storm 1',
    /^n0 put c\d out of line for l1, though it still waited$/,
  ],
  [
    'progress transfer-accepts-writes transfer-under-load 38',
    /^n0 appended entry \d+ .*, which n1 did not get in time$/,
  ],
  [
    'exactly-once reply-memo-not-in-snapshot follower-behind-snapshot 1',
    /^n0 restored the snapshot at 71 from the leader/,
  ],
  [
    'state-machine-safety applied-index-apart follower-behind-snapshot 1',
    /^n3 restored a snapshot of the state at entry 28: state 2d1a9459$/,
  ],
  [
    'linearizable-register read-by-role follower-reads 2',
    /^n1 sent messages to n0, n2, n3, but all were lost/,
  ],
  [
    'no-stale-write no-fence zombie-holder 1',
    /^n0 let through a write under token 45 of l0, whose token was 78, on /,
  ],
  [
    'barrier-not-early barrier-generation-ignored barrier-resets 1',
    /^n0 counted p4, arrived for generation 6 of b$/,
  ],
  [
    'vote-once vote-not-persisted crash-during-fsync 2',
    /^n\d lost power before what it wrote at \d+\.\d+ s was durable$/,
  ],
]);
