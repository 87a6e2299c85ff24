/** `scenario()` checks what an author wrote and fills in the defaults. */
import { shown } from '../../../core/text/bad-option.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import type { Property } from '../../../properties/property.ts';
import { count } from '../../../sim/faults/nemesis/number-rules.ts';
import type { DelaySpec } from '../../../sim/plan.ts';
import { inUtc } from '../../../sim/platform/utc.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import { isAtEnd } from './at-end.ts';
import { checkDelay, checkedNetwork } from './check-conditions.ts';
import { checkNames, checkFields } from './check-options.ts';
import { checkNumbers } from './check-numbers.ts';
import { checkDisk } from './disk-plan.ts';
import { drawPlan } from './draw-plan.ts';
import { flattenFaults } from './faults.ts';
import { harmlessFaultsOn } from './harmless-faults.ts';
import { goalNamed } from './goal-named.ts';
import type { CoverageGoal } from './coverage-goal.ts';
import { traitsOf, kindOf } from './system-kind.ts';
import type { Range, Scenario, ScenarioSpec, System } from './scenario.ts';
import { settlingPlan, withPauses } from './settle-plan.ts';
import { withVariation } from './vary.ts';
import { hears } from '../../../properties/property.ts';
import { scenarioFields } from './scenario.ts';

const SERVERS_MAX = 64;
/** Longest virtual time of a run: one day. */
const LONGEST_MS = 86_400_000;
/**
 * Time after the faults for `atEnd` functions; half of it is for calls that hang. The run ends as soon as the
 * functions have ended.
 */
const CHECKED_MS = 60_000;

function bad(name: string, what: string, next: string): never {
  throw new ScenarioError(`scenario "${name}": ${what}`, next);
}

function checkRange(name: string, field: string, range: Range, least: number, most: number): void {
  const [min, max] = Array.isArray(range)
    ? (range as readonly [number, number])
    : [range as number, range as number];
  const whole = Number.isSafeInteger(min) && Number.isSafeInteger(max);
  if (!whole || min < least || max > most || min > max) {
    bad(
      name,
      `${field} takes a whole number from ${least} to ${most}, or a range [min, max] of them; got ${shown(range)}.`,
      `Write ${field}: ${least === 0 ? 2 : 3}.`,
    );
  }
}

function checkMs(name: string, field: string, ms: number, least: number): void {
  if (!Number.isSafeInteger(ms) || ms < least || ms > LONGEST_MS) {
    bad(
      name,
      `${field} takes a whole number of milliseconds from ${least} to ${LONGEST_MS}; got ${shown(ms)}.`,
      `Write ${field}: 10_000.`,
    );
  }
}

function checkDelayNames(name: string, field: string, delay: DelaySpec): void {
  checkNames(`scenario "${name}": ${field}`, delay, ['minUs', 'maxUs', 'tailPpm', 'tailMaxUs']);
}

/** Checks parts that are recognised by their functions alone. Such an object may have other fields. */
function checkParts({ name, workload, properties, process }: ScenarioSpec): void {
  if (workload !== undefined && typeof (workload as Partial<typeof workload> | null)?.draw !== 'function') {
    bad(
      name,
      `workload has no function draw; got ${outlineOf(workload)}.`,
      Array.isArray(workload)
        ? 'For several workloads, write workload: combined(first, second).'
        : 'Write workload: mix({ put: 1, get: 1 }), or { draw: (context) => … } with your own draw().',
    );
  }
  const { tracesRequests } = traitsOf((process as Partial<System> | undefined) ?? {});
  const some = tracesRequests
    ? "...healthy(), atEnd('everyOrderIsPaidOnce')"
    : "...raftSafety, linearizable('register')";
  if (!Array.isArray(properties)) {
    bad(name, 'properties takes an array of properties.', `Write properties: [${some}].`);
  }
  const none = properties.findIndex((one) => typeof one?.id !== 'string' || typeof one.watch !== 'function');
  if (none >= 0) {
    bad(
      name,
      `properties[${none}] is not a property; got ${outlineOf(properties[none])}.`,
      `Write properties: [${some}].`,
    );
  }
  const ofStates = properties.find((one) => hears(one, 'states'));
  if (ofStates !== undefined && typeof process === 'object' && !traitsOf(process).showsStates) {
    bad(
      name,
      `the invariant ${ofStates.id} reads the states of a protocol's processes, and the system "${process.name}" is no protocol of your own.`,
      'Use property(), which reads observations.',
    );
  }
  const ofMessages = properties.find((one) => hears(one, 'messages'));
  if (ofMessages !== undefined && typeof process === 'object' && !traitsOf(process).showsStates) {
    bad(
      name,
      `the property ${ofMessages.id} has a handler sent or received, which hears the messages of a protocol, and the system "${process.name}" is no protocol of your own.`,
      'Use the handlers in on, which read observations.',
    );
  }
  const ofRequests = properties.find((one) => hears(one, 'requests'));
  if (ofRequests !== undefined && !tracesRequests) {
    bad(
      name,
      `the property ${ofRequests.id} checks the requests of programs, and this system runs none.`,
      'Write process: services({ … }), or leave out this property.',
    );
  }
}

