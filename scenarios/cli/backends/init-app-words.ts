/** The lines that `init app` prints about a scenario. */
import { visibleInLine } from '../../../core/text/visible.ts';
import { counted, wrap } from '../../../reports/words/figures.ts';
import type { App, Guess } from '../../backends/init-app/app.ts';
import type { RouterSummary } from '../../programs/try-start/contract.ts';

const column = 12;

/** @param router undefined if no try has seen the server run */
export function summaryOf(app: App, { setUp }: Guess, router: RouterSummary | undefined): string[] {
  // The server loads its schema before any job runs.
  const parts = setUp.toSorted((a, b) => Number(a.schema === undefined) - Number(b.schema === undefined));
  return [
    ...paragraphs('Read:', [app.read.join(', ')]),
    ...paragraphs('Hosts:', hostsOf(app)),
    ...paragraphs(
      'Set-up:',
      parts.map(({ title }) => title),
    ),
    ...paragraphs('Calls:', callsOf(app, router)),
  ];
}

/** For commands, which must stay on one line. */
export function headed(head: string, lines: readonly string[]): string[] {
  return lines.map((line, at) => (at === 0 ? head : '').padEnd(column) + line);
}

export function paragraphs(head: string, texts: readonly string[]): string[] {
  return headed(
    head,
    texts.flatMap((text) => wrap(visibleInLine(text), 80 - column)),
  );
}

function hostsOf({ main, workers, servers, stubs, replicas }: App): string[] {
  return [
    `${main.host}: ${main.run} (found by ${main.from})${replicas === 2 ? ', two replicas' : ''}`,
    ...workers.map(({ host, run }) => `${host}: ${run}`),
    ...servers.map(({ host, title }) => `${host}: ${title}`),
    ...stubs.map(({ host, variables }) => `${host}: a stub for ${variables.join(', ')}`),
  ];
}

function callsOf({ main, apiTests }: App, router: RouterSummary | undefined): string[] {
  const record = `"npx stormglass record -- ${apiTests ?? 'COMMAND'}"`;
  if (router?.routes === 0) {
    const seen =
      router.frameworks.length === 0
        ? `The framework of ${main.host} is unknown, so its routes were not found.`
        : `${subjectOf(router)} no routes. "stormglass run" will look for GraphQL there.`;
    return [`${seen} To get calls from your API tests, record them with ${record}.`];
  }
  const offer = `Your API tests have more realistic values. Record them with ${record}. A comment in the scenario shows how to use both.`;
  return [routesOf(router), ...(apiTests === undefined ? [] : [offer])];
}

function routesOf(router: RouterSummary | undefined): string {
  if (router === undefined)
    return '"stormglass run" will ask the running application for its routes, fields and logins.';
  const { routes, writes } = router;
  const share =
    writes === 0 ? 'none of them writes' : `${writes} of them ${writes === 1 ? 'writes' : 'write'}`;
  return `${subjectOf(router)} ${counted(routes, 'route')}, and ${share}. "stormglass run" will work out which requests they accept.`;
}

function subjectOf({ frameworks }: RouterSummary): string {
  return frameworks.length > 1 ? `${frameworks.join(' and ')} have` : `${frameworks[0] ?? 'It'} has`;
}
