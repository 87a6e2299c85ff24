/** Prisma needs a generated client, and one without a native engine. */
import { join } from 'node:path';
import { installedFor, type Manifest } from './manifest.ts';
import type { Project } from './project.ts';
import type { Sources } from './sources.ts';

export function prismaSchema(project: Project): string | undefined {
  return project.files.find((path) => /(^|\/)schema\.prisma$/.test(path));
}

/** In a workspace, the package with the schema has the command and its settings. */
export function generateCommand(project: Project): string {
  const schema = join(project.root, prismaSchema(project) ?? '.');
  const owner = project.used.find(({ folder }) => schema.startsWith(join(folder, '/')));
  const folder = owner && project.shortest(owner.folder);
  return /^[\w./@-]+$/.test(folder ?? '') ? `(cd ${folder} && npx prisma generate)` : 'npx prisma generate';
}

export function prismaNotes(project: Project, manifest: Manifest, sources: Sources): string[] {
  const wanted = manifest.dependencies['@prisma/client'] ?? manifest.devDependencies['@prisma/client'];
  if (wanted === undefined) return [];
  const version = installedFor(project, '@prisma/client')?.manifest.version ?? wanted;
  const [major = 0, minor = 0] = (version.match(/\d+/g) ?? []).map(Number);
  if (major >= 7 || sources.first(/engineType\s*=\s*"client"|"queryCompiler"/)) return [];
  const update = major === 6 && minor >= 16 ? '' : 'Update Prisma to 6.16 or later. ';
  return [
    `The query engine of Prisma ${version} is a native addon with sockets of its own, so it cannot run. ${update}Add engineType = "client" to the generator in ${prismaSchema(project) ?? 'your schema'}, and give PrismaClient the adapter of @prisma/adapter-pg: node_modules/stormglass/docs/guides/native-addons.md#prisma`,
  ];
}
