/** Reads and changes the file of known findings. People edit it, so their comments and fields stay. */
import assert from 'node:assert';
import { existsSync, readFileSync } from 'node:fs';
import {
  isMap,
  isNode,
  isSeq,
  LineCounter,
  parseDocument,
  visit,
  YAMLSeq,
  type Alias,
  type Document,
} from 'yaml';
import { z } from 'zod';
import { conflictMarkerLine } from '../../../core/text/merge-conflict.ts';
import { defined } from '../../../core/assert.ts';
import { decodeText } from '../input/decode-text.ts';
import { InputError } from '../input/input-error.ts';
import { writeWhole } from '../input/whole-file.ts';
import { knownFile } from '../project/known-names.ts';

const HEADER = `# Findings of Stormglass that the team knows of. \`stormglass run\` fails only for others.
# Comment them as you like. Delete an entry, and its finding fails the run again.
`;

export const FINGERPRINT_FORMAT = '2';

const fingerprint = z.string().regex(/^[0-9a-f]{12}$/, 'must be 12 hex digits');

const knownFinding = z.looseObject({
  check: z.string(),
  /** This and the message are for people. They are not compared. */
  place: z.string().default(''),
  message: z.string().default(''),
  scenario: z.string(),
  fingerprints: z.tuple([fingerprint], fingerprint, 'must be a list of fingerprints'),
  fingerprintFormat: z.literal(FINGERPRINT_FORMAT, `must be ${FINGERPRINT_FORMAT}, or missing`).optional(),
});

export type KnownFinding = z.infer<typeof knownFinding>;

/** YAML reads an empty value as an empty text. */
const contents = z.strictObject({
  findings: z.preprocess((given) => given || [], z.array(knownFinding)),
});

export class KnownFile {
  readonly findings: readonly KnownFinding[];
  readonly #document: Document;
  readonly #hasCrlf: boolean;

  /** Reads that of the current folder, if there is one. @throws InputError BAD_KNOWN_FINDINGS */
  constructor() {
    const bytes = existsSync(knownFile) ? bytesOf(knownFile) : Buffer.from(`${HEADER}findings:\n`);
    this.#hasCrlf = bytes.includes('\r\n');
    const text = decodeText(bytes);
    // Before the parser, because some conflicts are valid YAML.
    const marker = conflictMarkerLine(text);
    if (marker !== null) throw unmerged(marker);
    const lineCounter = new LineCounter();
    const lineAt = (offset = 0): number => Math.max(1, lineCounter.linePos(offset).line);
    // With this schema every value is a text, also a fingerprint that has only digits.
    const document = parseDocument(text, { lineCounter, schema: 'failsafe', prettyErrors: false });
    const [error] = document.errors;
    if (error?.code === 'DUPLICATE_KEY')
      throw damaged(lineAt(error.pos[0]), 'this field is there twice. A merge may have joined two entries');
    if (error !== undefined) throw damaged(lineAt(error.pos[0]), error.message);
    const alias = firstAlias(document);
    if (alias !== undefined)
      throw damaged(lineAt(alias.range?.[0]), 'a text that begins with * needs quotes');
    const read = contents.safeParse(document.toJS() || {});
    if (!read.success) {
      const issue = defined(read.error.issues[0], 'a schema that refuses says why');
      const path = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : issue.path;
      const field = path.findLast((step) => typeof step === 'string') ?? 'the file';
      const isMissing = path.length > 0 && !document.hasIn(path);
      throw damaged(
        lineAt(offsetOf(document, path)),
        isMissing ? `${field} is missing` : `${field}: ${issue.message}`,
      );
    }
    this.findings = read.data.findings;
    this.#document = document;
  }

  /**
   * Writes the file with these changes.
   * @param narrowed entries that from now on stand for this finding. They keep their comments and other
   * fields
   * @throws InputError OUT_NOT_WRITABLE
   */
  write(
    added: readonly KnownFinding[],
    removed: readonly KnownFinding[],
    upgraded: ReadonlyMap<KnownFinding, readonly string[]> = new Map(),
    narrowed: ReadonlyMap<KnownFinding, KnownFinding> = new Map(),
  ): void {
    const document = this.#document;
    if (!isMap(document.contents)) document.contents = document.createNode({});
    const found = document.get('findings');
    const list = isSeq(found) ? found : new YAMLSeq();
    list.flow = false;
    const findingAt = (i: number): KnownFinding => defined(this.findings[i], 'each item was read');
    for (const [i, item] of list.items.entries()) {
      const narrow = narrowed.get(findingAt(i));
      const fingerprints = narrow?.fingerprints ?? upgraded.get(findingAt(i));
      if (fingerprints === undefined || !isMap(item)) continue;
      const old = item.get('fingerprints');
      assert(isSeq(old), 'the schema has checked the entry');
      // Comments belong to the nodes, so these stay and get other values.
      old.items = fingerprints.map((value, at) =>
        Object.assign(old.items[at] ?? document.createNode(value), { value }),
      );
      item.set('fingerprintFormat', FINGERPRINT_FORMAT);
      if (narrow !== undefined) {
        item.set('place', narrow.place);
        item.set('message', narrow.message);
        continue;
      }
      // Otherwise its repro would show it to be outdated again.
      item.set('upgraded', 'true');
    }
    list.items = list.items.filter((_, i) => !removed.includes(findingAt(i)));
    for (const one of added) {
      const node = document.createNode({
        ...one,
        fingerprints: document.createNode(one.fingerprints, { flow: true }),
      });
      list.add(Object.assign(node, { spaceBefore: list.items.length > 0 }));
    }
    document.set('findings', list);
    const text = document.toString({ lineWidth: 0 });
    writeWhole('.', knownFile, this.#hasCrlf ? text.replaceAll('\n', '\r\n') : text);
  }
}

function bytesOf(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new InputError('BAD_KNOWN_FINDINGS', `cannot read ${path} (${(error as Error).message}).`, [
      'try: check the permissions of that path',
    ]);
  }
}

/** A text that begins with `*` is an alias to YAML. */
function firstAlias(document: Document): Alias | undefined {
  const aliases: Alias[] = [];
  visit(document, { Alias: (_, alias) => void aliases.push(alias) });
  return aliases[0];
}

/** Finds the value at this path, or else the nearest one around it. */
function offsetOf(document: Document, path: readonly PropertyKey[]): number | undefined {
  const node = path.length === 0 ? document.contents : document.getIn(path, true);
  if (isNode(node)) return node.range?.[0];
  return path.length === 0 ? undefined : offsetOf(document, path.slice(0, -1));
}

function damaged(line: number, what: string): InputError {
  return new InputError('BAD_KNOWN_FINDINGS', `${knownFile}:${line}: ${what.replace(/\.$/, '')}.`, [
    'try: correct that line, or delete its entry and accept the finding again',
  ]);
}

/** Git writes the lines that two entries share only once, so deleting its markers is not always enough. */
function unmerged(line: number): InputError {
  return new InputError('BAD_KNOWN_FINDINGS', `${knownFile}:${line}: the file has a merge conflict.`, [
    'try: keep the entries of both sides, each with all its fields, and delete the markers',
    'or:  keep one side, then run and accept again',
  ]);
}
