/** Mistakes with the journal that the groups of a host share. */
import { journalFolder } from '../../core/groups/journal/names.ts';
import { lostWritesName } from '../../core/wal/file-names.ts';
import { Replica } from '../../core/replica/replica.ts';
import { replace } from './bug.ts';
import type { PlantedBug } from './bug.ts';

/** Only the journal was synced, so a power cut takes acknowledged entries out of the groups' own files. */
export const journalNotReplayed: PlantedBug = {
  id: 'journal-not-replayed',
  mistake:
    'A host restarts its Raft groups from their own files, without replaying the journal that they share.',
  source: 'our own: the redo pass of Mohan and others, ARIES, TODS 1992, left out',
  breaks: ['committed-durable'],
  scenarios: ['many-groups', 'shared-journal'],
  parts: {
    hostPorts(ports) {
      replace(ports.disk, 'list', (list) => (folder) => (folder === journalFolder ? [] : list(folder)));
      return ports;
    },
  },
};

/** The logs look whole, and end before entries that their replicas had acknowledged. */
export const journalRotCutAsTorn: PlantedBug = {
  id: 'journal-rot-cut-as-torn',
  mistake:
    'The shared journal of a host is replayed only up to a corrupted record, and its Raft groups continue without a repair.',
  source: 'Alagappan and others, Protocol-Aware Recovery, FAST 2018, section 2.3',
  breaks: ['committed-durable'],
  scenarios: ['shared-journal'],
  parts: {
    make(ports, options) {
      replace(
        ports.disk,
        'list',
        (list) => (folder) => list(folder).filter((name) => name !== lostWritesName),
      );
      return new Replica(ports, options);
    },
  },
};
