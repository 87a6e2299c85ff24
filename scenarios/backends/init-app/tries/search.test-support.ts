/** Runs the search on a small project. All tests of a file share one thread, with its started databases. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll } from 'vitest';
import { packageUrl } from '../../../engine/input/own-files.ts';
import { TryThread, unfinishedTry } from '../../../programs/try-start/try-thread.ts';
import { appFiles } from '../app-files.ts';
import { firstGuess } from '../make-app.ts';
import { folderWith, type Files } from '../project.test-support.ts';
import { Project } from '../../../programs/project/project.ts';
import { readProject } from '../read-app.ts';
import { failureOf, successOf } from './result-words.ts';
import { search } from './search.ts';
import { Tries, triesEntry } from './tries.ts';

export const listen = "require('node:http').createServer((_, response) => response.end()).listen(3000);";
export const pool = "const db = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });";

/** A server that runs this SQL for each request. */
export function querying(sql: string): string {
  return `require('node:http').createServer((_, response) =>
    db.query('${sql}').then(() => response.end(), (error) => response.writeHead(500).end(error.message)),
  ).listen(3000);`;
}

export function searching(packages = (): string => fileURLToPath(new URL('node_modules', packageUrl))) {
  const thread = new TryThread(triesEntry, unfinishedTry);
  afterAll(() => thread.stop());
  return async (files: Files, manifest: object = {}, addons: readonly string[] = []) => {
    const folder = folderWith(files, manifest);
    symlinkSync(packages(), join(folder, 'node_modules'), 'junction');
    mkdirSync(join(folder, 'stormglass'));
    const reading = readProject(new Project(folder), 'stormglass');
    const titles: string[] = [];
    const tries = new Tries(reading, thread, {
      begins(_, title, app) {
        titles.push(title);
        for (const { path, text } of appFiles(app, 'stormglass', '.'))
          writeFileSync(join(folder, 'stormglass', path), text);
      },
      ended() {},
    });
    const tried = (await search(tries, firstGuess(reading, addons)))!;
    return {
      tried,
      titles,
      app: tried.app,
      env: Object.fromEntries(tried.app.env),
      setUp: tried.guess.setUp.map(({ title }) => title),
      leftOut: Object.fromEntries(tries.leftOut),
      result: failureOf(tried, [...tries.leftOut.values()]).join('\n') || successOf(tried),
    };
  };
}
