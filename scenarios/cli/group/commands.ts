/** The commands for a group of real replicas. */
import { flag, text } from '../option-kinds.ts';
import type { Command } from '../option-kinds.ts';
import { certsCommand, networkFlags } from './network-flags.ts';

export const groupCommands = {
  serve: {
    about: 'Raft core: run one real replica, with files and TCP',
    options: {
      id: text('position of this replica in --peers, from 0'),
      peers: text(
        'addresses of all replicas that found the group, in order of their ids: 127.0.0.1:7000,127.0.0.1:7001',
      ),
      'moved-from': text('the --peers of the last start, if the addresses have changed on purpose'),
      join: text('instead of --id and --peers: join the group that has a replica at this address'),
      listen: text('with --join, and for a replica that has joined before: its address'),
      bind: text('where to listen, if that is not the address that the others know: 0.0.0.0:7000'),
      dir: text('folder for its data; created if missing'),
      cluster: text('name of the cluster; replicas of other clusters are refused (stormglass)'),
      ...networkFlags,
      observe: text('append what the replica observes to this file, as JSON Lines'),
    },
  },
  members: {
    about: 'Raft core: show or change the members of a real group',
    options: {
      peers: { ...text('addresses of the group: 127.0.0.1:7000,127.0.0.1:7001'), demandOption: true },
      add: text('addresses of new replicas, which vote; start them with serve --join'),
      'add-learner': text('addresses of new replicas that serve reads and do not vote'),
      remove: text('ids of replicas that leave for good: 0,2'),
      within: text('how long new replicas may take to get the log (30s)'),
      cluster: text('name of the cluster (stormglass)'),
      ...networkFlags,
      json: flag('print one JSON document'),
    },
    example: [
      'stormglass members --peers 127.0.0.1:7000 --remove 2 --add 127.0.0.1:7003',
      'replace a lost replica by a new one',
    ],
  },
  restore: {
    about: "Raft core: make a new group from a copy of a real replica's folder",
    options: {
      from: { ...text('the copy; it is not changed'), demandOption: true },
      dir: { ...text('new folder'), demandOption: true },
      cluster: { ...text('name of the new group, which the old one must not have'), demandOption: true },
      listen: { ...text('address of the replica: 127.0.0.1:7000'), demandOption: true },
    },
  },
  certs: certsCommand,
} as const satisfies { readonly [name: string]: Command };
