/** Sends the requests of a recorded journey with the `fetch` of a client's program. */
import { errorText, type Guest } from '../../../../sim/guest/index.ts';
import { supervisorOf } from '../../../../sim/supervisor.ts';
import { RouteError } from '../http-calls.ts';
import { fieldsOf, withFields, type Field, type Message } from './fields.ts';
import { firstError, keyOf, type JourneyCall, type JourneyStep } from './journey.ts';

const SHOWN_MAX = 200;
/** In a trial, the service has this long from the start of the run to listen, and then for each response. */
const START_US = 90_000_000;
const RESPONSE_MS = 30_000;
const LOOK_US = 250_000;

export function isJourney(fields: object): fields is JourneyCall {
  return '$journey' in fields;
}

/**
 * @returns null; in a trial that fails, the reason
 * @throws RouteError at the first response that differs from the recorded one
 */
export async function sendJourney(client: Guest, call: JourneyCall): Promise<string | null> {
  if (call.isTrial !== true) return sendSteps(client, call).then(() => null);
  while (portOf(client, call.to) === undefined && client.clockUs < START_US)
    await new Promise<void>((resolve) => client.work(LOOK_US, resolve));
  return sendSteps(client, call).then(
    () => null,
    (error: unknown) => (error instanceof RouteError ? error.message : errorText(error)),
  );
}

async function sendSteps(client: Guest, call: JourneyCall): Promise<void> {
  const fresh = new Map(call.fresh);
  const given: (readonly Field[])[] = [];
  for (const [i, step] of call.$journey.entries()) {
    const request = withFields(
      step.request,
      (field) => linked(field, step, call.$journey, given) ?? renamed(field, fresh),
    );
    const response = await send(client, call, step, request);
    const isUsed = call.$journey.some(({ links }) => links.some(({ from }) => from.step === i));
    given.push(isUsed ? fieldsOf(response) : []);
  }
}

/** A segment of a path may join a name with others, as in `user:ann` or `ann.json`. */
function renamed({ place, value }: Field, fresh: ReadonlyMap<string, string>): string {
  const inParts = (): string => value.replace(/[\w-]+/g, (part) => fresh.get(part) ?? part);
  return fresh.get(value) ?? (place === 'path' ? inParts() : value);
}

function linked(
  field: Field,
  step: JourneyStep,
  steps: readonly JourneyStep[],
  given: readonly (readonly Field[])[],
): string | undefined {
  const from = step.links.find(({ key, value }) => value === field.value && key === keyOf(field))?.from;
  if (from === undefined) return undefined;
  const alike = given[from.step]!.filter((one) => keyOf(one) === from.key);
  // A live list may be shorter than the recorded one.
  const found = alike[from.index] ?? alike.at(-1);
  if (found !== undefined) return found.value;
  const lack = `the response to ${steps[from.step]!.name} had nothing for ${from.key}`;
  throw new RouteError(-1, `${step.name} was not sent, because ${lack}`);
}

async function send(client: Guest, call: JourneyCall, step: JourneyStep, request: Message): Promise<Message> {
  const { fetch, AbortSignal } = client.globals['globalThis'] as typeof globalThis;
  const base = call.to.includes('//') ? call.to : `http://${call.to}:${portOf(client, call.to) ?? 80}`;
  const body = request.isBinary === true ? Buffer.from(request.body, 'latin1') : request.body;
  const answer = await fetch(base + request.target, {
    method: step.method,
    // Checks against forged requests compare these with the host.
    headers: request.headers.map(([name, value]) => [
      name,
      /^(origin|referer)$/.test(name) ? base + value : value,
    ]),
    body: request.body === '' ? null : body,
    redirect: 'manual',
    ...(call.isTrial === true && { signal: AbortSignal.timeout(RESPONSE_MS) }),
  });
  const text = await answer.text();
  const error = step.hasErrors ? undefined : firstError(text);
  if (answer.status === step.status && error === undefined)
    return { target: '', headers: [...answer.headers], body: text };
  const what =
    answer.status === step.status
      ? `errors: ${error}`
      : `status ${answer.status}, and the recording has ${step.status}: ${text}`;
  const said = what.replace(/\s+/g, ' ').replace(/: $/, '').slice(0, SHOWN_MAX);
  // Earlier requests of the journey may have had an effect, so its outcome is unknown.
  throw new RouteError(-1, `${step.name} got ${said}`);
}

function portOf(client: Guest, to: string): number | undefined {
  const service = to.includes('//') ? new URL(to).hostname : to;
  const hosts = (client.program.names.get(service) ?? []).filter((host) =>
    client.ports.servers.includes(host),
  );
  return hosts.flatMap((host) => supervisorOf(client.ports)?.fleet.of(host).listening() ?? [])[0];
}
