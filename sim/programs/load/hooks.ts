/**
 * Hooks for ECMAScript modules (`module.register`). They decide where an import leads, and may give a module
 * other code. Tracing packages wrap modules so.
 *
 * Hooks are asynchronous, but modules run in one piece. So before an import runs, all that it needs is
 * resolved and loaded through the hooks, as on Node.
 */
import { Buffer } from 'node:buffer';
import { fileURLToPath } from '../linux/file-urls.ts';
import type { Code } from './code.ts';
import type { ProgramFiles } from './program-files.ts';
import { fileOf, targetOf, urlOf } from './urls.ts';

interface Resolved {
  readonly url: string;
  readonly format?: string | null;
}
interface Source {
  readonly format?: string | null;
  readonly source?: string | ArrayBuffer | ArrayBufferView | null;
}
interface ResolveContext {
  readonly conditions: readonly string[];
  readonly importAttributes: object;
  readonly parentURL?: string | undefined;
}
interface LoadContext {
  readonly conditions: readonly string[];
  readonly importAttributes: object;
  readonly format?: string | null | undefined;
}
type Next<C, R> = (subject: string, context?: Partial<C>) => Promise<R>;
type Hook<C, R> = (subject: string, context: C, next: Next<C, R>) => Promise<R> | R;

interface HookModule {
  readonly initialize?: (data: unknown) => unknown;
  readonly resolve?: Hook<ResolveContext, Resolved>;
  readonly load?: Hook<LoadContext, Source>;
}

/** A module that hooks have seen. */
interface Linked {
  /** Null: it is not an ECMAScript module. */
  readonly code: Code | null;
  /** The URLs that it imports, by what it calls them. */
  readonly imports: readonly string[];
}

const conditions = ['node', 'import', 'module-sync', 'node-addons'];

/** A module of hooks that has run, up to its first await. */
interface Begun {
  readonly exports: unknown;
  readonly ready: Promise<void> | null;
}
type Load = (specifier: string, parent: string) => Begun;

export class Hooks {
  readonly #files: ProgramFiles;
  readonly #import: Load;
  readonly #folder: string;
  readonly #resolvers: Hook<ResolveContext, Resolved>[] = [];
  readonly #loaders: Hook<LoadContext, Source>[] = [];
  /** Hooks that are still being loaded. */
  #ready: Promise<unknown> = Promise.resolve();
  readonly #targets = new Map<string, string>();
  readonly #linked = new Map<string, Promise<Linked>>();
  readonly #codes = new Map<string, Code>();
  readonly #scripts = new Map<string, string>();

  /** @param load imports a module of hooks */
  constructor(files: ProgramFiles, load: Load, folder: string) {
    this.#files = files;
    this.#import = load;
    this.#folder = folder;
  }

  /**
   * `module.register`
   * @throws the error of the hooks if they cannot be found, or fail before they wait
   */
  register(specifier: unknown, parent: unknown, options: unknown): void {
    const isParent = typeof parent === 'string' || parent instanceof URL;
    const { parentURL, data } = ((isParent ? options : (parent ?? options)) ?? {}) as {
      readonly parentURL?: string | URL;
      readonly data?: unknown;
    };
    const from = String((isParent ? parent : parentURL) ?? 'data:');
    if (from === 'data:' && !URL.canParse(String(specifier))) throw withoutParent(String(specifier));
    const file = from.startsWith('file:') ? fileURLToPath(from) : `${this.#folder}/program`;
    const { exports, ready } = this.#import(String(specifier), file);
    const hooks = exports as HookModule;
    const begun = ready === null ? hooks.initialize?.(data) : ready.then(() => hooks.initialize?.(data));
    const added = Promise.all([this.#ready, begun]).then(() => {
      if (hooks.resolve !== undefined) this.#resolvers.push(hooks.resolve);
      if (hooks.load !== undefined) this.#loaders.push(hooks.load);
    });
    // Imports go on without hooks that have failed.
    this.#ready = added.catch(() => {});
    // Node would throw a late error at the call. Here the program gets it as an unhandled rejection.
    void added.then(() => {});
  }

