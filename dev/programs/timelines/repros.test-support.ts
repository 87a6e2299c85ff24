/** Compares the timelines of stored repros with their traces. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { openRepro } from '../../../scenarios/engine/replay/open-repro.ts';
import { pinnedOf } from '../../../scenarios/engine/replay/repro-file.ts';
import { catalogue } from '../../../scenarios/catalogue/index.ts';
import { compareWithTrace, type Comparison } from './compare.test-support.ts';
import { projectWith } from './project.test-support.ts';

const dev = join(import.meta.dirname, '../..');

function filesIn(folder: string): readonly string[] {
  return readdirSync(join(dev, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) =>
      join(parentPath, name)
        .slice(dev.length + 1)
        .replaceAll(sep, '/'),
    );
}

const textOf = (path: string): string => readFileSync(join(dev, path), 'utf8');

/** The repros of the built-in Raft. */
export const corpus = filesIn('corpus').filter((path) => path.endsWith('.json'));

/** The repros of programs that each release has written. Known findings are repros of the same kinds. */
export const releasedRepros = filesIn('released').filter(
  (path) =>
    /^released\/[\da-f]{8}\/(repros\/)?(?!result|openapi)[^/]+\.json$/.test(path) &&
    !textOf(path).includes('"from": "catalogue"'),
);

export async function compareRepro(path: string): Promise<Comparison> {
  const repro = openRepro(join(dev, path));
  const { name, from, file } = repro.scenario;
  const scenarios =
    from === 'catalogue' ? catalogue.map((one) => one.scenario) : await scenariosOf(path, file);
  const scenario = scenarios.find((one) => one.name === name);
  assert(scenario !== undefined, `there is no scenario ${name}`);
  return compareWithTrace(scenario, repro.seed, pinnedOf(repro));
}

/** Copies the release's project, whose scenarios then import today's sources. */
async function scenariosOf(repro: string, file: string): Promise<readonly Scenario[]> {
  const release = dirname(repro).replace(/\/repros$/, '');
  const sources = JSON.stringify(pathToFileURL(join(dev, '../scenarios/backends/index.ts')).href);
  const files = filesIn(release)
    .filter((path) => [release, join(release, dirname(file))].includes(dirname(path)))
    .map((path) => [
      basename(path, '.txt'),
      textOf(path).replaceAll("from 'stormglass';", `from ${sources};`),
    ]);
  const folder = projectWith(Object.fromEntries(files) as Record<string, string>);
  const exported = (await import(pathToFileURL(join(folder, basename(file))).href)) as Record<
    string,
    Scenario | Scenario[]
  >;
  return Object.values(exported).flat();
}
