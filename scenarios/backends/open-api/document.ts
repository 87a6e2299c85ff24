/** Reads an OpenAPI document, and follows its references. */
import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, resolve } from 'node:path';
import type * as Yaml from 'yaml';
import { isRecord, jsonIn, percentDecoded } from '../../../core/text/plain-data.ts';
import { conflictLine } from '../../../core/text/merge-conflict.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { decodeText } from '../../engine/input/decode-text.ts';
import { shownPath } from '../../engine/input/shown-path.ts';

/** Any object of a document. Real documents break the specification, so each field may hold anything. */
export interface Part {
  readonly [name: string]: unknown;
}

const BYTES_MAX = 10 << 20;
const DEPTH_MAX = 100;
/** Parts of a document, each counted once for each alias that leads to it. */
const PARTS_MAX = 2_000_000;
const REFERENCES_MAX = 50;

const require = createRequire(import.meta.url);

export function refuse(place: string, what: string, next = 'Correct the document.'): never {
  throw new CannotRun('BAD_OPENAPI', `${place}: ${what}.`, next);
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export class ApiDocument {
  /** The document's file or address, for messages. */
  readonly place: string;
  readonly root: Part;
  /** Null: it came from an address. */
  readonly #file: string | null;
  readonly #byFile = new Map<string, unknown>();
  /** The other file in which a reference stands. */
  readonly #homes = new WeakMap<object, string>();
  /** For the content of each file: its schemas by their `$anchor`. */
  readonly #anchors = new Map<unknown, ReadonlyMap<unknown, Part>>();
  readonly #references: { readonly reference: string; readonly home: string | undefined }[] = [];

  private constructor(place: string, file: string | null, root: unknown) {
    this.place = place;
    this.#file = file;
    if (!isRecord(root) || !isRecord(root['paths']))
      refuse(place, 'this is no OpenAPI document: it has no "paths"', 'Name the document itself.');
    const version = String(root['openapi'] ?? root['swagger'] ?? '3');
    if (!/^[23]\b/.test(version)) refuse(place, `OpenAPI ${version} is not supported`, 'Use version 2 or 3.');
    this.root = root;
    this.#walk(root, place);
  }

  /** @throws CannotRun `BAD_OPENAPI` */
  static inFile(file: string): ApiDocument {
    return new ApiDocument(shownPath(file), file, contentOf(file));
  }

  static inText(text: string, place: string): ApiDocument {
    return new ApiDocument(place, null, parsed(text, place));
  }

  /** The object that a value is or refers to; empty if it is no object. Fields beside `$ref` count. */
  follow(value: unknown): Part {
    const { part, beside } = this.#followed(value);
    return { ...part, ...beside };
  }

  /** The object itself that a value is or refers to. All references to it give the same one. */
  targetOf(value: unknown): Part {
    return this.#followed(value).part;
  }

  #followed(value: unknown): { readonly part: Part; readonly beside: Part } {
    let part = isRecord(value) ? value : {};
    let beside: Part = {};
    for (let count = 0; typeof part['$ref'] === 'string'; count += 1) {
      const { $ref: reference, ...others } = part;
      if (count === REFERENCES_MAX) refuse(this.place, `the reference ${reference} leads to itself`);
      beside = { ...others, ...beside };
      part = this.#target(reference, this.#homes.get(part));
    }
    return { part, beside };
  }

  /** The references that lead nowhere, also those in the files that it refers to. */
  brokenReferences(): readonly string[] {
    const broken = new Set<string>();
    // The list grows with each file that is read.
    for (const { reference, home } of this.#references) {
      try {
        if (this.#found(reference, home) === undefined) broken.add(reference);
      } catch (error) {
        // It stops a run only if a route needs it.
        if (!(error instanceof CannotRun)) throw error;
        broken.add(reference);
      }
    }
    return [...broken].sort();
  }

  #target(reference: string, home: string | undefined): Part {
    const found = this.#found(reference, home);
    // Generators leave references to types that they do not know. Any value will do for those.
    return isRecord(found) ? found : {};
  }

  #found(reference: string, home: string | undefined): unknown {
    const [path = '', pointer = ''] = reference.split('#');
    let found = path === '' && home === undefined ? this.root : this.#otherFile(path, home, reference);
    const anchored = this.#anchors.get(found)?.get(pointer);
    if (anchored !== undefined) return anchored;
    // Authors forget the first slash.
    for (const step of pointer === '' ? [] : pointer.replace(/^\//, '').split('/'))
      found = (found as Part | undefined)?.[percentDecoded(step).replaceAll('~1', '/').replaceAll('~0', '~')];
    return found;
  }

  #otherFile(path: string, home: string | undefined, reference: string): unknown {
    const from = home ?? this.#file;
    if (from === null || /^\w+:\/\//.test(path))
      refuse(this.place, `the reference ${reference} leads to another address`, 'Bundle the document first.');
    const file = path === '' ? from : resolve(dirname(from), percentDecoded(path));
    if (!this.#byFile.has(file)) {
      if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
        refuse(shownPath(from), `the reference ${reference} leads to no file`);
      this.#byFile.set(file, parsed(readText(file), shownPath(file)));
      this.#walk(this.#byFile.get(file), shownPath(file), file);
    }
    return this.#byFile.get(file);
  }

  /** Refuses what is too deep or too large, and notes the anchors and the references of another file. */
  #walk(root: unknown, place: string, home?: string): void {
    let parts = 0;
    const anchors = new Map<unknown, Part>();
    this.#anchors.set(root, anchors);
    const visit = (value: unknown, depth: number): void => {
      if (typeof value !== 'object' || value === null) return;
      if (depth > DEPTH_MAX) refuse(place, `it is nested more than ${DEPTH_MAX} levels deep`);
      parts += 1;
      if (parts > PARTS_MAX) refuse(place, `it has more than ${PARTS_MAX} parts`);
      if (home !== undefined && '$ref' in value) this.#homes.set(value, home);
      if ('$ref' in value && typeof value.$ref === 'string')
        this.#references.push({ reference: value.$ref, home });
      if ('$anchor' in value) anchors.set(value.$anchor, value);
      for (const inner of Object.values(value)) visit(inner, depth + 1);
    };
    visit(root, 1);
  }
}

function contentOf(file: string): unknown {
  if (!/^\.[cm]?js$/.test(extname(file))) return parsed(readText(file), shownPath(file));
  const exported = require(file) as Part;
  return exported['default'] ?? exported;
}

function readText(file: string): string {
  const { size } = statSync(file);
  if (size > BYTES_MAX) refuseSize(shownPath(file), size);
  return decodeText(readFileSync(file));
}

function refuseSize(place: string, size: number): never {
  refuse(place, `it has ${size} bytes; the limit is ${BYTES_MAX >> 20} MB`, 'Leave out some of its routes.');
}

function parsed(text: string, place: string): unknown {
  if (text.length > BYTES_MAX) refuseSize(place, text.length);
  const json = jsonIn(text);
  if (json !== undefined) return json;
  // YAML includes JSON, and its parser names the line of a mistake.
  const conflict = conflictLine(text);
  if (conflict !== null) refuse(`${place}, line ${conflict}`, 'it has a merge conflict', 'Resolve it.');
  const { parseDocument } = require('yaml') as typeof Yaml;
  const document = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'silent' });
  const [error] = document.errors;
  if (error !== undefined)
    refuse(`${place}, line ${error.linePos?.[0].line ?? 1}`, error.message.replace(/ at line \d[^]*/, ''));
  try {
    return document.toJS({ maxAliasCount: 100_000 });
  } catch (thrown) {
    return refuse(place, (thrown as Error).message);
  }
}
