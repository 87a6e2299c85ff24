/**
 * Looks inside a replayed run: prints or writes its events and the state of hosts, or stops in the debugger.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import * as inspector from 'node:inspector';
import { join } from 'node:path';
import { exact, instant } from '../../../reports/words/figures.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { formatData, formatHostView } from '../../../reports/terminal/host-view.ts';
import { style } from '../../../reports/words/style.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { visible } from '../../../reports/words/visible-text.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import type { WorldPlan } from '../../../sim/plan.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { replayRun, type ReplayOptions, type Replayed } from '../../engine/campaign/replay-run.ts';
import { fileStem } from '../../engine/replay/repro-file.ts';
import { isEvent, type TraceLine } from '../../engine/replay/trace-lines.ts';
import type { DataPattern } from '../../engine/run/dump-data.ts';
import type { TracedEvent } from '../../engine/run/run-contract.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { traceFile } from './trace-file.ts';
import { chooseLines, formatHidden, isInFocus, type ChosenLine, type TraceFilter } from './trace-view.ts';
import { partOf } from '../parts.ts';

/** Events shown before the stop without `--trace`. */
const eventsShown = 20;

export function looksInside(args: ArgumentsOf<'replay'>): boolean {
  const { until, focus, dump, print, out } = args;
  return (
    showsTrace(args) || args.break || [until, focus, dump, print, out].some((given) => given !== undefined)
  );
}

/** Options that choose lines ask for a trace, unless there are other lines that they can apply to. */
function showsTrace({
  trace,
  changes,
  grep,
  from,
  all,
  focus,
  until,
  print,
  dump,
  out,
}: ArgumentsOf<'replay'>): boolean {
  if (trace || changes) return true;
  if (print !== undefined) return false;
  if (grep !== undefined || from !== undefined) return true;
  return (all || focus !== undefined) && [until, dump, out].every((given) => given === undefined);
}

/**
 * Replays the run and shows the requested parts.
 * @param command replays this run
 * @param conclude prints the result of a run that reached its end; returns the exit code
 * @param keep writes other requested files, wherever the run stopped; takes and returns the exit code
 * @throws InputError if the run does not have the event or the host
 */
export async function inspectRun(
  what: ReplayOptions,
  command: string,
  args: ArgumentsOf<'replay'>,
  outlet: Outlet,
  conclude: (replayed: Replayed) => number,
  keep: (replayed: Replayed, code: number) => Promise<number>,
): Promise<number> {
  const until = args.until === undefined ? undefined : eventNumber(args.until, '--until');
  if (args.break && until === undefined) {
    throw new InputError('BAD_OPTION', '--break needs --until with the number of an event.', [
      `try: ${command} --until 1000 --break`,
    ]);
  }
  if (args.break && args.print !== undefined) {
    throw new InputError('BAD_OPTION', '--break stops in a debugger, which can print values itself.', [
      'try: … without --print, and a logpoint in the debugger',
    ]);
  }
  if (args.changes && (args.trace || args.out !== undefined)) {
    const other = args.trace ? '--trace' : '--out';
    throw new InputError('BAD_OPTION', `--changes leaves out the events that ${other} needs.`, [
      `try: ${command} --changes`,
    ]);
  }
  const print = args.print === undefined ? undefined : args.print.map(await partOf('replay --print'));
  let filter = filterOf(args, until);
  const isTrace = showsTrace(args);
  const showsLast = !isTrace && print === undefined && until !== undefined;
  let last: ChosenLine[] = [];
  let [shown, hidden] = [0, 0];
  const say = (lines: readonly ChosenLine[]): void => {
    const texts = lines.filter(({ isHidden }) => !isHidden).map(({ text }) => text);
    shown += texts.length;
    hidden += lines.length - texts.length;
    outlet.say(texts);
  };
  const events: TracedEvent[] = [];
  const replayed = await replayRun(
    {
      ...what,
      until,
      print,
      changes: args.changes,
      isWhole: args.verbose,
      dump: (world) => {
        if (args.focus !== undefined) filter = { ...filter, focus: hostsNamed(args.focus, '--focus', world) };
        return args.dump === undefined ? { dump: [] } : dumpOf(args.dump, world);
      },
      onEvents: (lines, run) => {
        if (args.out !== undefined) events.push(...eventsIn(lines, filter.focus));
        if (showsLast) last = lastShown([...last, ...chooseLines(lines, filter, run)]);
        else say(chooseLines(isTrace ? lines : lines.filter(({ kind }) => kind === 'value'), filter, run));
      },
    },
    args.break
      ? (await import('../../worker/this-thread.ts')).workerInThisThread(() => stopHere(outlet))
      : acquireWorker,
  );
  const { result, notPrinted = [] } = replayed;
  outlet.say(notPrinted);
  if (until !== undefined && result.events < until) throw beyond('--until', until, result.events, command);
  if (args.from !== undefined && result.events < filter.from)
    throw beyond('--from', filter.from, result.events, command);
  say(last);
  if (shown === 0 && args.grep !== undefined) outlet.say([`No line contains "${args.grep}".`]);
  if (hidden > 0) outlet.say([formatHidden(hidden)]);
  const { views = [], data = [] } = result;
  for (const view of views) outlet.say(['', ...formatHostView(view, replayed, outlet.style)]);
  for (const found of data) outlet.say(['', ...formatData(found, replayed, outlet.style)]);
  if (args.out !== undefined) writeFiles(args.out, what, events, replayed, outlet);
  if (until === undefined) {
    if (print !== undefined || views.length + data.length + hidden > 0) outlet.say(['']);
    return keep(replayed, conclude(replayed));
  }
  const [finding] = result.findings;
  outlet.say(['', `Stopped after event ${exact(until)}, at ${instant(result.virtualUs)}.`]);
  if (finding?.rule === 'could-not-run') outlet.say([`Here ${finding.message}`]);
  else if (finding !== undefined) outlet.say([`Here ${finding.property} is violated: ${finding.message}`]);
  return keep(replayed, finding === undefined ? exitCodes.held : exitCodes.violated);
}

