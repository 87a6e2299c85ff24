/**
 * `@noble/hashes` computes `scrypt` and `pbkdf2` in JavaScript, which takes seconds here. So its functions
 * ask `node/crypto/noble.ts` for the result, after the package has checked their arguments.
 */
export const NOBLE_HOOK = 'stormglass.noble';

const FILE = /\/node_modules\/@noble\/hashes\/(esm\/)?(scrypt|pbkdf2)\.js$/;
/** The head of a function and its first statement, as versions 1 and 2 have them. */
const START =
  /\bfunction (scrypt|pbkdf2)(Async)?\((?:hash, )?password, salt, opts\) \{\s*const \{([^}]*)\} = \1Init\([^)]*\);/g;
const LOOP = /\bawait (asyncLoop|\(0, \w+\.asyncLoop\))\(/;
const SETTINGS = { scrypt: ['N', 'r', 'p', 'dkLen'], pbkdf2: ['c', 'dkLen'] };

/** Returns any other text as it is. No line moves. */
export function withNobleHook(file: string, text: string): string {
  if (!FILE.test(file)) return text;
  const [, loop] = LOOP.exec(text) ?? [];
  return text.replace(START, (start, name: keyof typeof SETTINGS, isAsync: unknown, declared: string) => {
    const names = declared.split(',').map((one) => one.trim());
    if (!SETTINGS[name].every((one) => names.includes(one)) || (isAsync && loop === undefined)) return start;
    const settings = [...SETTINGS[name], name === 'scrypt' ? 'onProgress: opts.onProgress' : 'hash'].join();
    // The version decides whether other requests may run meanwhile. So its own loop pauses once.
    const pause = isAsync ? `await ${loop}(1, 0, () => {});` : '';
    const ask = `globalThis[Symbol.for("${NOBLE_HOOK}")]?.${name}(password, salt, {${settings}})`;
    return `${start} { const key = ${ask}; if (key) { ${pause} return new Uint8Array(key); } }`;
  });
}
