/** The reasons why a replica must not take part again, also after another start. */
import { oldCopy } from './folder-fit.ts';
import { HostError } from '../host-error.ts';

export interface Ban {
  readonly code: 'FOLDER_OLD' | 'STATE_DIFFERS' | 'REMOVED';
  /** The evidence. */
  readonly text: string;
}

export function errorOfBan(path: string, { code, text }: Ban): HostError {
  switch (code) {
    case 'FOLDER_OLD':
      return oldCopy(path, text);
    case 'STATE_DIFFERS':
      return new HostError(
        code,
        `the state in ${path} is not that of the group's majority: ${text}.`,
        'Check that it runs the same code as the others, also in the constants and helpers of a state machine. Then remove this replica from the group, and let a new one join. Keep the folder: it may hold writes that the others lack.',
      );
    case 'REMOVED':
      return new HostError(
        code,
        `the group has removed the replica in ${path}, by ${text}.`,
        'Do not start it again. To use this machine again, let a new replica join in an empty folder.',
      );
  }
}
