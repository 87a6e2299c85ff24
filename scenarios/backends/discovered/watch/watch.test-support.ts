/** Runs a small server under a watch, and sends it requests. */
import type { Json } from '../../../../core/observe-requests.ts';
import { type Files, projectWith, runHosts } from '../../../../sim/programs/harness.test-support.ts';
import type { Observed, SeenModel, SeenRouter } from './observed.ts';
import { Watch } from './watch.ts';

type Texts = { readonly [name: string]: string };

export interface Request {
  /** `POST /users` */
  readonly to: string;
  readonly body?: Json;
  /** Sent as a multipart form, in place of JSON. */
  readonly form?: Texts;
  readonly path?: Texts;
  readonly query?: Texts;
  readonly headers?: Texts;
  readonly cookies?: Texts;
}

/** Places are joined by dots. */
export interface Seen extends Omit<Observed, 'missing' | 'read' | 'lists'> {
  /** `200 {"id":1}` */
  readonly answer: string;
  readonly missing: readonly string[];
  readonly read: readonly string[];
  readonly lists: readonly string[];
}

export interface Watched {
  readonly router: SeenRouter;
  /** `GET /users/{id}` */
  readonly routes: readonly string[];
  readonly models: readonly SeenModel[];
  readonly seen: readonly Seen[];
  readonly hash: string;
}

/** In a folder of packages, it gets no probes. */
const CLIENT = 'client/node_modules/client.mjs';
const client = `
for (const [i, { to, body, form, query, headers = {}, cookies }] of JSON.parse(process.argv[2]).entries())
  setTimeout(async () => {
    const [method, path] = to.split(' ');
    const data = new FormData();
    for (const name in form) data.set(name, form[name]);
    if (cookies) headers.cookie = Object.entries(cookies).map((one) => one.join('=')).join('; ');
    if (body) headers['content-type'] = 'application/json';
    const url = 'http://api:3000' + path + (query ? '?' + new URLSearchParams(query) : '');
    const response = await fetch(url, { method, headers, body: form ? data : JSON.stringify(body) });
    console.log(response.status, await response.text());
  }, 1_200 + 1_000 * i);`;

/** @param program the first file listens on port 3000. A text is `server.mjs` */
export async function watchServer(
  program: string | Files,
  requests: readonly Request[] = [],
  env: Texts = {},
): Promise<Watched> {
  const files = typeof program === 'string' ? { 'server.mjs': program } : program;
  const hosts = {
    api: { file: Object.keys(files)[0]!, env },
    client: { file: CLIENT, argv: [JSON.stringify(requests)] },
  };
  const watch = new Watch();
  const observed: Observed[] = [];
  let router!: SeenRouter;
  let models!: readonly SeenModel[];
  const { linesByHost, hash } = await runHosts(projectWith({ ...files, [CLIENT]: client }), hosts, {
    drive: (world) =>
      watch.around(() => {
        world.run(1_000_000);
        router = watch.routerOf(0);
        models = watch.modelsOf(0);
        for (const [i, { to: _, body, form, ...parts }] of requests.entries()) {
          watch.begin({ parts: { ...parts, body: form ?? body }, json: JSON.stringify(body) });
          world.run((i + 2) * 1_000_000);
          observed.push(watch.end());
        }
        world.stop();
      }),
  });
  const seen = observed.map((one, i) => {
    const [missing, read, lists] = [one.missing, one.read, one.lists].map((all) =>
      all.map((at) => at.join('.')),
    );
    return { ...one, missing: missing!, read: read!, lists: lists!, answer: linesByHost['client']![i] ?? '' };
  });
  return { router, routes: router.routes.map(({ method, path }) => `${method} ${path}`), models, seen, hash };
}
