/**
 * Looks inside a replayed run: prints or writes its events and the state of hosts, or stops in the debugger.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import * as inspector from 'node:inspector';
import { join } from 'node:path';
import { eventText } from '../../reports/words/event-text.ts';
import { exact, instant } from '../../reports/words/figures.ts';
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import { formatHostView } from '../../reports/terminal/host-view.ts';
import { style } from '../../reports/words/style.ts';
import { exitCodes } from '../../reports/result/verdict.ts';
import { visible } from '../../reports/words/visible-text.ts';
import { slashed } from '../../sim/platform/real-paths.ts';
import type { WorldPlan } from '../../sim/plan.ts';
import { acquireWorker } from '../campaign/worker-thread.ts';
import { InputError } from '../input/input-error.ts';
import { replayRun, type ReplayOptions, type Replayed } from '../campaign/replay-run.ts';
import type { TracedEvent } from '../run/run-contract.ts';
import type { Outlet } from '../output/outlet.ts';
import type { ArgumentsOf } from './commands.ts';
import { traceFile } from './trace-file.ts';

/** Events shown before the stop without `--trace`. */
const eventsShown = 20;

export function looksInside({
  trace,
  until,
  focus,
  dump,
  print,
  break: stops,
  out,
}: ArgumentsOf<'replay'>): boolean {
  return trace || stops || [until, focus, dump, print, out].some((given) => given !== undefined);
}

/**
 * Replays the run and shows the requested parts.
 * @param conclude prints the result of a run that reached its end; returns the exit code
 * @param keep writes other requested files, wherever the run stopped; takes and returns the exit code
 * @throws InputError if the run does not have the event or the host
 */
export async function inspectRun(
  what: ReplayOptions,
  args: ArgumentsOf<'replay'>,
  outlet: Outlet,
  conclude: (replayed: Replayed) => number,
  keep: (replayed: Replayed, code: number) => Promise<number>,
): Promise<number> {
  const until = args.until === undefined ? undefined : eventNumber(args.until);
  if (args.break && until === undefined) {
    throw new InputError('BAD_OPTION', '--break needs --until with the number of an event.', [
      `try: npx stormglass replay ${args.what} --until 1000 --break`,
    ]);
  }
  if (args.break && args.print !== undefined) {
    throw new InputError('BAD_OPTION', '--break stops in a debugger, which can print values itself.', [
      'try: … without --print, and a logpoint in the debugger',
    ]);
  }
  const print =
    args.print === undefined
      ? undefined
      : args.print.map((await import('../replay/print/print-point.ts')).printPointOf);
  let focus: readonly number[] | null = null;
  let last: TracedEvent[] = [];
  const all: TracedEvent[] = [];
  const replayed = await replayRun(
    {
      ...what,
      until,
      print,
      dump: (world) => {
        if (args.focus !== undefined) focus = hostsNamed(args.focus, '--focus', world);
        return args.dump === undefined ? [] : hostsNamed(args.dump, '--dump', world);
      },
      onEvents: (events, run) => {
        const wanted = focus === null ? events : events.filter((event) => focus?.includes(event.host));
        // `diff` compares traces event by event, so they leave out printed lines.
        if (args.out !== undefined)
          all.push(...wanted.filter(({ kind }) => kind !== 'printed' && kind !== 'value'));
        const said = args.trace ? wanted : wanted.filter(({ kind }) => kind === 'value');
        outlet.say(said.map((event) => formatEvent(event, run)));
        if (!args.trace && print === undefined && until !== undefined)
          last = [...last, ...wanted].slice(-eventsShown);
      },
    },
    args.break
      ? (await import('../campaign/this-thread.ts')).workerInThisThread(() => stopHere(outlet))
      : acquireWorker,
  );
  const { result, notPrinted = [] } = replayed;
  outlet.say(notPrinted);
  if (until !== undefined && result.events < until) throw beyond(until, result.events, args.what);
  outlet.say(last.map((event) => formatEvent(event, replayed)));
  const views = result.views ?? [];
  for (const view of views) outlet.say(['', ...formatHostView(view, replayed, outlet.style)]);
  if (args.out !== undefined) writeFiles(args.out, all, replayed, outlet);
  if (until === undefined) {
    if (print !== undefined || views.length > 0) outlet.say(['']);
    return keep(replayed, conclude(replayed));
  }
  const [finding] = result.findings;
  outlet.say(['', `Stopped after event ${exact(until)}, at ${instant(result.virtualUs)}.`]);
  if (finding !== undefined) outlet.say([`Here ${finding.property} is violated: ${finding.message}`]);
  return keep(replayed, finding === undefined ? exitCodes.held : exitCodes.violated);
}

