/** The responses of the locks that only say whether they did what was asked. */
import type { ResponseFields, ResponseRules } from '../../allowed-response.ts';
import type { Model } from '../../model.ts';

const done = { acquire: 'acquired', renew: 'renewed', release: 'released' } as const;

interface LockRequest {
  readonly f: keyof typeof done;
}

/** `{ acquired: false }` */
export function yesOrNoFields({ f }: LockRequest, value: unknown): ResponseFields {
  return typeof value === 'boolean' ? { [done[f]]: value } : { response: value };
}

/**
 * Lists the responses of such a lock by trying both on its `step`.
 * @param model returns the model, which is still being defined when this is called
 */
export function yesOrNo<State, Op extends LockRequest>(
  model: () => Pick<Model<State, Op, boolean>, 'step'>,
): ResponseRules<State, Op, boolean> {
  return {
    model,
    allowed: (state, op) =>
      [true, false]
        .filter((value) => model().step(state, op, value) !== null)
        .map((value) => yesOrNoFields(op, value)),
    asFields: yesOrNoFields,
  };
}
