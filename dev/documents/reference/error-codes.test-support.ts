/** What each error code means. `reference.test.ts` compares these codes with those of the source. */

export const errorCodes: { readonly [section: string]: { readonly [codes: string]: string } } = {
  'Runs without a verdict': {
    UNSUPPORTED:
      'A program needs something that is not simulated, or the workload `discovered()` cannot explore your application.',
    GUEST_UNSUPPORTED:
      'The error that your program itself gets when it uses something that is not simulated. "Guest" means a program in the simulation.',
    UNSUPPORTED_NODE: 'This version of Node, or this other runtime, is not supported.',
    GUEST_IN_PROMISE:
      'You called `runSeed()` on Node programs from a promise callback, where their own promises cannot run. Write `await inMacrotask(() => runSeed(…))`.',
    BAD_SCHEMA: 'PostgreSQL rejects the schema that you gave to `postgres()`.',
    BAD_SETUP:
      'A set-up job, such as a migration, failed, or PostgreSQL rejects the `settings` of `postgres()`.',
    BAD_START:
      'A service did not start, even without faults, while Stormglass prepared a workload such as `recorded()` or `openApi()`. Or Go cannot build its program.',
    'BAD_OPENAPI, BAD_RECORDING':
      'The OpenAPI document or the recording is invalid or too large, or the recording does not work even without faults.',
    'BAD_HEADERS, BAD_STUB':
      'Your function that computes request headers or replaces a command threw, was `async`, or returned something invalid. `BAD_STUB` also reports an invalid HTTP stub.',
    BAD_ADAPTER:
      'The module that connects your lock to a report card cannot be loaded or lacks the required export, or its fencing token is not a whole number.',
    BAD_MESSAGE:
      'Stormglass could not read a message of your Raft, or your function in the option `message` threw.',
    CANNOT_RUN:
      'Stormglass or one of its built-in servers failed. Check that you have enough free memory and disk space.',
    INTERNAL:
      'An unexpected error occurred in Stormglass, or in code of your scenario that runs outside the simulated processes.',
  },
  'Scenarios and configuration': {
    'BAD_SCENARIO, BAD_CONFIG':
      'A field of the scenario or of the configuration is unknown, or has an invalid value.',
    'UNKNOWN_SCENARIO, SCENARIO_TWICE': 'No scenario has this name, or two scenarios have it.',
    MIXED_VERSIONS:
      'A scenario file imports another version of Stormglass than the one whose command runs it.',
    SCENARIO_GONE: 'A repro file refers to a scenario that has since been moved, renamed or deleted.',
    NO_SCENARIO_FILES: 'A pattern in the option `scenarios` of the configuration matches no file.',
    'SCENARIO_FILE_NOT_FOUND, MODEL_FILE_NOT_FOUND': 'The file of the scenario or the model does not exist.',
    'SCENARIO_FILE_KIND, MODEL_FILE_KIND':
      "The file's name does not end in `.js`, `.mjs`, `.cjs`, `.ts`, `.mts` or `.cts`.",
    'SCENARIO_FILE_EMPTY, MODEL_FILE_EMPTY':
      'The file exports no scenario, or its default export is not a model.',
    'SCENARIO_FILE_THREW, CONFIG_FILE_THREW, MODEL_FILE_THREW':
      'The file threw an error while it was being loaded.',
    SCENARIO_FILE_ENDLESS: 'The file did not finish loading. Look for an infinite loop at its top level.',
  },
  'Commands and flags': {
    'UNKNOWN_COMMAND, UNKNOWN_BUG, UNKNOWN_SECTION':
      'No command, planted bug or benchmark section has this name.',
    'BAD_OPTION, UNKNOWN_OPTION':
      'A flag or option is unknown, has an invalid value, or cannot be combined with another one.',
    'BAD_SEED, BAD_SEEDS, BAD_FIRST, BAD_WORKERS, BAD_SHARD, BAD_VERIFY, BAD_IGNORE, BAD_WITHOUT, BAD_EXPERIMENTS, BAD_REPORTER, BAD_LOAD':
      'A flag is missing, has an invalid value, or does not fit the other arguments.',
    'BAD_TIME, BAD_TIME_LIMIT, BAD_SHRINK_TIME, BAD_EVENT_LIMIT':
      'A time is out of range, or is not written like `500ms`, `60s` or `5m`.',
    'BAD_NODES, BAD_DURATION, BAD_FAULTS, BAD_VARIATION':
      'The value of `--nodes`, `--duration` or `--faults` is invalid, or does not suit the scenario. These flags change only built-in scenarios.',
    'NO_REPOSITORY, BAD_REF': '`--changed` finds no Git repository, or no commit to compare with.',
    NO_PROGRAMS: 'You gave `--coverage`, but no scenario has services whose lines it could measure.',
    'OUT_NOT_WRITABLE, TEMP_NOT_WRITABLE':
      'Stormglass cannot write to the output folder, or to the folder for temporary files.',
    'NO_PACKAGE, BAD_PACKAGE, BAD_PROJECT_FILE':
      '`init` finds no `package.json`, or cannot parse it or another file of your project.',
    'NO_BACKEND, NO_ENTRY_FILE, NO_COMPOSE_FILE':
      '`init` cannot tell which package is your backend or which file starts it, or cannot find the Compose file.',
    BAD_FOLDER: 'The folder in `init --dir` is not a plain path inside the current folder.',
    FILES_EXIST: '`init` or `record` would overwrite a file of yours.',
    RAFT_NOT_STARTED: '`init raft` could not start each replica on a simulated host of its own.',
    CANNOT_INSTALL:
      'In a clone of Stormglass, `npm run real-bugs` or `npm run bench` could not install the packages that it needs.',
  },
  'Replays and reports': {
    'REPRO_NOT_FOUND, RESULT_NOT_FOUND':
      'The repro file or the result file does not exist, or cannot be read.',
    RESULT_UNFINISHED:
      'The last campaign in that folder has no verdict: it is still running, or was killed, or could not write its result.',
    'BAD_REPRO, BAD_RESULT, BAD_TRACE, BAD_KNOWN_FINDINGS':
      'The file is damaged, comes from a release whose format this one cannot use, or does not fit its scenario or the command.',
    INPUT_TOO_LARGE:
      "The history, repro, page, trace or result would not fit into Node's heap. `NODE_OPTIONS=--max-old-space-size=MEGABYTES` makes the heap larger.",
    BAD_EVENT:
      'The run has no event with the number that you gave to `replay`, or `--from` is after `--until`. For `check`, an event in the history is invalid.',
    BAD_HOST: 'The run has no host with the name that you gave to `--focus` or `--dump`.',
    BAD_PRINT:
      'The value of `--print` is not a file, a line and an expression, or does not fit the code that the run loads.',
    'BAD_REPORT_FILE, BAD_EXPORT, BAD_HISTORY_FORMAT, BAD_EMIT':
      'The format or the file name is not valid for that flag, or the flag cannot be used for this run.',
    TEST_EXISTS: '`--emit` would overwrite a file.',
    'PAGE_NOT_MADE, EXPORT_NOT_RECORDED, HISTORY_NOT_RECORDED':
      'The run did not produce the data for the HTML page, the export or the history. For example, no client started an operation.',
    'NO_FINDINGS, UNKNOWN_FINDING':
      'No run has used this output folder, or its last run has no findings or none with this number, or you gave `accept` the number of a warning.',
    'SHARD_MISSING, SHARD_OVERLAP':
      'Among the results that you gave to `stormglass report`, a shard is missing or occurs twice.',
    'SHARD_OTHER_COMMIT, SHARD_OTHER_CONFIGURATION':
      'The shards were run at different commits, or with different releases of Stormglass, scenarios, seeds or flags.',
  },
  'Models and recorded histories': {
    UNKNOWN_MODEL: 'No built-in model has this name.',
    WHICH_MODEL: 'Stormglass cannot guess the model from the operations. Choose one with `--model`.',
    'UNFIT_MODEL, BAD_OPERATION':
      "The model knows none of the history's operations, or cannot interpret one of them.",
    'BAD_MODEL, MODEL_THREW': 'Your own model is invalid, or threw an error.',
    'BAD_INITIAL, BAD_FIRST_VALUE':
      'The model cannot start with the given initial value, or you must give one with `--initial`.',
    'BAD_FORMAT, BAD_MAX_STATES': 'The value of `--format` or `--max-states` is invalid.',
    'HISTORY_NOT_FOUND, HISTORY_NOT_READABLE': 'The file does not exist, or cannot be read.',
    'EMPTY_HISTORY, CUT_HISTORY': 'The file contains no operation, or is cut off.',
    BAD_GZIP: 'The gzipped file is damaged, or unpacks to far more than a history does.',
    'BINARY_HISTORY, UNKNOWN_FORMAT, MIXED_FORMATS':
      'The file is not text, is in no known format, or mixes two formats.',
    'BAD_EDN, BAD_JSON, BAD_LINE':
      'A part of the file cannot be parsed, or a Jepsen log holds more than one test.',
    'EVENT_TOO_LONG, NESTED_TOO_DEEP':
      'One event has more than about 16 million characters, or more than 64 levels of brackets.',
    'TOO_MANY_OPERATIONS, TOO_MANY_PENDING':
      'The history is too long, or too many of its operations are open or have an unknown outcome.',
    DUPLICATE_ID: 'An id or index is not greater than the one before it.',
    'NOT_INVOKED, TIME_GOES_BACK': 'An operation ends without having begun, or ends before it begins.',
    PROCESS_BUSY: 'A process begins an operation before its previous one has ended.',
    INCOMPLETE_REPORT: "The file seems to hold only one client's part of a report of etcd's tests.",
    NOT_WRITABLE: 'The history cannot be written in the chosen format.',
    NOT_LINEARIZABLE: 'No order of the operations explains their responses.',
    UNDECIDED: 'The search reached its limit before it had an answer.',
    TOO_FEW_ANSWERS:
      'Fewer operations succeeded than the option `minAnswered` of `expectLinearizable()` requires, which is 1 by default, or no response could have been wrong.',
    TIMED_OUT:
      'A call took longer than `timeoutMs`. The operation is still recorded, so you can catch this error and continue.',
    CLIENT_BUSY: 'You started an operation on a client whose previous operation has not ended.',
    HISTORY_FULL: 'The history has as many operations as the option `operationsMax` allows.',
    NOT_DATA: 'An operation, a response or a message is not plain data, so it cannot be recorded or sent.',
    CLOCK_WENT_BACK: 'The clock that you gave in the option `nowMs` returned an earlier time than before.',
  },
  'Protocols of your own': {
    NO_SUCH_NODE: 'The process sent a message to a host that does not exist.',
    'ENOSPC, EIO, ENOENT, EEXIST':
      'A disk operation failed with a `DiskError`. If an fsync fails, your handler `synced()` receives the error.',
  },
  'Starting and running a replica': {
    'BAD_ADDRESS, BAD_PEERS, BAD_ID, BAD_FILE, BAD_CONFIGURATION':
      'An option is invalid, and the message says which. Addresses other than loopback need TLS.',
    BAD_TLS:
      "A TLS file cannot be read or used, and the message says why. For example, the key does not match the certificate, or the replica's certificate has expired.",
    BAD_SECRET:
      "[The user's secret](../core/deploy.md#other-users) cannot be created or read, belongs to another user, or is open to others. Clients get this code, too.",
    ADDRESS_NOT_BOUND:
      'The replica cannot listen on its address, for example because the port is in use. See `--bind`.',
    FOLDER_UNUSABLE:
      'The data directory cannot be read, written or locked. Check its permissions and the free space. From `restore`, it can also mean that the source is not a backup.',
    DISK_FAILED: 'A write or an fsync failed, so the replica stopped. Free some space, or replace the disk.',
    FOLDER_IN_USE:
      'Another process has locked the data directory. From `stormglass restore`, it means that the target directory is not empty.',
    FOLDER_OF_ANOTHER:
      'The data directory was created with another `--cluster`, `--id` or `--peers`. Use the original flags, or `--moved-from`. From `restore`, it means that the new group needs a different `--cluster`.',
    FOLDER_NEWER: 'A newer release of Stormglass wrote the data directory or the backup. Run that release.',
    'FOLDER_OLD, FOLDER_DAMAGED, IDENTITY_LOST':
      "The data directory is an old copy, or has lost data: replace the replica. `FOLDER_DAMAGED` can also mean that a new replica's directory is not empty, or that a backup is damaged.",
    'LOG_CORRUPT, SNAPSHOT_CORRUPT':
      'Data on the disk is damaged. The other replicas repair it if they form a majority. If a group of one replica has lost data, restore a backup.',
    LOG_TAIL_DISCARDED:
      'A warning: the last write of the log was incomplete or damaged, so the replica or `restore` went on without it. That is harmless if a crash interrupted the write. Otherwise a group of one has lost the entries that the message names.',
    BAD_MACHINE:
      'Node cannot import the file of `--machine`, or its default export is no state machine. `run` reports this for the machine of a scenario, too, because no replica could load it.',
    OTHER_MACHINE:
      'The log, the group or a request needs [another state machine, or another version of it](../core/machine.md#change-a-machine). The message names both.',
    THREW: 'An unexpected exception. Restart the replica, and report the stack trace as a bug.',
    NOT_JOINED:
      'A new replica was stopped before `members --add` had admitted it. Start it again, and add it.',
    REMOVED:
      'This replica was removed from the group. To reuse the machine, join with an empty data directory.',
    STATE_DIFFERS: "The replica's state differs from that of its peers.",
    BACKUP_FAILED:
      "No backup was written. Usually the group has no quorum, the certificate is not an operator's, or the target file exists or cannot be written.",
  },
  'Refused connections': {
    OTHER_CLUSTER: 'The two sides have different cluster names. Give them the same `--cluster`.',
    OTHER_PROTOCOL: 'The two sides run incompatible releases. Upgrade the older one.',
    OTHER_USER:
      'Without TLS, a group admits only the user who runs it, and the caller has another secret, runs 0.11.0 or older, or connects through a proxy. [Let it in](../core/deploy.md#other-users). Operations of such a client fail with this code.',
    TLS_MISMATCH: 'Only one of the two sides uses TLS.',
    'OTHER_REPLICA, UNKNOWN_ID':
      'The replicas disagree about their ids. Give all of them the same `--peers`, in the same order. `OTHER_REPLICA` is harmless while a new replica replaces an old one at the same address.',
    CLAIMED_ID:
      'Two replicas use the same id, or a replica has returned with an empty data directory. In the second case, replace it.',
    'OLD_BOOT, OLD_COPY':
      'The connecting replica seems to run on an old copy of its data directory. Replace that replica.',
    BAD_CERTIFICATE:
      'A certificate is missing, untrusted, outside its validity period, or issued for another cluster or replica.',
    TOO_MANY_CLIENTS: 'The replica already has 4,000 clients. Other replicas can still connect.',
  },
  'Changing the members or the leader': {
    'CHANGING, TRANSFERRING':
      'Another membership change or leadership transfer is in progress. Wait, and try again.',
    MEMBERS_CHANGED: 'The members have changed in the meantime. List the members, and try again.',
    UNKNOWN_MEMBER: 'You gave an id that is not a member. List the members to see their ids.',
    BAD_TARGET: 'Leadership can be transferred only to a voter.',
    MEMBERS_FIXED:
      'In a simulation, membership changes need `replica({ founders })`, which says how many servers are members at first.',
    'NO_VOTERS, MEMBER_TWICE, TOO_MANY_MEMBERS':
      'The change would leave no voter, list a replica twice, or exceed the limit on members.',
    MEMBER_WAS_REMOVED: 'A removed replica cannot return. Add a new one with an empty data directory.',
    MEMBER_TOO_OLD: 'A member runs a release that does not support this request. Upgrade all members first.',
    MEMBER_NOT_MET:
      'The leader cannot check the release of a member to which it has never been connected. Start that member.',
    LEARNER_BEHIND:
      'A new replica did not catch up with the log in time. Check that it is running, and try again with a longer `--within`.',
    NO_QUORUM: 'Too few of the new voters are reachable. Start them, and try again.',
    STILL_OPEN:
      '`members --owner-only` could not close the group, because a member is down, is not upgraded, or has another secret. The message names it.',
    TRANSFER_GIVEN_UP:
      'The leader stopped waiting for the target to take over, but the transfer may still happen. Check who leads with `status`.',
  },
  Operations: {
    FAILED: 'The operation certainly did not happen, so it is safe to try again.',
    UNKNOWN:
      'The operation may have happened, or may still happen. Read the current state before you repeat it.',
    CLOSED: 'You called a method of a client after its `close()` or `leave()`. Create another client.',
    REFUSED:
      'The replicas refuse this client for a reason that will last, such as a wrong cluster name or certificate, and you asked a watch or an observer to fail in that case. The message has the reason.',
    WORK_NOT_ENDED:
      '`leave()` aborted the signal of some work under a lock, and that work did not end in time. The locks and participants of the client stay until they expire. Let the work react to its signal, or pass a longer `waitMs`.',
    BAD_ARGUMENT:
      'An argument has the wrong type or an unknown name, so nothing was sent. This is the `code` of a `TypeError`.',
    TOO_MANY_WAITS:
      'This client already has 32,768 calls that wait for locks or at barriers. Spread the waits over several clients.',
    'NOT_LEADER, NOT_MEMBER, STALE_REQUEST':
      'A request reached a replica that cannot serve it, or was a late duplicate.',
    WRONG_GROUP:
      "The field `group` of a request's `guard` names another Raft group. Use a lock of the group that gets the request. In a simulation with several groups, it can also mean that a host has no replica of the requested group.",
    'LOG_FULL, UNCOMMITTED_FULL, TOO_MANY_PROPOSALS, TOO_MANY_READS, SESSION_WINDOW_FULL':
      "The group, or this client's session, is temporarily overloaded. Send fewer requests at once.",
    'KEY_TOO_LONG, NAME_TOO_LONG, VALUE_TOO_LARGE, ENTRY_TOO_LARGE, TOO_MANY_KEYS, TOO_MANY_SESSIONS':
      'The request exceeds a limit on sizes, keys or sessions.',
    QUOTA_EXCEEDED:
      'The write did not happen, because the group has reached its quota. Delete keys, or raise the quota.',
    LIMIT_OUT_OF_RANGE:
      'A new limit of the group, such as one from the command `limits`, is outside its allowed range.',
    SESSION_TTL_OUT_OF_RANGE:
      "A session's time to live is outside its allowed range. If you set the client's option `sessionTtlUs` to such a value, you get `BAD_CONFIGURATION` instead.",
    'BAD_COMMAND, BAD_NUMBER':
      'The request is malformed. For example, a value is neither a string nor a safe integer.',
    THREW:
      'A function of your state machine threw, and changed nothing. The `cause` of the error has its error.',
    MACHINE_MISUSE:
      'This is the `code` of that `cause` if the function has misused its store, or has stored or returned what JSON cannot hold.',
    UNKNOWN_FUNCTION:
      'The version of the state machine that the group runs has no command or query of this name.',
    MEMBER_LACKS_MACHINE:
      'A member was not started with this version of the state machine. Restart it with that.',
    'RESULT_TOO_LARGE, WRITES_TOO_LARGE':
      'A function of your state machine returned more than a million characters, wrote more than 1 MiB, or deleted too many keys. It changed nothing.',
    TIME_LIMIT:
      'A function of your state machine [ran for too long](../core/machine.md#limits), or its replica was lost during a slow call. It changed nothing.',
    MACHINE_KEY:
      'The key [belongs to your state machine](../core/machine.md#its-keys), so only its commands may write it.',
    NOT_OPERATOR: 'The request needs an operator certificate.',
    'WATCH_BEHIND, WATCH_AHEAD':
      'The log index that a watch needs is too old, or lies in the future. List the keys, and watch from the index of that listing.',
    SESSION_NOT_OPEN:
      "The client's session has ended, and its locks and ephemeral keys are gone. The client opens a new session by itself.",
    SIBLINGS_FULL: 'A key with concurrent values already has 16 values.',
    KEY_ACTORS_FULL: 'A key with concurrent values already has 64 distinct writers.',
    MERGE_FAILED:
      'The merge function of a key with concurrent values threw an error, or returned an invalid value.',
    'CONTEXT_MALFORMED, CONTEXT_KEY, CONTEXT_AHEAD':
      "A write of concurrent values has an invalid `context` (a version vector). Pass the `context` that `execute({ f: 'getSiblings', key })` returned, unchanged.",
  },
  Locks: {
    'BUSY, TIMEOUT':
      'The lock is already held. You get `BUSY` if you chose not to wait, and `TIMEOUT` if the wait ran out.',
    CANCELLED:
      'Your `signal` aborted the wait for the lock or the work under it, you called `resign()` as the leader of an election, or the client is leaving.',
    NOT_GRANTED:
      'The lock was not acquired, because no leader accepted the request in time. It is safe to try again.',
    UNKNOWN:
      'The group did not say whether the lock was acquired, or you closed the client. Do not release the lock yourself.',
    REFUSED:
      'The replicas refuse this client for a reason that will last, and you asked the campaign to fail in that case.',
    'NAME_TOO_LONG, ENTRY_TOO_LARGE, TOO_MANY_SESSIONS, TOO_MANY_WAITS, BAD_COMMAND':
      'These mean the same as for other operations.',
    'LOST, STALE_TOKEN':
      'The lease has ended, so you no longer hold the lock. Stop the work, and acquire the lock again.',
    NOT_OWNER: "A renewal or release used another holder's token.",
    ALREADY_QUEUED:
      "You passed an `acquire` operation to the client's low-level method `execute()`, while an earlier one with the same `holder` field was still waiting for that lock. Give each a different `holder`.",
    LEASE_TOO_SHORT: "The group's responses took longer than the lease lasts. Pass a larger `ttlMs`.",
    'LEASE_TTL_OUT_OF_RANGE, WAIT_OUT_OF_RANGE, QUEUE_FULL, TOO_MANY_LOCKS, REENTRY_LIMIT':
      'The request exceeds a limit on leases, waits, waiting requests, held locks, or nested acquisitions.',
  },
  Barriers: {
    'UNKNOWN_BARRIER, UNKNOWN_PARENT': 'The barrier, or the parent that you specified, does not exist.',
    BARRIER_EXISTS: 'A barrier with this name already exists, with different options.',
    WRONG_CREATION: 'The barrier was removed and created again. Call `client.barrier()` again.',
    BAD_RATIO:
      'The options `numerator` / `denominator` give the share of participants that must arrive. It must be above 0 and at most 1, with a denominator of at most 1,000,000.',
    'BAD_MIN_PARTICIPANTS, BAD_TIMEOUT, PARENT_SELF':
      '`minParticipants` or the timeout is out of range, or the barrier is specified as its own parent.',
    'TOO_MANY_BARRIERS, TOO_MANY_PARTICIPANTS': 'The request exceeds a limit on barriers or participants.',
    HAS_CHILDREN: 'A barrier that has children cannot be removed. Remove the children first.',
    NOT_REGISTERED:
      "This client's session has not registered the participant, or another session has taken its name over.",
    ALREADY_REGISTERED:
      'Another session has already registered a participant with that name. If its program has crashed, pass `{ takeOver: true }` to `register()`.',
    CANCELLED:
      "Your `signal` cancelled the arrival, and the participant is still registered. If the error's `outcome` is `info`, the group has not confirmed that yet, so the arrival may still count.",
    FUTURE_GENERATION:
      'The participant arrived for a generation that has not begun, or you asked who is missing in one.',
    GENERATION_FORGOTTEN:
      'The participant arrived for a generation older than the 16 that a barrier remembers.',
    PARENT_EMPTY: "The root of the barrier's tree has no participants, so the wait would never end.",
    CHILD_BEHIND:
      'A descendant of this barrier has fallen too many generations behind. Let it catch up first.',
  },
};
