/** Finds the path at which a router is mounted, as far as the text of the sources shows it. */
import { posix } from 'node:path';
import type { Sources } from './sources.ts';

/** The imports of a router are followed this far. */
const maxDepth = 6;

const imports =
  /(?:(?:import|const|var|let) (\w+|\{[\w\s,]{1,500}\}) (?:from |= require\()|(exports = require\(|export \* from )|require\()['"](\.[^'"]*)/g;
const quotedPath = String.raw`['"\x60]([\w./:-]*)['"\x60]`;
/** `auth`, `wrap(auth())`, `require('./auth')`, `limit({ max: 5 })` */
const middleware = String.raw`[\w.()]+(?:['"{][^()]{0,200}\)+)?`;

interface Importer {
  readonly file: string;
  /** A pattern for what it calls the router. Undefined: it only exports it again. */
  readonly name: string | undefined;
}

export function joinedPath(parts: readonly string[]): string {
  return `/${parts.join('/')}`.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');
}

export class Mounts {
  readonly #sources: Sources;
  readonly #importers = new Map<string, Importer[]>();

  constructor(sources: Sources) {
    this.#sources = sources;
    for (const {
      file,
      groups: [names, again, path = ''],
    } of sources.all(imports)) {
      const target = stem(posix.join(posix.dirname(file), path));
      const name = names?.match(/\w+/g)?.join('|') ?? String.raw`require\(.${path.replace(/\W/g, '.')}.\)`;
      if (!this.#importers.has(target)) this.#importers.set(target, []);
      this.#importers.get(target)!.push({ file, name: again === undefined ? name : undefined });
    }
  }

  /** @param router its variable in that file */
  of(file: string, router?: string, depth = 0): string {
    if (depth > maxDepth) return '';
    const text = this.#sources.texts.get(file) ?? '';
    const own =
      new RegExp(String.raw`\b${router} = new \w+\((?:\{\s*prefix: |\)\.basePath\()${quotedPath}`).exec(
        text,
      )?.[1] ?? '';
    // A file may export several routers: `module.exports = { api: apiRouter, pages: pageRouter }`.
    const key = new RegExp(String.raw`\b(\w+): ${router}\b`).exec(text)?.[1] ?? router;
    const direct = this.#importers.get(stem(file)) ?? [];
    const importers = direct.flatMap((one) =>
      one.name === undefined ? (this.#importers.get(stem(one.file)) ?? []) : [one],
    );
    for (const { file: user, name } of [{ file, name: router }, ...importers]) {
      if (name === undefined) continue;
      // One import may name several routers.
      const wanted = name.split('|').find((one) => one === key) ?? name;
      const mount = mountIn(
        withPathsInline(this.#sources.texts.get(user) ?? ''),
        String.raw`(?:${wanted})(?:\.(?:${key}|routes|default))?(?![\w.])`,
      );
      if (mount !== undefined) return joinedPath([this.of(user, mount.parent, depth + 1), mount.path, own]);
    }
    return own;
  }
}

function stem(path: string): string {
  return path.replace(/\.[cm]?[jt]s$/, '').replace(/\/(index)?$/, '');
}

/** In `app.use(API, router)`, the first name may be a path or a middleware. */
function withPathsInline(text: string): string {
  return text.replace(/\.use\((\w+),/g, (whole, name: string) => {
    const path = new RegExp(String.raw`\bconst ${name} = ${quotedPath}`).exec(text)?.[1];
    return path === undefined ? whole : `.use('${path}',`;
  });
}

/** @param router a pattern */
function mountIn(text: string, router: string): { parent: string | undefined; path: string } | undefined {
  const forms = [
    String.raw`(?:\.use\(|\.route\(|path: )\s*(?:${quotedPath},\s*)?(?:${middleware},\s*){0,4}?(?:route: )?${router}`,
    String.raw`\.register\(\s*${router}(?:,\s*\{[^{}]{0,200}?prefix: ${quotedPath})?`,
  ];
  const match = forms.map((form) => new RegExp(form).exec(text)).find(Boolean);
  if (!match) return undefined;
  const before = text.slice(Math.max(0, match.index - 80), match.index);
  return { parent: /\w+$/.exec(before)?.[0], path: match[1] ?? '' };
}
