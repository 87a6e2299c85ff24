/** Merges two definitions of a service, by the section "Merge and override" of the Compose specification. */
import { isRecord } from '../../../core/text/plain-data.ts';
import type { Service } from './compose-file.ts';
import type { KeyPath } from './yaml-file.ts';

type Mapping = { readonly [key: string]: unknown };

/** A later command replaces an earlier one. All other lists are joined. */
const commands = ['command', 'entrypoint', 'test'];

/** @param cleared the paths in the service at which the earlier values go */
export function mergedService(earlier: Service, later: Service, cleared: readonly KeyPath[]): Service {
  return mergedMapping(cleared.reduce<Mapping>(without, earlier), later);
}

function mergedMapping(earlier: Mapping, later: Mapping): Mapping {
  const entries = Object.entries(later).map(([key, value]) => {
    const old = Object.hasOwn(earlier, key) ? earlier[key] : undefined;
    if (isRecord(old) && isRecord(value)) return [key, mergedMapping(old, value)] as const;
    if (value === undefined) return [key, old] as const;
    const joins = Array.isArray(old) && Array.isArray(value) && !commands.includes(key);
    return [key, joins ? [old, value].flat() : value] as const;
  });
  return { ...earlier, ...Object.fromEntries(entries) };
}

function without(mapping: Mapping, [first, ...rest]: KeyPath): Mapping {
  if (first === undefined) return {};
  const entries = Object.entries(mapping).flatMap(([key, value]) => {
    if (key !== first) return [[key, value] as const];
    return rest.length === 0 ? [] : [[key, isRecord(value) ? without(value, rest) : value] as const];
  });
  return Object.fromEntries(entries);
}
