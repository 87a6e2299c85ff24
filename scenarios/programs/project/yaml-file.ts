/** Reads YAML or JSON within limits, and knows the line of each value. */
import { CST, isNode, isPair, Lexer, parseAllDocuments, visit, type Document } from 'yaml';
import { badFile, lineAt } from './project.ts';

const maxDepth = 50;
const maxAliases = 1_000;
const maxValues = 20_000;

export type KeyPath = readonly PropertyKey[];

export interface YamlDocument {
  /** Without the keys whose values have the tag `!reset`. */
  readonly data: unknown;
  /** The paths of the values with `!reset` or `!override`. Compose does not merge those. */
  readonly cleared: readonly KeyPath[];
  /** The line of the value at this path, or of the nearest one above it. */
  lineOf(path: KeyPath): number;
}

const mergeTags = ['!reset', '!override'];
const customTags = mergeTags.flatMap((tag) => [
  { tag, resolve: (text: string) => text },
  { tag, collection: 'seq' as const },
  { tag, collection: 'map' as const },
]);

/** @throws InputError BAD_PROJECT_FILE */
export function parseYaml(path: string, given: string): YamlDocument[] {
  // Text from a web page has no-break spaces, which YAML would take as a part of a key.
  const text = given.replace(/^[\w \u00a0.-]*:?\u00a0?/gm, (start) => start.replaceAll('\u00a0', ' '));
  const refuse = (offset: number, cause: string): never => {
    throw badFile(path, lineAt(text, offset), cause);
  };
  checkDepth(text, refuse);
  // The check for unique keys takes quadratic time.
  const options = { merge: true, prettyErrors: false, uniqueKeys: false, customTags };
  const documents: readonly Document[] = parseAllDocuments(text, options);
  for (const { errors } of documents) checkErrors(errors, refuse);
  checkAliases(documents, refuse);
  return documents.map((document) => {
    keepSpelling(document);
    const cleared = takeMergeTags(document);
    const lineOf = (keys: KeyPath): number => {
      const node: unknown = document.getIn(keys, true);
      if (isNode(node)) return lineAt(text, node.range?.[0] ?? 0);
      return keys.length === 0 ? 1 : lineOf(keys.slice(0, -1));
    };
    try {
      return { data: document.toJS({ maxAliasCount: -1 }), cleared, lineOf };
    } catch (cause) {
      throw badFile(path, null, (cause as Error).message);
    }
  });
}

type Refuse = (offset: number, cause: string) => never;

function checkErrors([error]: Document['errors'], refuse: Refuse): void {
  if (error?.code === 'RESOURCE_EXHAUSTION') refuse(error.pos[0], `it is nested more than ${maxDepth} deep`);
  // The text after a colon comes from the file, which may be a secret.
  if (error !== undefined) refuse(error.pos[0], `this is not valid YAML: ${error.message.split(/[:;] /)[0]}`);
}

/** Returns the paths of the values that have such a tag, and removes those with `!reset`. */
function takeMergeTags(document: Document): KeyPath[] {
  const paths: KeyPath[] = [];
  visit(document, {
    Pair(_, pair, above) {
      const tag = isNode(pair.value) ? pair.value.tag : undefined;
      if (tag === undefined || !mergeTags.includes(tag)) return undefined;
      paths.push([...above, pair].filter(isPair).map(({ key }) => String(key)));
      return tag === '!reset' ? visit.REMOVE : undefined;
    },
  });
  return paths;
}

/** Before the parser, whose recursion a deep file would end. */
function checkDepth(text: string, refuse: Refuse): void {
  let [offset, depth, tokens] = [0, 0, 0];
  for (const token of new Lexer().lex(text)) {
    const type = CST.tokenType(token);
    if (type === 'flow-map-start' || type === 'flow-seq-start') depth += 1;
    if (type === 'flow-map-end' || type === 'flow-seq-end') depth -= 1;
    if (depth > maxDepth) refuse(offset, `it is nested more than ${maxDepth} deep`);
    if (/scalar|alias|start|seq-item|key/.test(type ?? '') && (tokens += 1) > 2 * maxValues)
      refuse(offset, 'it has more than 20,000 values');
    if (type !== 'scalar' && type !== 'doc-mode' && type !== 'flow-error-end') offset += token.length;
  }
}

/** A variable is text: `1.10` and `007` must not become numbers. */
function keepSpelling(document: Document): void {
  visit(document, {
    Scalar(_, node) {
      if (typeof node.value === 'number' || typeof node.value === 'boolean') node.value = node.source;
    },
  });
}

/** Counts what the aliases would expand to, without expanding them. */
function checkAliases(documents: readonly Document[], refuse: Refuse): void {
  const anchors = new Map<string, unknown>();
  const sizes = new Map<unknown, number>();
  let [total, aliases] = [0, 0];
  const visitor: Parameters<typeof visit>[1] = {
    Node(_, node, above) {
      const offset = node.range?.[0] ?? 0;
      if (above.length > 2 * maxDepth) refuse(offset, `it is nested more than ${maxDepth} deep`);
      let size = 1;
      if ('resolve' in node) {
        if ((aliases += 1) > maxAliases) refuse(offset, 'it has more than 1,000 aliases');
        const target = anchors.get(node.source);
        if (target === undefined) refuse(offset, 'this alias has no anchor before it');
        if (above.some((one) => one === target)) refuse(offset, 'this alias is inside its own anchor');
        size = sizes.get(target)!;
      } else if (node.anchor !== undefined) anchors.set(node.anchor, node);
      for (const one of [...above, node]) sizes.set(one, (sizes.get(one) ?? 0) + size);
      total += size;
      if (total > maxValues) refuse(offset, 'with its aliases, it has more than 20,000 values');
    },
  };
  for (const document of documents) visit(document, visitor);
}
