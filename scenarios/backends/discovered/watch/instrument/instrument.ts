/** Instruments a source file with probes, which tell `discovered()` what the code reads and compares. */
import type * as Acorn from 'acorn';
import { createRequire } from 'node:module';
import { probeBlocks } from './blocks.ts';
import { probeComparisons } from './comparisons.ts';
import { Edits } from './edits.ts';
import type { File } from './file.ts';
import { probeMembers } from './members.ts';
import { probePatterns } from './patterns.ts';

/** A longer file is a bundle, which mostly holds packages. */
const LENGTH_MAX = 1_000_000;

const load = createRequire(import.meta.url);

/**
 * @param text the body of a module's function
 * @param numberAt gives a new number for a probe in this line
 * @throws SyntaxError
 */
export function instrumented(text: string, numberAt: (line: number) => number): string {
  if (text.length > LENGTH_MAX) return text;
  const program = (load('acorn') as typeof Acorn).parse(text, {
    ecmaVersion: 'latest',
    allowReturnOutsideFunction: true,
    allowAwaitOutsideFunction: true,
    preserveParens: true,
    locations: true,
  });
  const file: File = { text, edits: new Edits(text), numberFor: ({ loc }) => numberAt(loc!.start.line) };
  const parents: Acorn.AnyNode[] = [];
  const visit = (node: Acorn.AnyNode): void => {
    probeBlocks(file, node, parents);
    probeComparisons(file, node, parents);
    probePatterns(file, node);
    probeMembers(file, node, parents);
    parents.push(node);
    for (const child of Object.values(node).flat()) if (isNode(child)) visit(child);
    parents.pop();
  };
  visit(program);
  return file.edits.result();
}

function isNode(value: unknown): value is Acorn.AnyNode {
  return typeof (value as Partial<Acorn.Node> | null | undefined)?.type === 'string';
}