/** The number of servers. A system of services knows it itself. */
function nodesOf(
  name: string,
  { nodes }: ScenarioSpec,
  { servers, serversMax = SERVERS_MAX }: System,
): Range {
  if (servers !== undefined && nodes !== undefined && nodes !== servers) {
    bad(
      name,
      `its system has ${servers} hosts, and nodes says ${shown(nodes)}.`,
      'Leave nodes out, or change how many replicas services have.',
    );
  }
  const range = (nodes ?? servers) as Range;
  checkRange(name, 'nodes', range, 1, Math.min(SERVERS_MAX, serversMax));
  return range;
}

/** Checks functions that are called by name, if the system knows the names of its functions. */
function checkFunctions(name: string, system: System, called: readonly string[]): void {
  const known = system.functions?.() ?? null;
  const missing = called.find((one) => known !== null && !known.names.includes(one));
  if (known === null || missing === undefined) return;
  const [near] = nearest(missing, known.names, 1);
  const there = known.names.length === 0 ? 'nothing' : known.names.join(', ');
  bad(
    name,
    `${known.of} exports no function "${missing}"; it exports ${there}.`,
    near === undefined
      ? `Write export async function ${missing.split('.').at(-1)}() { … } in ${missing.includes('.') ? 'the file of that service' : known.of}.`
      : `Write ${near}.`,
  );
}

function ownGoal(name: string, item: CoverageGoal): CoverageGoal {
  if (typeof (item as Partial<CoverageGoal> | null)?.watch === 'function') return item;
  return bad(
    name,
    `coverageGoals holds ${outlineOf(item)}.`,
    "Write coverageGoals: ['leader-elected'], or a goal of your own.",
  );
}

/** An invariant that must hold once the system has settled gets as long as `progress` would. */
function withSettleTime(property: Property, progressBoundMs: number): Property {
  const isSettled = hears(property, 'states') && property.settleMs !== undefined;
  return isSettled ? { ...property, settleMs: progressBoundMs } : property;
}

function outlineOf(value: unknown): string {
  if (Array.isArray(value)) return 'an array';
  if (typeof value !== 'object' || value === null) return typeof value;
  return `{ ${Object.keys(value).join(', ')} }`;
}

/**
 * Checks a scenario and fills in the defaults.
 * @returns a scenario whose `plan(seed)` draws everything that is decided before a run starts
 * @throws ScenarioError (`BAD_SCENARIO`) with the field, its value, and what to write instead
 */
