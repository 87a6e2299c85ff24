/**
 * Builds move modules into other files, but code finds files relative to its own module. So each module keeps
 * the URL that it has in the sources.
 */
import { transform } from 'esbuild';

/**
 * Replaces `import.meta.url` in a module.
 * @param path its file, for the message
 * @param url an expression for its URL, which may contain `import.meta.url`
 * @throws Error if the module uses `import.meta` in another way, which would tell it about the built file
 */
export async function keepUrl(text, path, url) {
  if (!text.includes('import.meta')) return text;
  const define = { 'import.meta.url': 'moduleUrl', 'import.meta': 'otherImportMeta' };
  const { code } = await transform(text, { loader: 'ts', define });
  if (code.includes('otherImportMeta')) {
    throw new Error(
      `${path} uses import.meta in a way that the build cannot replace. Write import.meta.url.`,
    );
  }
  return `const moduleUrl = ${url};${text.replaceAll('import.meta.url', 'moduleUrl')}`;
}
