/** For `init app`: gives each outside API that a variable names a `stub()`, or says why it has none. */
import { hostVariable, local, urlParts } from './environment/addresses.ts';
import type { AppStub, Values } from './app.ts';
import { isMadeUpAddress } from './environment/forms.ts';
import { schemeOf } from './server-kinds.ts';
import { hostName } from './servers.ts';

export interface Stubs {
  readonly stubs: readonly AppStub[];
  /** The same variables, with the addresses of the stubs. */
  readonly pointed: (values: Values) => Values;
  /** Whether a stub takes the place of the host with these names. */
  readonly replaces: (names: readonly string[]) => boolean;
  readonly notes: readonly string[];
}

/** Each stub is a host, which every seed starts, and which takes its share of the faults. */
const maxStubs = 10;
/** The application shows such an address to others, or compares it. It does not call it. */
const link =
  /^((APP|API|SERVER|BACKEND|ADMIN)_)?(BASE_?|ROOT_|EXTERNAL_)?UR[LI]$|(^|_)(CDN|UI|DASHBOARD|PUBLIC|SITE|WEBSITE|HOME|FRONT_?END|CLIENT_UR[LI]|WEB_UR[LI]|CORS|ORIGINS?|REDIRECT|CALLBACK|RETURN|AUDIENCE|ISSUER|DOMAIN|DOCS?|LOGO|LINK|TERMS|PRIVACY|NEXTAUTH|BETTER_AUTH)(_|$)/i;
/** These speak HTTP, but no client gets by with the empty responses of a new stub. */
const ownProtocol =
  /(^|_)(S3|MINIO|ELASTIC\w*|OPENSEARCH|MEILI\w*|TYPESENSE|SOLR|LOCALSTACK|CLICKHOUSE|PROXY|GRPC)(_|$)/i;

/**
 * @param all the variables of each program
 * @param taken the names of all other hosts. It adds those of the stubs
 * @param unsupported the names of the containers that no stub can stand in for
 */
export function findStubs(all: readonly Values[], taken: Set<string>, unsupported: readonly string[]): Stubs {
  const canStub = (name: string, value: string): boolean =>
    isHttpApi(name, value) && !unsupported.includes(urlParts(value).host);
  const outside = all
    .flatMap((values) => [...values])
    .filter(([name, value]) => isOutside(name, value, taken));
  const called = outside.filter(([name, value]) => !isLink(name, value));
  const stubs = new Map<string, AppStub>();
  for (const [name, value] of called.filter(([name, value]) => canStub(name, value))) {
    const known = stubs.get(originOf(value));
    if (known === undefined && stubs.size === maxStubs) continue;
    const host = known?.host ?? hostName(wantedHost(name, value), taken);
    stubs.set(originOf(value), { host, variables: [...new Set([...(known?.variables ?? []), name])] });
  }
  const stubOf = (name: string, value: string): AppStub | undefined => {
    const stub = canStub(name, value) ? stubs.get(originOf(value)) : undefined;
    return stub?.variables.includes(name) ? stub : undefined;
  };
  const pointedValue = (name: string, value: string): string => {
    const stub = stubOf(name, value);
    const { login, rest } = urlParts(value);
    return stub === undefined ? value : `http://${login}${stub.host}${rest}`;
  };
  const without = outside.filter(
    ([name, value]) =>
      stubOf(name, value) === undefined &&
      !(isLink(name, value) && (isLocal(value) || isMadeUpAddress(value))),
  );
  return {
    stubs: [...stubs.values()],
    pointed: (values) => new Map([...values].map(([name, value]) => [name, pointedValue(name, value)])),
    replaces: (names) => [...stubs.keys()].some((origin) => names.includes(urlParts(origin).host)),
    notes: notesOn([...stubs.values()], [...new Set(without.map(([name]) => name))]),
  };
}

function isOutside(name: string, value: string, hosts: ReadonlySet<string>): boolean {
  const { host } = urlParts(value);
  if (host === '' || /\s/.test(host)) return false;
  if (local.test(host)) return /^https?$/.test(schemeOf(value));
  if (hosts.has(host)) return false;
  if (schemeOf(value) !== '') return !/^(file|sqlite)/.test(schemeOf(value));
  return (
    isMadeUpAddress(value) ||
    ((hostVariable.test(name) || /(?<!COOKIE|MAIL|APP|SITE|BASE|ROOT)_DOMAIN$/.test(name)) &&
      /^[\w-]+(\.[\w-]+)+(:\d+)?$/.test(value))
  );
}

/** `API_URL` is mostly the application's own address, which has its host by now. */
function isLink(name: string, value: string): boolean {
  return (link.test(name) && !name.startsWith('API_')) || /\.(png|jpe?g|svg|gif|webp|ico)$/i.test(value);
}

function isLocal(value: string): boolean {
  return local.test(urlParts(value).host);
}

/** A stub speaks only HTTP. A list of addresses has no single place for its name. */
function isHttpApi(name: string, value: string): boolean {
  return (
    /^https?:\/\/[^\s,]+$/i.test(value) &&
    !ownProtocol.test(`${name}_${urlParts(value).host.replace(/\W/g, '_')}`)
  );
}

function originOf(value: string): string {
  const { host, port } = urlParts(value);
  return `${host}:${port}`;
}

function wantedHost(name: string, value: string): string {
  if (isMadeUpAddress(value)) return urlParts(value).host;
  return name.replace(/(_(BASE|URL|URI|ENDPOINT|HOST|DSN|ADDRESS))+$/i, '');
}

function notesOn(stubs: readonly AppStub[], without: readonly string[]): string[] {
  const stubbed = stubs.flatMap(({ variables }) => variables);
  return [
    stubs.length > 0 &&
      `A run has no internet, so stubs replace these addresses: ${stubbed.join(', ')}. They answer every request with {}, and now and then they fail. Write the responses that your application needs into ${stubs.length === 1 ? stubFile(stubs[0]!) : 'the files *.stub.mjs'}.`,
    without.length > 0 &&
      `These addresses have no stub, so calls to them fail: ${without.join(', ')}. If the application calls one, disable that part, or add a stub() for HTTP or a fake for anything else.`,
  ].filter((note) => note !== false);
}

export function stubFile({ host }: AppStub): string {
  return `${host}.stub.mjs`;
}

export const stubText = `// The responses of an outside API. A function gets the request, and returns data or a Response.
export default {
  // 'POST /v1/charges': ({ body }) => ({ id: 'ch_1', amount: body.amount }),
  '*': () => ({}),
};
`;
