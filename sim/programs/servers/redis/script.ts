/** How a script for real servers names commands, and reads keys. */
import type { ScriptFacts } from '../definition.ts';

export const script: ScriptFacts = {
  urlOf: (place = '0') => `redis://127.0.0.1:6379/${place}`,

  statementOf(text, { name, action, transaction }) {
    // The key of a script follows its text, which may have spaces.
    if (action === 'script') return 'EVAL ';
    const key = /^[\w:./{}-]*/.exec(text.slice(name.length + 1))?.[0] ?? '';
    return `${name} ${transaction === undefined ? key : ''}`;
  },

  queryOf: (place, key) => (place === '0' ? key : (key?.slice(place.length + 1) ?? null)),
};