export function scenario(spec: ScenarioSpec): Scenario {
  const name = spec.name;
  if (typeof name !== 'string' || !/^[A-Za-z0-9][A-Za-z0-9/-]*$/.test(name)) {
    throw new ScenarioError(
      `the name of a scenario may contain letters, digits, "-" and "/"; got ${JSON.stringify(name)}.`,
      "Write name: 'kv/split'.",
    );
  }
  const { extraFaults, ...written } = spec;
  checkFields(`scenario "${name}"`, written, scenarioFields);
  if (spec.vary !== undefined && typeof spec.vary !== 'boolean')
    bad(name, `vary takes true or false; got ${shown(spec.vary)}.`, 'Write vary: true.');
  const system: System =
    typeof spec.process === 'function'
      ? { name: 'process', process: spec.process }
      : (spec.process as System);
  if (system === undefined || typeof system.process !== 'function') {
    bad(name, 'process takes replica() or a function (ports) => Process.', 'Write process: replica().');
  }
  const nodes = nodesOf(name, spec, system);
  if (spec.workload !== undefined && system.client === undefined) {
    bad(
      name,
      `it has a workload, but its system "${system.name}" has no client.`,
      'Give the system a client.',
    );
  }
  checkMs(name, 'durationMs', spec.durationMs, 1);
  checkParts(spec);
  const atEnd = spec.properties.filter(isAtEnd).map((property) => property.calls);
  const usualClients = spec.workload === undefined ? Math.min(1, atEnd.length) : 3;
  const clients = spec.clients ?? (system.client === undefined ? 0 : usualClients);
  checkRange(name, 'clients', clients, atEnd.length > 0 ? 1 : 0, 64);
  if (atEnd.length > 0 && system.client === undefined) {
    bad(
      name,
      `${atEnd[0]}() needs a client, but its system "${system.name}" has no client.`,
      "Write services({ … }, { client: './client.ts' }), with a module that exports that function.",
    );
  }
  checkFunctions(name, system, [...(spec.workload?.functions ?? []), ...atEnd]);
  const progressBoundMs = spec.progressBoundMs ?? 10_000;
  checkMs(name, 'progressBoundMs', progressBoundMs, 1);
  const checksProgress = spec.properties.some((property) => property.id === 'progress');
  const healed = checksProgress ? progressBoundMs + 1_000 : 0;
  const heal = spec.healMs ?? {
    quorum: healed,
    all: Math.max(healed, atEnd.length > 0 ? CHECKED_MS : 0),
  };
  checkNames(`scenario "${name}": healMs`, heal, ['quorum', 'all']);
  checkMs(name, 'healMs.quorum', heal.quorum, 0);
  checkMs(name, 'healMs.all', heal.all, atEnd.length > 0 ? 10_000 : 0);
  const minSeeds = spec.minSeeds ?? 50;
  checkRange(name, 'minSeeds', minSeeds, 1, Number.MAX_SAFE_INTEGER);
  const rhoPpm = spec.rhoPpm ?? 10_000;
  checkRange(name, 'rhoPpm', rhoPpm, 0, 500_000);
  // Seeds do not draw these two, so they take no range.
  checkNumbers('scenario()', { minSeeds, rhoPpm }, { minSeeds: count(1, 50), rhoPpm: count(0, 10_000) });
  const network = spec.network ?? {};
  checkNames(`scenario "${name}": network`, network, [
    'delay',
    'lossPpm',
    'duplicationPpm',
    'reorderPpm',
    'reorderMaxUs',
  ]);
  if (network.delay !== undefined) checkDelayNames(name, 'network.delay', network.delay);
  if (spec.fsync !== undefined) checkDelayNames(name, 'fsync', spec.fsync);
  checkDelay('scenario()', 'fsync', spec.fsync);
  checkDisk('scenario()', spec.disk);

  const listed = spec.properties.filter(
    (one, _, all) => one.isDefault !== true || !all.some(({ id, isDefault }) => id === one.id && !isDefault),
  );
  const ofSystem = (system.properties ?? []).filter((one) => !listed.includes(one));
  const timed = [...ofSystem, ...listed].map((one) => withSettleTime(one, progressBoundMs));
  const properties = timed.includes(processAlive) ? timed : [...timed, processAlive];
  const ids = new Set<string>();
  for (const property of properties) {
    if (ids.has(property.id)) {
      bad(name, `two properties are called "${property.id}".`, 'Give each property its own id.');
    }
    ids.add(property.id);
    checkMs(name, `settleMs of ${property.id}`, property.settleMs ?? 0, 0);
  }
  const nemeses = spec.faults ?? [];
  const faults = flattenFaults(name, nemeses, heal.quorum > 0);
  const goals = (spec.coverageGoals ?? []).map((item) =>
    typeof item === 'string' ? goalNamed(name, item) : ownGoal(name, item),
  );

  const source = {
    name,
    system,
    nodes,
    clients,
    faultPhaseUs: spec.durationMs * 1_000,
    quorumUs: heal.quorum * 1_000,
    allUs: heal.all * 1_000,
    workload: spec.workload,
    atEnd,
    nemeses,
    network: checkedNetwork('scenario()', network),
    fsync: spec.fsync,
    disk: spec.disk,
    rhoPpm,
    driftPpm: spec.rhoPpm ?? kindOf(system).conditions.driftPpm,
  };
  const plain: Scenario = {
    name,
    summary: spec.summary ?? '',
    minSeeds,
    nodes,
    clients,
    system,
    properties,
    faults,
    spec,
    goals,
    progressBoundUs: progressBoundMs * 1_000,
    rhoPpm,
    plan(seed) {
      const drawn = inUtc(() => drawPlan(source, seed));
      return withPauses(settlingPlan(drawn, properties));
    },
  };
  return spec.vary === true
    ? withVariation(plain, source, extraFaults ?? harmlessFaultsOn(source.network))
    : plain;
}
