/**
 * Refuses the functions that Node's bindings have and the simulated ones lack. A new version of Node may call
 * one. Then the run ends without a verdict: the call neither reaches the real machine, nor looks like an
 * error of the program.
 */
import { unsupportedNode } from '../../platform/supported-nodes.ts';
import { currentGuest } from '../program/current.ts';
import type { Binding } from './binding.ts';
import { internals } from './internals.ts';
import { isOwn } from './own-modules.ts';

/** Functions and classes of Node's own bindings that touch nothing outside the program. */
const harmless: { readonly [binding: string]: readonly string[] } = {
  async_context_frame: ['getContinuationPreservedEmbedderData', 'setContinuationPreservedEmbedderData'],
  block_list: ['BlockList', 'SocketAddress'],
  buffer: ['copy', 'mask'],
  cares_wrap: ['canonicalizeIP', 'convertIpv6StringToBuffer', 'strerror'],
  crypto: [
    ...['getBundledRootCertificates', 'getCertificateCompressionAlgorithms', 'getRootCertificates'],
    ...['getSSLCiphers', 'isKeyObject', 'secureBuffer'],
  ],
  encoding_binding: ['encodeUtf8String'],
  http2: ['nghttp2ErrorString'],
  ipc_serdes: ['deserialize'],
  messaging: ['DOMException', 'QuotaExceededError', 'structuredClone'],
  stream_wrap: ['ShutdownWrap', 'WriteWrap'],
  task_queue: ['enqueueMicrotask'],
  trace_events: ['getCategoryEnabledBuffer', 'isTraceCategoryEnabled', 'trace'],
  util: ['markPromiseAsHandled'],
};

/**
 * By the name of a binding, or of a class in it. They are made once a thread, because every boot needs them.
 */
const bases = new Map<string, Binding>();
const methods = new Map<string, PropertyDescriptorMap>();
/** Prototypes that have got their methods. Programs share some of them. */
const complete = new WeakSet<object>();

/** Ends the current run, even if a program catches the error. */
export function refuseNode(reason: string): never {
  const error = unsupportedNode(reason);
  currentGuest()?.cannotRun(error);
  throw error;
}

/** Node's own binding with its constants and its harmless functions. Its other functions refuse. */
export function baseOf(name: string): Binding {
  let base = bases.get(name);
  if (base === undefined) {
    const real = internals().internalBinding(name);
    const refused = functionsOf(real).filter((member) => harmless[name]?.includes(member) !== true);
    bases.set(name, (base = Object.create(real, refusalsOf(name, refused)) as Binding));
  }
  return base;
}

/** Adds to a simulated binding what it lacks, and to its classes the methods that they lack. */
export function completed(name: string, simulated: Binding): Binding {
  const binding = Object.create(null) as Record<string, unknown>;
  for (const member of Object.getOwnPropertyNames(simulated)) {
    const property = Object.getOwnPropertyDescriptor(simulated, member)!;
    const get = (): unknown => addMethods(name, member, simulated[member]);
    if (property.get === undefined) binding[member] = addMethods(name, member, property.value);
    else Object.defineProperty(binding, member, { ...property, get });
  }
  // With its prototype from the beginning, the object would get a new hidden class for each member.
  return Object.setPrototypeOf(binding, baseOf(name)) as Binding;
}

function addMethods(binding: string, member: string, value: unknown): unknown {
  const own = prototypeOf(value);
  if (own === undefined || complete.has(own)) return value;
  complete.add(own);
  const name = `${binding}.${member}`;
  let lacking = methods.get(name);
  if (lacking === undefined) {
    const real = functionsOf(prototypeOf(internals().internalBinding(binding)[member]));
    const needed = real.filter((method) => !(method in own) && !isOptional(method));
    methods.set(name, (lacking = refusalsOf(name, needed)));
  }
  Object.defineProperties(own, lacking);
  return value;
}

function prototypeOf(value: unknown): object | undefined {
  return typeof value === 'function' ? (value.prototype as object | undefined) : undefined;
}

/** The names of an object's functions, with the inherited ones. */
function functionsOf(object: object | null | undefined): string[] {
  if (object === undefined || object === null || object === Object.prototype) return [];
  const own = Object.entries(Object.getOwnPropertyDescriptors(object))
    .filter(([, { value }]) => typeof value === 'function')
    .map(([name]) => name);
  return [...own, ...functionsOf(Object.getPrototypeOf(object) as object | null)];
}

const optional = new Map<string, boolean>();

/**
 * Whether Node's library reads the method without calling it, as it does to find out whether a handle has it.
 */
function isOptional(method: string): boolean {
  if (!optional.has(method)) {
    const { sources } = internals();
    const read = new RegExp(`([hH]andle\\]?|_parent|parser|req|ssl)\\??\\.${method}\\b(?!\\()`);
    optional.set(
      method,
      Object.keys(sources).some((id) => isOwn(id) && read.test(sources[id]!)),
    );
  }
  return optional.get(method)!;
}

function refusalsOf(holder: string, names: readonly string[]): PropertyDescriptorMap {
  const refusal = (name: string) =>
    function (): never {
      return refuseNode(`its library calls ${holder}.${name}, which is not simulated`);
    };
  return Object.fromEntries(
    names.map((name) => [name, { value: refusal(name), writable: true, configurable: true }]),
  );
}
