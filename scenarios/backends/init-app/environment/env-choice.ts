/** Chooses among the env files of a project: the example, the committed ones, and the user's own. */
import { posix } from 'node:path';
import { readEnvFile, type Grammar, type Variables } from '../../../programs/project/env-files.ts';
import type { Project } from '../../../programs/project/project.ts';
import { documentVariant } from '../server-kinds.ts';

const envName = /(^|[._-])env([._-]|$)/i;
const code = /\.([cm]?[jt]sx?|json|ya?ml|md|sh|vault|keys|me|enc|gpg|bak|orig)$/;
const example = /example|sample|template|tmpl|tpl|dist|default|schema/i;
const otherUse = new RegExp(String.raw`test|e2e|(^|[._-])ci\b|${documentVariant}|mysql|maria|sqlite`, 'i');

/** Among env files, the one with the lowest sum of these serves as the example. */
const penalty = { local: 10, plain: 20, otherUse: 30, deployed: 2, nested: 1, ofWorkspace: 15 };

/** The file in a folder that shows best which variables the application needs. */
export function exampleFile(project: Project): string | undefined {
  const rank = (path: string): number => {
    let sum = 0;
    if (!example.test(posix.basename(path)))
      sum += /dev|local|docker/.test(path) ? penalty.local : penalty.plain;
    if (otherUse.test(path)) sum += penalty.otherUse;
    if (/prod|stag/.test(path)) sum += penalty.deployed;
    if (path.includes('/')) sum += penalty.nested;
    if (path.startsWith('../')) sum += penalty.ofWorkspace;
    return sum;
  };
  const own = privateFiles(project).map((path) => project.read(path));
  const isCopy = (path: string): boolean => !example.test(path) && own.includes(project.peek(path));
  const [best] = envFiles(project)
    .filter((path) => !project.isPrivate(path) && !isCopy(path))
    .sort((a, b) => rank(a) - rank(b) || a.length - b.length);
  return best;
}

/** The variables of committed files that loaders read by themselves. The scenario hides those files, too. */
export function committedVariables(project: Project, mode: string, grammar: Grammar): Variables {
  const path = `.env.${mode}`;
  return project.files.includes(path) && project.has(path) ? readEnvFile(project, path, grammar) : new Map();
}

/** The user's own files, which give only names and forms. */
export function privateFiles(project: Project): string[] {
  return envFiles(project).filter((path) => project.isPrivate(path) && !otherUse.test(path));
}

/** Those in other folders may belong to a frontend, so they count only if the usual places have none. */
function envFiles(project: Project): string[] {
  const all = [...project.files, ...project.foldersUp.slice(1, 2).map((folder) => `${folder}/.env`)].filter(
    (path) => envName.test(posix.basename(path)) && !code.test(path) && project.has(path),
  );
  const isUsual = (path: string): boolean =>
    /^((envs?|conf(igs?)?|settings|environments?|\.?docker|src|prisma)\/)*[^/]+$/.test(path) ||
    posix.dirname(path) === project.workspaceRoot;
  const hasOwn = all.some((path) => isUsual(path) && project.isPrivate(path));
  return [...new Set(all)].filter((path) => isUsual(path) || (!hasOwn && project.isPrivate(path)));
}
