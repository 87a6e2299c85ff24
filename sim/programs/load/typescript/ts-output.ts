/** The compiler's output as tokens that know their source. Its nodes can be replaced and moved. */
import { decodedMappings, TraceMap } from '@jridgewell/trace-mapping';
import type TS from 'typescript';
import type { Token } from './same-lines.ts';
import { ts } from './ts-api.ts';
import type { Emitted } from './ts-emit.ts';

export class Output {
  readonly #emitted: Emitted;
  /** Offsets in the source, by those in the output. */
  readonly #origins = new Map<number, number>();
  readonly #replaced = new Map<TS.Node, readonly Token[]>();
  readonly #inserted = new Map<TS.Node, { readonly order: number; readonly tokens: readonly Token[] }[]>();

  constructor(emitted: Emitted) {
    this.#emitted = emitted;
    const own = emitted.output.getLineStarts();
    const original = emitted.source.getLineStarts();
    for (const [line, segments] of decodedMappings(new TraceMap(emitted.map)).entries())
      for (const segment of segments)
        if (segment.length !== 1)
          this.#origins.set(own[line]! + segment[0], original[segment[2]]! + segment[3]);
  }

  /** The offset in the source at which a node begins. Undefined: the compiler has added it. */
  startOf(node: TS.Node): number | undefined {
    return this.#origins.get(node.getStart(this.#emitted.output));
  }

  endOf(node: TS.Node): number | undefined {
    return this.#origins.get(node.end);
  }

  /** From 0. */
  lineOf(node: TS.Node): number | undefined {
    const start = this.startOf(node);
    return start === undefined ? undefined : this.#emitted.source.getLineAndCharacterOfPosition(start).line;
  }

  replace(node: TS.Node, ...parts: readonly Part[]): void {
    this.#replaced.set(node, parts.flatMap(tokensIn));
  }

  /** @param order sorts all that is inserted before this node */
  insertBefore(node: TS.Node, order: number, ...parts: readonly Part[]): void {
    const all = [...(this.#inserted.get(node) ?? []), { order, tokens: parts.flatMap(tokensIn) }];
    this.#inserted.set(
      node,
      all.sort((a, b) => a.order - b.order),
    );
  }

  /** With the changes in it so far. */
  tokensOf(root: TS.Node): readonly Token[] {
    const found: (Token | readonly Token[])[] = [];
    const open = [root];
    for (let node = open.pop(); node !== undefined; node = open.pop()) {
      if (node !== root) for (const { tokens } of this.#inserted.get(node) ?? []) found.push(tokens);
      const replaced = this.#replaced.get(node);
      if (replaced !== undefined) found.push(replaced);
      else if (ts.isToken(node)) found.push(this.#tokenAt(node));
      else for (const child of node.getChildren(this.#emitted.output).toReversed()) open.push(child);
    }
    return found.flat();
  }

  #tokenAt(node: TS.Node): Token {
    const { source, output } = this.#emitted;
    const start = node.getStart(output);
    const text = output.text.slice(start, node.end);
    // A map has the starts and the ends of nodes. A closing bracket is known by the end.
    const last = (this.endOf(node) ?? 0) - 1;
    const offset = ')]}'.includes(text) && source.text[last] === text ? last : this.#origins.get(start);
    const from = offset === undefined ? undefined : source.getLineAndCharacterOfPosition(offset);
    return { text, isSpaced: start > node.pos, from, line: text === ';' ? undefined : from?.line };
  }
}

/** New code, or tokens of the output. */
type Part = string | readonly Token[];

function tokensIn(part: Part): readonly Token[] {
  return typeof part === 'string' ? [{ text: part, isSpaced: true }] : part;
}
