/** Turns V8's counts into Istanbul's coverage of the user's sources. */
import { resolve } from 'node:path';
import { group } from 'd3-array';
import istanbul, { type CoverageMap } from 'istanbul-lib-coverage';
import v8ToIstanbul from 'v8-to-istanbul';
import { withoutBom } from '../../../core/text/plain-text.ts';
import { catchBlocksOf, type CatchBlock } from './catch-blocks.ts';
import { sumOf, type Counts, type ScriptCounts } from './counts.ts';
import { inSource } from './in-source.ts';
import { notLoaded } from './not-loaded.ts';
import { mapUrlIn, sourceMapAt, readSourceText, type SourceMap } from '../../../sim/platform/source-map.ts';
import { Tokens } from './tokens.ts';

/** All paths are absolute. */
export interface Measured {
  readonly map: CoverageMap;
  /** The text of each file in `map`. */
  readonly texts: ReadonlyMap<string, string>;
  readonly catchBlocks: readonly CatchBlock[];
  readonly notLoaded: readonly string[];
  /** Files whose source map cannot be read. They are measured as they are. */
  readonly withoutMap: readonly string[];
}

/** A text that Node would run, and the scripts that the loader made of it. */
interface Compiled {
  readonly file: string;
  readonly text: string;
  readonly map: SourceMap | null;
  readonly lacksMap: boolean;
  readonly scripts: readonly ScriptCounts[];
}

const isPackage = (file: string): boolean => /[\\/]node_modules[\\/]/.test(file);

export async function measure(counts: Counts, scenarioFiles: readonly string[]): Promise<Measured> {
  const coverage = istanbul.createCoverageMap({});
  const texts = new Map<string, string>();
  const blocks: CatchBlock[] = [];
  const all = compiledOf(counts.scripts);
  for (const { file, text, map, scripts } of all) {
    const tokens = new Tokens(text, file);
    const functions = sumOf(scripts.map((script) => inSource(script, tokens)));
    const converter = v8ToIstanbul(file, 0, sourcesOf(text, map));
    await converter.load();
    converter.applyCoverage(functions);
    for (const [path, data] of Object.entries(converter.toIstanbul())) {
      const source = map === null ? text : (map.sourcesContent[map.sources.indexOf(path)] ?? '');
      // Bundlers add sources of their own, which have no ending.
      if (isPackage(path) || source.trim() === '' || (map !== null && !/\.\w+$/.test(path))) continue;
      coverage.addFileCoverage(data);
      texts.set(path, source);
    }
    blocks.push(...catchBlocksOf(file, tokens, functions, map));
  }
  const others = [...counts.skipped, ...scenarioFiles, ...all.map(({ file }) => file)];
  return {
    map: coverage,
    texts,
    catchBlocks: eachOnce(blocks.filter(({ file }) => texts.has(file))),
    notLoaded: notLoaded(coverage.files(), new Set(others.map((file) => resolve(file))), process.cwd()),
    withoutMap: all.filter(({ lacksMap }) => lacksMap).map(({ file }) => file),
  };
}

/** Code without a file, such as that of `node -e`, is left out. */
function compiledOf(scripts: readonly ScriptCounts[]): Compiled[] {
  const byFile = group(scripts, ({ script }) => resolve(script.file.replace(/\?[^/]*$/, '')));
  return [...byFile]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([file, ofFile]) => {
      const onDisk = readSourceText(file);
      if (onDisk === null) return [];
      // A compiler that the program has registered gives another text. Only with a map is that of use.
      const textFor = ({ script: { source } }: ScriptCounts): string =>
        mapUrlIn(source) === undefined ? onDisk : withoutBom(source);
      return Array.from(group(ofFile, textFor), ([text, own]) => {
        const url = mapUrlIn(text);
        const map = url === undefined ? null : sourceMapAt(url, file);
        return { file, text, map, lacksMap: url !== undefined && map === null, scripts: own };
      });
    });
}

function sourcesOf(text: string, map: SourceMap | null): Parameters<typeof v8ToIstanbul>[2] {
  // Otherwise the converter looks for the map itself, and fails.
  if (map === null) return { source: text.replaceAll('sourceMappingURL', 'sourceMappingUrl') || '\n' };
  return { source: text, originalSource: map.sourcesContent[0]!, sourceMap: { sourcemap: map } };
}

/** Several bundles may contain the same source. */
function eachOnce(blocks: readonly CatchBlock[]): CatchBlock[] {
  return [...group(blocks, ({ file, offset }) => `${offset} ${file}`).values()]
    .map((same) => same.find(({ isEntered }) => isEntered) ?? same[0]!)
    .sort((a, b) => (a.file === b.file ? a.offset - b.offset : a.file < b.file ? -1 : 1));
}