/** Stops right before the event: in the debugger, step into `world.step()` from here. */
function stopHere(outlet: Outlet): void {
  if (inspector.url() === undefined) {
    inspector.open(0);
    outlet.say([
      `The run stopped right before that event. Attach a debugger (chrome://inspect, or your editor) to`,
      `  ${inspector.url() ?? ''}`,
      'Continue it there. Events have no timeout now.',
    ]);
    inspector.waitForDebugger();
  }
  debugger;
}

function filterOf({ from, grep, all }: ArgumentsOf<'replay'>, until = Infinity): TraceFilter {
  if (grep === '') throw new InputError('BAD_OPTION', '--grep needs a text.', ["try: … --grep 'order 7'"]);
  const first = from === undefined ? 1 : eventNumber(from, '--from');
  if (first > until) {
    throw new InputError('BAD_EVENT', `--from ${first} is after --until ${until}.`, [
      `try: … --from ${until} --until ${first}`,
    ]);
  }
  return { focus: null, from: first, grep: grep ?? '', all };
}

/** `diff` compares traces event by event, so their files have the events alone, as the world reports them. */
function eventsIn(lines: readonly TraceLine[], focus: TraceFilter['focus']): TracedEvent[] {
  return lines
    .filter((line) => isEvent(line) && isInFocus(line, focus))
    .map(({ seq, at, host, kind, text, hash }) => ({ seq, at, host, kind, text, hash }));
}

/** The last lines that are shown, with the hidden ones among them. */
function lastShown(lines: ChosenLine[]): ChosenLine[] {
  const shownAt = lines.flatMap(({ isHidden }, i) => (isHidden ? [] : [i]));
  return lines.slice(shownAt.at(-eventsShown) ?? 0);
}

function eventNumber(text: string, option: string): number {
  // Traces print 3,905.
  const number = Number(text.replaceAll(/,(?=\d{3}\b)/g, ''));
  if (Number.isSafeInteger(number) && number >= 1) return number;
  throw new InputError('BAD_EVENT', `${option} takes the number of an event, from 1; got "${text}".`, [
    'try: … --trace, to see the numbers',
  ]);
}

function beyond(option: string, event: number, events: number, command: string): InputError {
  return new InputError('BAD_EVENT', `there is no event ${exact(event)}: the run has ${exact(events)}.`, [
    `try: ${command} ${option} ${events}`,
  ]);
}

/** Parses `shop,cache:jobs:*`. */
function dumpOf(text: string, world: WorldPlan): { dump: number[]; dumpData: DataPattern[] } {
  const parts = text.split(',').map((part) => {
    const [name = '', ...rest] = part.split(':');
    const pattern = rest.length === 0 ? null : rest.join(':').trim();
    if (pattern === '')
      throw new InputError('BAD_OPTION', `--dump takes a pattern after the colon; got "${part}".`, [
        `try: … --dump '${part.trim()}*'`,
      ]);
    return { host: hostsNamed(name, '--dump', world)[0]!, pattern };
  });
  return {
    dump: parts.flatMap(({ host, pattern }) => (pattern === null ? [host] : [])),
    dumpData: parts.flatMap(({ host, pattern }) => (pattern === null ? [] : [{ host, pattern }])),
  };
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
  { ref }: ReplayOptions,
  events: readonly TracedEvent[],
  replayed: Replayed,
  outlet: Outlet,
): void {
  const { result } = replayed;
  const stem = ref.from === 'file' ? result.scenario.replaceAll('/', '-') : fileStem(result.scenario);
  const name = `${stem}-${result.seed}`;
  const written = [slashed(join(folder, `${name}.trace.jsonl`))];
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(written[0]!, traceFile(result, replayed, events));
    const { views = [], data = [] } = result;
    const dumps = [
      ...views.map((view) => ({ host: view.host, lines: formatHostView(view, replayed, style(false)) })),
      ...data.map((found) => ({ host: found.host, lines: formatData(found, replayed, style(false)) })),
    ];
    for (const host of new Set(dumps.map((dump) => dump.host))) {
      const path = slashed(join(folder, `${name}-${hostName(host, replayed)}-${result.events}.txt`));
      const lines = dumps.filter((dump) => dump.host === host).flatMap((dump) => dump.lines);
      writeFileSync(path, `${visible(lines.join('\n'))}\n`);
      written.push(path);
    }
  } catch (error) {
    throw new InputError('OUT_NOT_WRITABLE', `${folder}: ${(error as Error).message}.`, ['try: … --out DIR']);
  }
  outlet.say(['', `Written: ${written.join(', ')}`]);
}
