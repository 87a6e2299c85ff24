/** A user's machine as the model for linearizability, so that nobody has to write a second one. */
import type { RegisterOperation } from '../../core/machine/registers/registers.ts';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import { execute } from '../../core/machine/user/execute.ts';
import { storedOf } from '../../core/machine/user/store.ts';
import { callWords } from '../../core/text/machine-words.ts';
import { linearizable } from '../../properties/history/linearizability/linearizable.ts';
import type { AnyModel, Model } from '../../properties/history/linearizability/model.ts';
import type { Property } from '../../properties/property.ts';
import { silently } from '../engine/run/console-lines.ts';
import { KeySnapshot } from './key-snapshot.ts';
import { callOf, isPlannedCall, responseOf, type PlannedCall, type Response } from './planned-calls.ts';

type Write = Exclude<RegisterOperation, { readonly f: 'get' }>;
type Value = Response & { readonly error?: string; readonly done?: boolean };

/** A step runs the user's code, so a search gets fewer steps than with a built-in model. */
const STATES_MAX = 100_000;

function modelOf(machine: StateMachine): Model<KeySnapshot, PlannedCall | Write, Value> {
  return {
    name: machine.name,
    init: () => new KeySnapshot(),
    handles: (op) => isPlannedCall(op) || ['put', 'delete', 'cas'].includes(op?.f),
    prepare: (operations) =>
      operations.filter(({ op, value }) => {
        // The group has refused it, or no replica has run it.
        if ((value as Value | undefined)?.error !== undefined) return false;
        return !isPlannedCall(op) || (op.f === 'query' ? value : op.stamp) !== undefined;
      }),
    step(keys, op, value) {
      if (!isPlannedCall(op)) return value?.done === false ? keys : afterWrite(keys, op);
      const { answer, writes } = silently(() => execute(machine, callOf(op), keys));
      const fits = value === undefined || JSON.stringify(value) === JSON.stringify(responseOf(answer));
      return fits ? keys.after(writes) : null;
    },
    readOnly: (op, value) => op.f === 'query' || value?.threw !== undefined,
    describe(op, value) {
      const asked = isPlannedCall(op) ? callWords(callOf(op)) : `${op.f} ${op.key}`;
      return value === undefined
        ? asked
        : `${asked} → ${value.threw ?? JSON.stringify(value.result) ?? 'done'}`;
    },
  };
}

/** The model of a register checks the responses to these. Here only their effect counts. */
function afterWrite(keys: KeySnapshot, op: Write): KeySnapshot {
  return keys.after(new Map([[op.key, op.f === 'delete' ? null : storedOf(op.key, op.value)]]));
}

export function machineLinearizable(machine: StateMachine): Property {
  const property = linearizable(modelOf(machine) as AnyModel);
  return {
    ...property,
    // A machine without queries and results has no responses to check.
    mayNeverRun: true,
    watch: (context) => property.watch({ ...context, searchAnyway: false, maxStates: STATES_MAX }),
  };
}
