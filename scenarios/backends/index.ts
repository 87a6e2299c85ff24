/**
 * The main entry of the package. It begins with the testbed, on which the rest is built.
 *
 * **The testbed** runs a system under seeded faults, and checks its properties:
 *
 * ```ts
 * export default scenario({
 *   name: 'split',
 *   nodes: 3,
 *   clients: 2,
 *   durationMs: 10_000,
 *   process: replica(),
 *   workload: mix({ put: 1, get: 2 }),
 *   faults: [partitions(), crashes()],
 *   properties: [...raftSafety, linearizable('register')],
 * });
 * ```
 *
 * - **The scenario:** {@link scenario}. The built-in ones are the {@link catalogue}.
 * - **The system:** {@link replica} is the built-in Raft, and {@link protocol} makes one of your own.
 * - **Load:** {@link mix}.
 * - **Faults:** {@link crashes}, {@link pauses}, {@link partitions}, or the mix {@link raftFaults}.
 * - **Properties:** {@link raftSafety} has election safety and log matching, and {@link lockProperties} has
 *   fencing monotonicity. {@link linearizable} checks the clients' history, and {@link property} makes your
 *   own.
 * - **Running it:** {@link runSeed}, or {@link expectHolds} in Vitest or Jest.
 *
 * **Your own programs** run on the same simulated hosts:
 *
 * - **Ready-made scenarios:** {@link raftScenario}, {@link lockScenario}, {@link electionScenario},
 *   {@link barrierScenario}.
 * - **Any Node program:** {@link services}, with the load {@link calls} and the assertions of {@link atEnd}.
 * - **Servers:** {@link postgres}, {@link mongodb}, {@link redis}, {@link sentinel}, {@link smtp},
 *   {@link stub}, {@link balancer}.
 *
 * **A backend** is tested without assertions:
 *
 * - **Load:** {@link discovered}, {@link openApi}, {@link recorded}.
 * - **Faults:** {@link production} chooses them.
 * - **Checks:** {@link healthy}, {@link atomicCalls}, {@link lostUpdates}.
 *
 * docs/reference/exports.md lists the rest. Single checkers of the Raft and the models of histories belong to
 * {@link "stormglass/properties"}.
 *
 * @module stormglass
 */
import '../../reports/backends/layer.ts';
import './layer.ts';

export * from '../programs/index.ts';
export { atomicCalls } from './atomic/atomic-calls.ts';
export type { AtomicCallsOptions } from './atomic/plan/options.ts';
export { healthy } from './production/healthy.ts';
export type { HealthCheckOption, HealthyOptions } from './production/healthy.ts';
export { warnings } from './production/warnings.ts';
export type { WarningOptions, WarningRules } from './production/warnings.ts';
export { warnings as suspicions } from './production/warnings.ts';
export type { WarningRules as SuspicionRules } from './production/warnings.ts';
export { production } from './production/production.ts';
export type { ProductionOptions } from './production/production.ts';
export { openApi } from './open-api/open-api.ts';
export type { OpenApiOptions } from './open-api/open-api.ts';
export { discovered } from './discovered/discovered.ts';
export { fromResponse } from './discovered/given-values.ts';
export type { RouteValues } from './discovered/given-values.ts';
export type { DiscoveredOptions } from './discovered/options.ts';
export { recorded } from './recorded/recorded.ts';
export type { RecordedOptions } from './recorded/recorded.ts';
export { expectAtomic } from '../testing/backends/expect-atomic.ts';
export { serveScenario } from './serve/scenario.ts';
