/**
 * The files that `init app` writes. They are JavaScript, because a build of the application would compile
 * TypeScript beside it, and might then put its own files elsewhere.
 */
import type { App, AppFile } from './app.ts';
import { copyingText, imageFile } from './image-files.ts';
import { forwardingText, localhostFile } from './localhost.ts';
import { mailerStandIn } from './mailer.ts';
import { nightlyWorkflow } from './workflows/nightly-workflow.ts';
import { pullRequestWorkflow } from './workflows/pull-request-workflow.ts';
import { scenarioText } from './scenario-text.ts';
import { standInFiles } from './stand-ins.ts';
import { stubFile, stubText } from './stubs.ts';
import { fitsWorkflow } from './workflows/workflow-parts.ts';

export const scenarioFile = 'app.scenario.mjs';
export const nightlyFile = 'nightly.yml';
export const pullRequestFile = 'pull-requests.yml';

/** @param folder where they go, relative to the project; their paths are relative to it */
export function appFiles(app: App, folder: string, inRepository: string): AppFile[] {
  const { copies, forwarded, mailbox } = app;
  return [
    {
      path: scenarioFile,
      about: 'the scenario: hosts, variables, load, faults',
      text: scenarioText(app, folder),
    },
    ...app.setUpFiles,
    ...(forwarded
      ? [
          {
            path: localhostFile,
            about: 'redirects localhost to the simulated hosts',
            text: forwardingText(forwarded),
          },
        ]
      : []),
    ...(copies.length > 0
      ? [
          {
            path: imageFile,
            about: 'renames settings as your Dockerfile does',
            text: copyingText(copies, folder),
          },
        ]
      : []),
    ...app.stubs.map((stub) => ({
      path: stubFile(stub),
      about: 'the responses of an outside API: fill them in',
      text: stubText,
    })),
    ...(mailbox ? [mailerStandIn(mailbox)] : []),
    ...standInFiles.filter(({ path }) => [...app.modules.values()].includes(`./${path}`)),
    ...(fitsWorkflow(inRepository) ? workflows(app, `${folder}/${scenarioFile}`, inRepository) : []),
  ];
}

function workflows(app: App, scenario: string, inRepository: string): AppFile[] {
  return [
    {
      path: pullRequestFile,
      about: 'a GitHub workflow that tests changed code',
      text: pullRequestWorkflow(app, scenario, inRepository),
    },
    {
      path: nightlyFile,
      about: 'a GitHub workflow that runs new seeds each night',
      text: nightlyWorkflow(app, scenario, inRepository),
    },
  ];
}
