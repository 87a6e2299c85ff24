/** Lets `discovered()` see the rules of express-validator 6 and 7. Each chain counts as one validation. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Adapter } from '../adapter.ts';
import type { Shape } from '../observed.ts';
import { after, settled, wrap } from '../patch.ts';
import type { Notes } from '../request/notes.ts';
import { partNames } from '../request/sent.ts';
import { validationOf } from './checked.ts';
import { shapeOfRule } from './named-rules.ts';
import { atLeast, merged, nested, stepsOf } from './shapes.ts';

type Class = { readonly prototype: object };
interface Item {
  readonly validator?: unknown;
  readonly negated?: boolean;
}
interface Context {
  readonly fields: readonly string[];
  readonly locations: readonly string[];
  readonly stack: readonly Item[];
  readonly optional: unknown;
  readonly errors: readonly { readonly path?: string; readonly param?: string }[];
}

/** An item does not keep the name of its rule. */
const shapes = new WeakMap<Item, Shape>();

const rules: Adapter<{ readonly ValidatorsImpl: Class }> = {
  file: /^express-validator\/(lib|src)\/chain\/validators-impl\.js$/,
  patch({ ValidatorsImpl: { prototype } }) {
    const names = Object.getOwnPropertyNames(prototype).filter((name) =>
      /^(is[A-Z]|matches|equals|contains)/.test(name),
    );
    for (const name of names)
      after(prototype, name, ({ lastValidator }: { readonly lastValidator: Item }, given) => {
        const least = name === 'isArray' && isObject(given[0]) ? atLeast('array', given[0]['min']) : {};
        // It turns each value into a text first, so a number passes.
        const shape = /^is(Numeric|Decimal)$/.test(name)
          ? { type: 'number' as const }
          : shapeOfRule(name, given);
        if (lastValidator.negated !== true) shapes.set(lastValidator, { ...shape, ...least });
      });
  },
};

function note(notes: Notes, { fields, locations, stack, optional, errors }: Context): void {
  const shape = merged(...stack.map((item) => shapes.get(item) ?? {}));
  const isRequired = !optional && stack.some(({ validator }) => validator !== undefined);
  const parts = locations.map((location) => notes.sent.part(partNames.get(location) ?? location));
  for (const steps of fields.map(stepsOf)) {
    // `check` looks in all parts.
    const usual = parts.find(
      ({ place }) => place[0] === (notes.sent.part('body').value === undefined ? 'query' : 'body'),
    );
    const { place } = parts.find(({ value }) => isObject(value) && steps[0]! in value) ?? usual ?? parts[0]!;
    for (const other of parts) if (other.place !== place) notes.forget(other, steps[0] ?? '');
    const failed = errors
      .map(({ path, param }) => stepsOf(path ?? param ?? ''))
      .filter((one) => steps.every((step, i) => step === '*' || step === one[i]));
    notes.validated(validationOf(place, nested(steps, shape, isRequired), failed));
  }
}

const runner: Adapter<{ readonly ContextRunnerImpl: Class }> = {
  file: /^express-validator\/(lib|src)\/chain\/context-runner-impl\.js$/,
  patch({ ContextRunnerImpl }, boot) {
    wrap(ContextRunnerImpl.prototype, 'run', (call) =>
      settled(call, (_, result) =>
        boot.note((notes) => note(notes, (result as { context: Context }).context)),
      ),
    );
  },
};

export const expressValidator = [rules, runner];
