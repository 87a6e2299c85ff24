/** The commands for a group of real replicas. */
import { flag, needed, text } from '../option-kinds.ts';
import type { Command } from '../option-kinds.ts';
import { certsCommand, networkFlags } from './network-flags.ts';

const groupFlags = {
  peers: { ...text('addresses of the replicas, such as 127.0.0.1:7000,127.0.0.1:7001'), demandOption: true },
  cluster: text('name of the cluster (default: stormglass)'),
  ...networkFlags,
} as const;
const json = flag('print one JSON document');
const guard = text(
  'write only while a lock is held with this fencing token, given as LOCK:TOKEN, such as deploy:17',
);
const clientExits = 'Exit codes: 0 done · 1 refused · 2 bad usage · 4 the group did not answer.';

export const groupCommands = {
  serve: {
    group: 'core',
    about: 'run one real replica, with files and TCP',
    options: {
      id: text('position of this replica in --peers, from 0'),
      peers: text(
        'addresses of all initial members of the group, in the order of their ids, such as 127.0.0.1:7000,127.0.0.1:7001',
      ),
      'moved-from': text('the --peers of the last start, if the addresses have changed on purpose'),
      join: text('instead of --id and --peers: join the group that has a replica at this address'),
      listen: text('address of this replica, if it joins with --join or has joined that way before'),
      bind: text('where to listen, if that is not the address that the others know, such as 0.0.0.0:7000'),
      dir: text('folder for its data; created if missing'),
      machine: text('file whose default export is your state machine, from stateMachine()'),
      'call-timeout': text(
        'a command or a query of that machine fails if it runs for longer, up to 60s (default: 1s)',
      ),
      cluster: text('name of the cluster; replicas of other clusters are refused (default: stormglass)'),
      ...networkFlags,
      http: text('serve /livez, /readyz and /metrics on this address, in plain HTTP, such as 127.0.0.1:9100'),
      heartbeat: text('time between two heartbeats of the leader (default: 50ms)'),
      'election-timeout': text(
        'a follower starts an election when it has heard no leader for one to two times this long (default: 150ms)',
      ),
      'snapshot-every': text(
        'take a snapshot after this many entries (default: 1000, and more as the state grows)',
      ),
      'quota-bytes': text(
        'refuse writes that take all keys and values above this size (default: depends on the memory)',
      ),
      observe: text(
        'append the events of the replica, such as elections and commits, to this file as JSON Lines',
      ),
    },
    exits:
      'Exit codes: 0 after SIGTERM, or the group has removed this replica · 1 it stopped after an error · 2 it could not start · 3 an internal error · 130 Ctrl-C.',
  },
  status: {
    group: 'core',
    about: 'show the leader, the quorum, and the lag and state digest of each replica',
    options: {
      ...groupFlags,
      timeout: text('how long to wait for each response of a replica (default: 2s)'),
      json,
    },
    example: ['stormglass status --peers 127.0.0.1:7000', 'one address is enough to find all members'],
    exits:
      'Exit codes: 0 healthy · 1 no quorum, or an alarm · 2 bad usage · 4 the group works, but one of its members does not.',
  },
  get: {
    words: '<name>',
    group: 'core',
    about: 'print the value of a key',
    options: {
      name: needed('the key'),
      prefix: flag('list all keys that begin with the name, and their values'),
      ...groupFlags,
      json,
    },
    exits: 'Exit codes: 0 found · 1 no such key · 2 bad usage · 4 the group did not answer.',
  },
  put: {
    words: '<name> [value]',
    group: 'core',
    about: 'write a key',
    options: {
      name: needed('the key'),
      value: { type: 'string', describe: 'the text to store (default: read from standard input)' },
      integer: flag('store the value as an integer'),
      'if-version': text('write only if the key has this version; 0: only if it does not exist'),
      force: flag('as an operator, write even a key of the state machine; the value is then JSON'),
      guard,
      ...groupFlags,
      json,
    },
    exits: clientExits,
  },
  delete: {
    words: '<name>',
    group: 'core',
    about: 'delete a key',
    options: {
      name: needed('the key'),
      force: flag('as an operator, delete even a key of the state machine'),
      guard,
      ...groupFlags,
      json,
    },
    exits: clientExits,
  },
  watch: {
    words: '<name>',
    group: 'core',
    about: 'print each change of a key, a prefix or a lock',
    options: {
      name: needed('the key'),
      prefix: flag('watch all keys that begin with the name'),
      lock: flag('watch the lock of this name'),
      after: text('begin after this index, as an earlier watch or get --prefix --json printed it'),
      ...groupFlags,
      json: flag('print one JSON document on each line'),
    },
    exits:
      'Exit codes: 0 after SIGTERM, or a closed pipe · 1 refused, or too far behind · 2 bad usage · 4 the group did not answer · 130 Ctrl-C.',
  },
  lock: {
    words: '<name>',
    group: 'core',
    about: 'acquire a lock, and hold it while the command after -- runs',
    options: {
      name: needed('the lock'),
      wait: text('how long to wait for the lock; 0 does not wait (default: until it is free)'),
      ttl: text(
        'length of the lease, 1s to 60s; it is renewed while the command runs (default: 10s at first, then it adapts)',
      ),
      'kill-after': text('if the lease is lost, SIGKILL follows SIGTERM after this time (default: 2s)'),
      ...groupFlags,
    },
    example: [
      'stormglass lock deploy --peers 127.0.0.1:7000 -- ./deploy.sh',
      'the command gets the fencing token in STORMGLASS_TOKEN',
    ],
    exits:
      "Exit codes: the command's own · 2 bad usage · 124 the lock was not acquired · 125 the lease was lost · 126 or 127 the command cannot be run.",
  },
  barriers: {
    group: 'core',
    about: 'list the barriers of a group with their participants, or remove one',
    options: {
      remove: text('remove the barrier of this name; participants that wait there get the outcome "broken"'),
      ...groupFlags,
      json,
    },
    example: [
      'stormglass barriers --peers 127.0.0.1:7000 --remove job-17',
      'remove a barrier that a job has left behind',
    ],
    exits: 'Exit codes: 0 done · 1 refused, or no such barrier · 2 bad usage · 4 the group did not answer.',
  },
  limits: {
    group: 'core',
    about: 'show or set how many keys, sessions, locks and barriers a group allows',
    options: {
      keys: text('maximum number of keys'),
      'value-bytes': text('maximum size of one value'),
      sessions: text('maximum number of sessions'),
      'locks-held': text('maximum number of locks that are held at once'),
      'lock-queue': text('maximum number of requests that wait for one lock'),
      barriers: text('maximum number of barriers'),
      ...groupFlags,
      json,
    },
    exits: clientExits,
  },
  members: {
    group: 'core',
    about: 'show or change the members of a group',
    options: {
      ...groupFlags,
      add: text('addresses of new voting replicas; start them with serve --join'),
      'add-learner': text('addresses of new replicas that serve reads and do not vote'),
      remove: text('ids of replicas to remove permanently, such as 0,2'),
      'owner-only': flag(
        'close a group that began with 0.11.0 or older to all users but the one who runs it',
      ),
      within: text('how long new replicas may take to catch up with the log (default: 30s)'),
      json,
    },
    example: [
      'stormglass members --peers 127.0.0.1:7000 --remove 2 --add 127.0.0.1:7003',
      'replace a lost replica by a new one',
    ],
  },
  backup: {
    group: 'core',
    about: 'write the state of a running group to a file',
    options: {
      to: { ...text('the backup file to create'), demandOption: true },
      replica: text('id of the replica to take it from (default: any)'),
      ...groupFlags,
    },
    exits: 'Exit codes: 0 the file is complete · 1 no backup was written · 2 bad usage · 130 interrupted.',
  },
  restore: {
    group: 'core',
    about: 'create a new group from a backup',
    options: {
      from: {
        ...text("a backup file, or a copy of a replica's folder; it is not changed"),
        demandOption: true,
      },
      dir: { ...text('folder to create for the data of the first replica'), demandOption: true },
      cluster: {
        ...text('name of the new cluster, which must differ from the old name'),
        demandOption: true,
      },
      listen: { ...text('address of that replica, such as 127.0.0.1:7000'), demandOption: true },
      'token-margin': text(
        'raise fencing tokens by this much, so that they exceed those that the old group issued after the backup (default: 1000000000)',
      ),
    },
  },
  certs: certsCommand,
} as const satisfies { readonly [name: string]: Command };
