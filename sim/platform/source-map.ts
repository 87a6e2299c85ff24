/** Reads the source map that a compiled file names. */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { encodedMap, FlattenMap, type EncodedSourceMap } from '@jridgewell/trace-mapping';
import { withoutBom } from '../../core/text/plain-text.ts';
import { withLf } from './line-ends.ts';

/** Its sources are absolute paths, and it has their texts. */
export interface SourceMap extends EncodedSourceMap {
  readonly sources: string[];
  readonly sourcesContent: string[];
  /** False: some of these texts come from the disk, so they may be newer than the map. */
  readonly hasTexts: boolean;
}

export function mapUrlIn(text: string): string | undefined {
  return [...text.matchAll(/^[ \t]*\/[/*][#@] ?sourceMappingURL=([^\s*]+)/gm)].at(-1)?.[1];
}

/** The content of a `data:` URL. */
export function inlineJson(url: string): string {
  const comma = url.indexOf(',');
  const data = url.slice(comma + 1);
  return url.endsWith(';base64', comma) ? Buffer.from(data, 'base64').toString() : decodeURIComponent(data);
}

/** The text of a file as V8 counts its positions; null if it cannot be read. */
export function readSourceText(file: string): string | null {
  try {
    return plain(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}

const plain = (text: string): string => withoutBom(withLf(text));

/** Null: the map is missing or damaged, or none of its sources can be read. */
export function sourceMapAt(url: string, file: string): SourceMap | null {
  try {
    const isInline = url.startsWith('data:');
    const mapFile = isInline ? file : fileURLToPath(new URL(url, pathToFileURL(file)));
    const map = new FlattenMap(isInline ? inlineJson(url) : readFileSync(mapFile, 'utf8'));
    const sources = map.resolvedSources.map((source) => pathOf(source, dirname(mapFile)));
    const sourcesContent = sources.map((source, i) =>
      plain(map.sourcesContent?.[i] ?? readSourceText(source) ?? ''),
    );
    if (sourcesContent.every((text) => text === '')) return null;
    const hasTexts = sources.every((_, i) => map.sourcesContent?.[i] != null);
    return {
      version: 3,
      names: map.names,
      mappings: encodedMap(map).mappings,
      sources,
      sourcesContent,
      hasTexts,
    };
  } catch {
    return null;
  }
}

function pathOf(source: string, folder: string): string {
  if (source.startsWith('file:')) return fileURLToPath(source);
  // Bundlers name sources from the root of the project: webpack://shop/./src/main.ts.
  const [, inProject] = /^[\w-]{2,}:\/\/[^/]*\/(.*)/.exec(source) ?? [];
  return inProject === undefined ? resolve(folder, source) : resolve(inProject);
}
