/**
 * How a program uses the keys of a command. A program that reads a value, and later replaces it, may undo
 * what others did meanwhile.
 */
import type { DataUse } from '../../../index.ts';

export interface Use {
  /** `looked`: the program only learns whether the key exists. */
  readonly how: DataUse['how'] | 'looked';
  /** The fields of a hash. Null: all. */
  readonly fields: readonly string[] | null;
}

/** One step reads and changes the value. */
export const inOneStep: Use = { how: undefined, fields: null };

const reads: Use = { how: 'read', fields: null };
const replaces: Use = { how: 'replaced', fields: null };
const looks: Use = { how: 'looked', fields: null };
/** The command leaves the value as it is. */
const keeps: Use = { how: undefined, fields: null };
const uses: { readonly [command: string]: Use | ((words: readonly string[]) => Use) } = {
  get: reads,
  getex: reads,
  mget: reads,
  hgetall: reads,
  hvals: reads,
  hget: fieldsFrom('read', 1),
  hmget: fieldsFrom('read', 1),
  exists: looks,
  expire: keeps,
  pexpire: keeps,
  expireat: keeps,
  pexpireat: keeps,
  persist: keeps,
  set: ([, , , ...options]) => {
    return options.some((one) => /^(NX|GET|IF.*)$/i.test(one)) ? inOneStep : replaces;
  },
  setex: replaces,
  psetex: replaces,
  mset: replaces,
  hset: fieldsFrom('replaced', 2),
  hmset: fieldsFrom('replaced', 2),
};

function fieldsFrom(how: DataUse['how'], step: number): (words: readonly string[]) => Use {
  return (words) => ({ how, fields: words.slice(2).filter((_, i) => i % step === 0) });
}

export function useBy(words: readonly string[]): Use {
  const name = words[0]!.toLowerCase();
  const use = Object.hasOwn(uses, name) ? uses[name]! : inOneStep;
  return typeof use === 'function' ? use(words) : use;
}

/** How two commands of a transaction use a key. */
export function together(one: Use, other: Use): Use {
  if (one === other || other === keeps) return one;
  if (one === keeps) return other;
  if (one.how !== other.how) return inOneStep;
  const fields = [one, other].every((use) => use.fields !== null) ? [...one.fields!, ...other.fields!] : null;
  return { how: one.how, fields };
}
