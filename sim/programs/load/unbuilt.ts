/** A package of a workspace names its build in `main` or `exports`. Without a build, its sources load. */
import { getTsconfig } from 'get-tsconfig';
import { join, posix } from 'node:path';
import { realPath, slashed } from '../../platform/real-paths.ts';

const usualOutput = /^(dist|build|lib|out)(\/(esm?|cjs|mjs|commonjs|src))*\//;

/**
 * Where the source of a built file may be, without its ending.
 * @param built a path in the package, such as `./dist/index.js`
 */
export function sourcePaths(folder: string, built: string): readonly string[] {
  // An installed package is complete, and its users may rely on a file being absent.
  if (realPath(folder).includes('/node_modules/')) return [];
  const stem = posix.normalize(built.replace(/^\//, '')).replace(/\.[cm]?js$/, '');
  const { outDir = 'dist', rootDir = 'src' } = foldersOfCompiler(folder);
  const output = posix.join(outDir, '/');
  const rests = [stem.startsWith(output) ? stem.slice(output.length) : stem, stem.replace(usualOutput, '')];
  return rests
    .filter((rest) => rest !== stem)
    .flatMap((rest) => [rootDir, 'src', '.'].map((sources) => join(folder, sources, rest)));
}

function foldersOfCompiler(folder: string): { readonly outDir?: string; readonly rootDir?: string } {
  try {
    const found = getTsconfig(folder);
    return found?.path === slashed(join(folder, 'tsconfig.json')) ? (found.config.compilerOptions ?? {}) : {};
  } catch {
    // It extends a file that is not there.
    return {};
  }
}