  /** Where an import leads that was linked. */
  targetOf(parentUrl: string, specifier: string): string | undefined {
    return this.#targets.get(`${parentUrl}\n${specifier}`);
  }

  /** The code of a module that was linked; undefined: it is not an ECMAScript module, or not known. */
  codeOf(target: string): Code | undefined {
    return this.#codes.get(target);
  }

  /** The text of a CommonJS module that a hook has loaded. */
  scriptOf(target: string): string | undefined {
    return this.#scripts.get(target);
  }

  /** Resolves and loads a module, and all that it imports. */
  async link(parentUrl: string | null, specifier: string): Promise<void> {
    await this.#ready;
    const seen = new Set<string>();
    const visit = async (parent: string | null, one: string): Promise<void> => {
      const { url, format } = await this.#resolve(one, parent ?? undefined);
      const target = targetOf(url);
      if (parent !== null) this.#targets.set(`${parent}\n${one}`, target);
      if (seen.has(url)) return;
      seen.add(url);
      let linked = this.#linked.get(url);
      if (linked === undefined) this.#linked.set(url, (linked = this.#load(url, target, format)));
      for (const imported of (await linked).imports) await visit(url, imported);
    };
    await visit(parentUrl, specifier);
  }

  async #load(url: string, target: string, format: string | null | undefined): Promise<Linked> {
    const files = this.#files;
    const last: Hook<LoadContext, Source> = (one, context) => defaultLoad(files, one, context);
    const loaded = await chain(this.#loaders, last, { conditions, importAttributes: {}, format })(url);
    if (loaded.source == null) return { code: null, imports: [] };
    const text = textOf(loaded.source);
    if (loaded.format === 'commonjs') this.#scripts.set(target, text);
    if (loaded.format !== 'module') return { code: null, imports: [] };
    const isFile = target.startsWith('/') && !target.includes('?') && files.exists(target);
    const isSame = isFile && files.sourceOf(target) === text;
    const code = isSame ? files.codeOf(target) : files.moduleFrom(target, text);
    this.#codes.set(target, code);
    return { code, imports: code.imports.map((one) => one.specifier) };
  }

  #resolve(specifier: string, parentURL: string | undefined): Promise<Resolved> {
    const last: Hook<ResolveContext, Resolved> = (one, context) => defaultResolve(this.#files, one, context);
    return chain(this.#resolvers, last, { conditions, importAttributes: {}, parentURL })(specifier);
  }
}

function withoutParent(specifier: string): TypeError {
  const text = `Failed to resolve module specifier "${specifier}" from "data:": Invalid relative URL or base scheme is not hierarchical.`;
  return Object.assign(new TypeError(text), { code: 'ERR_UNSUPPORTED_RESOLVE_REQUEST' });
}

/** The newest hook is called first, and calls the next one. */
function chain<C extends object, R>(hooks: readonly Hook<C, R>[], last: Hook<C, R>, context: C): Next<C, R> {
  const call =
    (i: number, given: C): Next<C, R> =>
    async (subject, changes) => {
      const now = { ...given, ...changes };
      return i < 0 ? last(subject, now, call(i, now)) : hooks[i]!(subject, now, call(i - 1, now));
    };
  return call(hooks.length - 1, context);
}

function defaultResolve(files: ProgramFiles, specifier: string, { parentURL }: ResolveContext): Resolved {
  const isFile = parentURL?.startsWith('file:') === true;
  const target = files.resolve(isFile ? fileOf(targetOf(parentURL)) : '/program', specifier, 'import');
  return { url: urlOf(target), format: formatOf(files, target) };
}

function defaultLoad(files: ProgramFiles, url: string, { format }: LoadContext): Source {
  const target = fileOf(targetOf(url));
  const known = format ?? formatOf(files, target);
  // Node leaves CommonJS to `require`.
  return {
    format: known,
    source: /^(builtin|commonjs)$/.test(known) ? null : Buffer.from(files.sourceOf(target)),
  };
}

function formatOf(files: ProgramFiles, target: string): string {
  return target.startsWith('/') ? files.kindOf(target) : 'builtin';
}

function textOf(source: string | ArrayBuffer | ArrayBufferView): string {
  return typeof source === 'string' ? source : new TextDecoder().decode(source as Uint8Array);
}
