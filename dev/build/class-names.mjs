/** esbuild renames one of two classes with the same name, but errors and reports print these names. */
import { transform } from 'esbuild';

const classStart = /^(?:export )?(?:abstract )?class (\w+)[^{]*\{/gm;

/** Lets each top-level class of a TypeScript module set its own name. */
export async function keepClassNames(text) {
  if (text.search(classStart) < 0) return text;
  // A class may also stand in a string, such as a file that `init` writes. Only there does a comment survive.
  const marked = text.replace(classStart, (start, _name, at) => `${start}/*class at ${at}*/`);
  const { code } = await transform(marked, { loader: 'ts', minifyWhitespace: true });
  return text.replace(classStart, (start, name, at) =>
    code.includes(`/*class at ${at}*/`)
      ? start
      : `${start} static { Object.defineProperty(this, 'name', { value: '${name}', configurable: true }); }`,
  );
}
