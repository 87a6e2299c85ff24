/** Operations that do not check their fencing token, while a plain write does. */
import type { DecodedCommand } from '../../core/machine/commands.ts';
import type { Machine } from '../../core/machine/contract.ts';
import { createMachine } from '../../core/machine/machine.ts';
import type { Operation } from '../../core/machine/operations.ts';
import type { ReplicaParts } from '../replica/replica-system.ts';
import { replace, type PlantedBug } from './bug.ts';

/** The guards of these operations are ignored. */
function unguarded(...kinds: readonly Operation['f'][]): ReplicaParts {
  const machine = (group?: number): Machine => {
    const made = createMachine(undefined, group);
    replace(made, 'apply', (apply) => (index, decoded, effects) => {
      const command = decoded as DecodedCommand;
      const isIgnored = command.kind === 'request' && kinds.includes(command.op.f);
      const op = isIgnored ? { ...command.op, guard: undefined } : null;
      return apply(index, op === null ? command : { ...command, op }, effects);
    });
    return made;
  };
  return { options: { machine } };
}

/** The next holder's data is gone. */
export const deleteUnfenced: PlantedBug = {
  id: 'delete-unfenced',
  mistake: 'A delete ignores its fencing token; only writes check it.',
  source: 'HeliosSoftware/hfs#312: DELETE ignores If-Match',
  breaks: ['no-stale-write', 'linearizable-lock'],
  scenarios: ['zombie-changes'],
  parts: unguarded('delete'),
};

/** The version may still be the one that the old holder saw, so it does not replace the token. */
export const casUnfenced: PlantedBug = {
  id: 'cas-unfenced',
  mistake: 'A compare-and-set checks the version of its key, but ignores its fencing token.',
  source: 'our own: the version only shows that nobody has written yet',
  breaks: ['no-stale-write', 'linearizable-lock'],
  scenarios: ['zombie-changes'],
  parts: unguarded('cas'),
};

/** Writes of siblings have code of their own, apart from the plain registers. */
export const siblingsUnfenced: PlantedBug = {
  id: 'siblings-unfenced',
  mistake: 'Writes to keys with concurrent values ignore their fencing token.',
  source: 'our own: a second way to write data',
  breaks: ['no-stale-write', 'linearizable-lock'],
  scenarios: ['zombie-changes'],
  parts: unguarded('putSiblings', 'deleteSiblings', 'casSiblings'),
};

/** A barrier is no data, but the next holder may rely on it. */
export const barriersUnfenced: PlantedBug = {
  id: 'barriers-unfenced',
  mistake: 'Requests that create or destroy a barrier are applied without checking their fencing token.',
  source: 'our own: the token was only thought of for data',
  breaks: ['no-stale-write', 'linearizable-lock'],
  scenarios: ['zombie-changes'],
  parts: unguarded('createBarrier', 'destroyBarrier'),
};