/** Stops right before the event: in the debugger, step into `world.step()` from here. */
function stopHere(outlet: Outlet): void {
  if (inspector.url() === undefined) {
    inspector.open(0);
    outlet.say([
      `The run stopped right before that event. Attach a debugger (chrome://inspect, or your editor) to`,
      `  ${inspector.url() ?? ''}`,
      'Continue it there. Events have no time limit now.',
    ]);
    inspector.waitForDebugger();
  }
  debugger;
}

function eventNumber(text: string): number {
  const number = Number(text);
  if (Number.isSafeInteger(number) && number >= 1) return number;
  throw new InputError('BAD_EVENT', `--until takes the number of an event, from 1; got "${text}".`, [
    'try: … --trace, to see the numbers',
  ]);
}

function beyond(until: number, events: number, what: string): InputError {
  return new InputError('BAD_EVENT', `there is no event ${exact(until)}: the run has ${exact(events)}.`, [
    `try: npx stormglass replay ${what} --until ${events}`,
  ]);
}

/** Parses `n1,c0` to host numbers. */
function hostsNamed(text: string, option: string, world: WorldPlan): number[] {
  const { servers, clients, hostNames } = world;
  const names = Array.from({ length: servers + clients }, (_, host) => hostName(host, world));
  return text.split(',').map((name) => {
    const host = names.indexOf(name.trim());
    if (host >= 0) return host;
    const numbered = [`n0 to n${servers - 1}`, ...(clients > 0 ? [`c0 to c${clients - 1}`] : [])];
    const known = hostNames === undefined ? numbered.join(' and ') : names.join(', ');
    throw new InputError('BAD_HOST', `${option} takes hosts; got "${name}".`, [
      `the run has ${known}        try: … ${option} ${names[0]!}`,
    ]);
  });
}

function writeFiles(
  folder: string,
  events: readonly TracedEvent[],
  replayed: Replayed,
  outlet: Outlet,
): void {
  const { result } = replayed;
  const name = `${result.scenario.replaceAll('/', '-')}-${result.seed}`;
  const written = [slashed(join(folder, `${name}.trace.jsonl`))];
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(written[0]!, traceFile(result, replayed, events));
    for (const view of result.views ?? []) {
      const path = slashed(join(folder, `${name}-${hostName(view.host, replayed)}-${result.events}.txt`));
      writeFileSync(path, `${visible(formatHostView(view, replayed, style(false)).join('\n'))}\n`);
      written.push(path);
    }
  } catch (error) {
    throw new InputError('OUT_NOT_WRITABLE', `${folder}: ${(error as Error).message}.`, ['try: … --out DIR']);
  }
  outlet.say(['', `Written: ${written.join(', ')}`]);
}

/** `   3,905    4.179 s  n2  deliver  …` */
export function formatEvent(event: TracedEvent, run: RunHosts): string {
  const host = event.host < 0 ? '' : hostName(event.host, run);
  const width = Math.max(3, ...(run.hostNames ?? []).map((name) => name.length));
  return `${exact(event.seq).padStart(8)} ${instant(event.at).padStart(10)}  ${host.padEnd(width)} ${event.kind.padEnd(8)} ${eventText(event, run)}`;
}
