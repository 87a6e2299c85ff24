/** Finds the command that runs a project's API tests, whose requests `record` can keep. */
import type { Manifest } from '../../programs/project/manifest.ts';
import type { Project } from '../../programs/project/project.ts';

const maxFiles = 500;
const testFile = /((^|\/)(__)?(tests?|spec|e2e)(__)?\/.*|[.-](test|spec|e2e))\.[cm]?[jt]s$/;
const sendsRequests =
  /['"](supertest|chai-http|pactum|frisby|axios|got|undici|@japa\/api-client)['"]|\bfetch\(/;
const ownRunner = /\b(newman|hurl|bru|stepci|dredd)\b/;
const ofApi = /^test\w*[:_-](api|e2e|integration|int|functional)$|^e2e$/;

/** Undefined if there are none. The name of the script is one of a few, so a comment may hold it. */
export function apiTestCommand(project: Project, { scripts }: Manifest): string | undefined {
  const names = Object.keys(scripts);
  const script = names.find((name) => ofApi.test(name)) ?? names.find((name) => name === 'test');
  if (script === undefined) return undefined;
  const files = project.files.filter((path) => testFile.test(path)).slice(0, maxFiles);
  if (!ownRunner.test(scripts[script]!) && !files.some((path) => sendsRequests.test(project.peek(path))))
    return undefined;
  return script === 'test' ? 'npm test' : `npm run ${script}`;
}
