/** For `init app`: decides how the project parses `.env`, such as whether it expands `${NAME}`. */
import type { Container } from '../../../programs/project/compose.ts';
import type { Grammar } from '../../../programs/project/env-files.ts';
import { packagesOf, type Manifest } from '../../../programs/project/manifest.ts';
import type { Sources } from '../sources.ts';

/** These packages replace `${NAME}`. Prisma does so for the address of the database. */
const expanding =
  /^(dotenv-(expand|cli)|@dotenvx\/dotenvx|next|nuxt|vite|prisma|@prisma\/client|@adonisjs\/core|@medusajs\/.*)$/;
const plain = /^(dotenv(-safe|-flow)?|env-cmd|@nestjs\/config)$/;

export function grammarOfEnv(
  manifest: Manifest,
  sources: Sources,
  containers: readonly Container[],
): Grammar {
  // No loader replaces a variable that Compose has set.
  if (containers.some(({ build, envFiles }) => build !== undefined && envFiles.includes('.env')))
    return 'compose';
  const packages = packagesOf(manifest);
  if (packages.some((name) => expanding.test(name)) || sources.first(/\bexpandVariables: true/))
    return 'dotenv-expand';
  const isPlain =
    packages.some((name) => plain.test(name)) ||
    Object.values(manifest.scripts).some((line) => /\bnode .*--env-file/.test(line));
  // Without a loader, a shell or a platform reads the file.
  return isPlain ? 'dotenv' : 'dotenv-expand';
}
