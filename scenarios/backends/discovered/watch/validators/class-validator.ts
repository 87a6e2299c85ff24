/** Lets `discovered()` see the rules of class-validator and class-transformer, as NestJS uses them. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import type { Adapter, Boot } from '../adapter.ts';
import type { Shape } from '../observed.ts';
import { after, safely, wrap } from '../patch.ts';
import { checked, type Steps } from './checked.ts';
import { shapeOfRule } from './named-rules.ts';
import { DATE, type Field, merged, objectOf } from './shapes.ts';

type Class = { readonly prototype: object };
interface Rule {
  readonly type: string;
  readonly name?: string;
  readonly propertyName: string;
  readonly constraints?: readonly unknown[];
  readonly constraintCls?: unknown;
  readonly each?: boolean;
}
interface Rules {
  getTargetValidationMetadatas(of: Class, schema: undefined, always: boolean, strict: boolean): Rule[];
  getTargetValidatorConstraints(of: unknown): readonly { readonly name: string }[];
}
interface Types {
  findTypeMetadata(
    of: Class,
    name: string,
  ): { typeFunction?: () => Class; reflectedType?: Class } | undefined;
}
interface Failure {
  readonly property?: string;
  readonly constraints?: object;
  readonly children?: readonly Failure[];
}

const storages = (): { rules?: () => Rules; types?: Types } => ({});
/** Classes may contain each other, and each level multiplies the fields. */
const CLASSES_MAX = 4;
const OF_LISTS = /^(isArray|array[A-Z])/;

function shapeOf(boot: Boot, of: Class, depth: number): Shape {
  if (depth > CLASSES_MAX) return { type: 'object' };
  const all = boot.state(storages).rules!().getTargetValidationMetadatas(of, undefined, false, false);
  const names = new Set(all.map(({ propertyName }) => propertyName));
  const rulesOf = (name: string): Rule[] => all.filter(({ propertyName }) => propertyName === name);
  return objectOf([...names].map((name) => fieldOf(boot, of, name, rulesOf(name), depth)));
}

function fieldOf(boot: Boot, of: Class, name: string, rules: readonly Rule[], depth: number): Field {
  const { rules: storage, types } = boot.state(storages);
  const declared = types?.findTypeMetadata(of, name);
  const type = safely(() => declared?.typeFunction?.());
  const shapes = rules.map((rule) => {
    if (rule.type === 'nestedValidation') {
      const inner = type === undefined ? { type: 'object' as const } : shapeOf(boot, type, depth + 1);
      const isList = declared?.reflectedType === Array || rules.some((one) => OF_LISTS.test(one.name ?? ''));
      return rule.each === true || isList ? { type: 'array' as const, items: inner } : inner;
    }
    // Before 0.14, only the constraint has the name.
    const known =
      rule.name ?? storage!().getTargetValidatorConstraints(rule.constraintCls)[0]?.name ?? rule.type;
    const shape = known === 'isDate' ? DATE : shapeOfRule(known, rule.constraints ?? []);
    return rule.each === true ? { type: 'array' as const, items: shape } : shape;
  });
  const isRequired = !rules.some(({ type: kind }) => kind === 'conditionalValidation');
  return {
    name,
    shape: merged(...shapes),
    isRequired: isRequired && rules.some((one) => one.type !== 'whitelistValidation'),
  };
}

function failedIn(failures: readonly Failure[], outer: Steps): Steps[] {
  return failures.flatMap(({ property, constraints, children = [] }) => {
    const steps = property === undefined ? outer : [...outer, property];
    return [...(constraints === undefined ? [] : [steps]), ...failedIn(children, steps)];
  });
}

const validator: Adapter<{ readonly Validator: Class }> = {
  file: /^class-validator\/(\w+\/)?validation\/Validator\.js$/,
  patch({ Validator }, boot) {
    for (const name of ['coreValidate', 'validateSync'])
      wrap(Validator.prototype, name, (call, _, [value]) =>
        checked(boot.notes, call, {
          value,
          shape: () => shapeOf(boot, (value as object).constructor, 0),
          outcome: (_error, failures) => ({ failed: failedIn(failures as Failure[], []) }),
        }),
      );
  },
};

const rules: Adapter<{ readonly getMetadataStorage: () => Rules }> = {
  file: /^class-validator\/(\w+\/)?metadata\/MetadataStorage\.js$/,
  patch({ getMetadataStorage }, boot) {
    // It looks at the program's global object, so it must run as the program.
    boot.state(storages).rules = getMetadataStorage;
  },
};

const types: Adapter<{ readonly defaultMetadataStorage: Types }> = {
  file: /^class-transformer\/(\w+\/)?storage\.js$/,
  patch({ defaultMetadataStorage }, boot) {
    boot.state(storages).types = defaultMetadataStorage;
  },
};

/** An instance that was made from an empty object holds no value that would tell where it is from. */
const transformer: Adapter<{ readonly ClassTransformer: Class }> = {
  file: /^class-transformer\/(\w+\/)?ClassTransformer\.js$/,
  patch({ ClassTransformer }, boot) {
    for (const name of ['plainToInstance', 'plainToClass', 'classToPlain', 'instanceToPlain'])
      after(ClassTransformer.prototype, name, (_, given, made) =>
        boot.note(({ sent }) => {
          const source = given[name.startsWith('plain') ? 1 : 0];
          const part = isObject(source) ? sent.exactly(source) : undefined;
          if (part !== undefined) sent.know(made, part);
        }),
      );
  },
};

export const classValidator = [validator, rules, types, transformer];
