/** Lists the API routes of Next.js from its build, because it loads a route only at its first request. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Adapter, Listed } from '../adapter.ts';
import { after } from '../patch.ts';
import { watchWebHeaders } from './http.ts';
import { usualMethods } from './paths.ts';

/** @param build the real path of `.next` */
function routesOfBuild(build: string): Listed[] {
  const textOf = (...path: string[]): string | undefined =>
    existsSync(join(build, ...path)) ? readFileSync(join(build, ...path), 'utf8') : undefined;
  const manifest = (...path: string[]): { readonly [name: string]: string } =>
    JSON.parse(textOf(...path) ?? '{}') as { readonly [name: string]: string };
  const { basePath = '' } = manifest('routes-manifest.json');
  const listed = (page: string, methods: readonly string[]): Listed[] =>
    methods.map((method) => ({ method, path: basePath + pathOf(page) }));
  const ofApp = Object.entries(manifest('server', 'app-paths-manifest.json'))
    .filter(([page]) => page.endsWith('/route'))
    .flatMap(([page, file]) => listed(page.replace(/\/route$/, ''), methodsIn(textOf('server', file) ?? '')));
  const ofPages = Object.keys(manifest('server', 'pages-manifest.json'))
    .filter((page) => /^\/api(\/|$)/.test(page))
    .flatMap((page) => listed(page, usualMethods));
  return [...ofApp, ...ofPages];
}

/** A folder in round brackets only groups routes. */
function pathOf(page: string): string {
  return page
    .replace(/\/\([^/]*\)(?=\/|$)/g, '')
    .replace(/\[+\.\.\..*/, '*')
    .replace(/\[([^\]]+)\]/g, (_, name: string) => `:${name.replace(/\W/g, '_')}`);
}

/** As webpack lists the exports of a module: `{ POST: () => u }`. */
function methodsIn(bundle: string): readonly string[] {
  const found = usualMethods.filter((one) =>
    new RegExp(`[{,]\\s*"?${one}"?:\\s*(\\(\\)\\s*=>|function\\b)`).test(bundle),
  );
  return found.length > 0 ? found : usualMethods;
}

export const next: Adapter<{ readonly default: { readonly prototype: object } }> = {
  file: /^next\/dist\/server\/next-server\.js$/,
  patch(exports, boot) {
    const { mounts, shown } = boot.guest.machine.project;
    let build = `${shown}/.next`;
    const list = (): Listed[] => mounts.places(build).filter(existsSync).slice(0, 1).flatMap(routesOfBuild);
    boot.routers.push({ framework: 'Next.js', list });
    boot.state(watchWebHeaders);
    after(exports.default.prototype, 'getPagesManifest', ({ distDir }: { readonly distDir?: string }) => {
      build = distDir ?? build;
    });
  },
};
