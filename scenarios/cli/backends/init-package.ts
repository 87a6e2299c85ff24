/** At the root of a workspace, `init app` works in one of its packages. This file chooses that one. */
import { realpathSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { visibleInLine } from '../../../core/text/visible.ts';
import { backendsOf, memberNamed, notChosen, isApplication } from '../../backends/init-app/backends.ts';
import { Project } from '../../programs/project/project.ts';
import { findWorkspace, type Member } from '../../programs/project/workspace.ts';

/**
 * Undefined: the current folder is the application.
 * @param wanted the value of `--package`
 * @param isHere whether other options describe the application in the current folder
 * @throws InputError NO_BACKEND
 */
export async function choosePackage(
  wanted: string | undefined,
  isHere: boolean,
): Promise<Member | undefined> {
  const here = realpathSync('.');
  const workspace = findWorkspace(here);
  if (wanted === '.') return undefined;
  if (wanted !== undefined) return memberNamed(workspace, wanted);
  if (workspace?.folder !== here || isHere || isApplication(new Project(here))) return undefined;
  const backends = backendsOf(workspace);
  if (backends.length <= 1) return backends[0];
  const chosen = process.stdin.isTTY && process.stdout.isTTY ? await ask(backends) : undefined;
  if (chosen === undefined)
    throw notChosen(`this workspace has ${backends.length} backends. Name one.`, backends);
  return chosen;
}

async function ask(backends: readonly Member[]): Promise<Member | undefined> {
  const list = backends.map(({ path, name }, i) => `  ${i + 1}  ${visibleInLine(`${path} (${name})`)}\n`);
  const question = `Which one do you want to test? (1 to ${backends.length}) `;
  process.stdout.write(`This workspace has these backends:\n${list.join('')}${question}`);
  const lines = createInterface({ input: process.stdin });
  try {
    for await (const line of lines) {
      const chosen = backends[Number(line) - 1];
      if (chosen !== undefined) return chosen;
      process.stdout.write(question);
    }
    return undefined;
  } finally {
    lines.close();
  }
}
