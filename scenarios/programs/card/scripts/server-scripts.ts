/**
 * Lists the *scripts* whose faults hit the servers of a user's lock. A script is a run with one fault at one
 * chosen point. Here, that is either while the lock is free, or in a `Gap` between two steps of a holder.
 */
import type { Setting } from '../setting.ts';
import type { Gap } from './gaps.ts';
import type { ListedScript } from './list.ts';
import { failoverRow, MAJORITY_FROM, outageRow, restartRow } from './rows.ts';
import type { ServerFault } from './script.ts';

/** A fault, the servers that it hits, and its row. */
export interface ServerHit {
  readonly fault: ServerFault;
  readonly servers: readonly number[];
  readonly row: string;
}

/** Returns the sets of servers that are taken away together. Each server is in equally many of them. */
function minoritiesOf({ serverHosts, failoverUs }: Setting): readonly (readonly number[])[] {
  if (serverHosts.length < MAJORITY_FROM) return [];
  // A master, its replicas and their monitors form no single quorum, so they fail one at a time.
  const size = failoverUs > 0 ? 1 : (serverHosts.length - 1) >> 1;
  return serverHosts.map((_, first) => [...serverHosts, ...serverHosts].slice(first, first + size));
}

/**
 * Returns two scripts for each minority, in which callers take turns without it. Servers that are cut off
 * stay silent, whereas killed ones refuse connections, and a library may handle only one of the two.
 */
export function outagesOf(setting: Setting, hostNames: readonly string[]): readonly ListedScript[] {
  const scene = { name: 'outage', victim: 'write', rivals: 'write' } as const;
  return (['cut', 'kill'] as const).flatMap((fault) =>
    minoritiesOf(setting).map((servers): ListedScript => {
      const name = `${servers.map((host) => hostNames[host]).join(' and ')} ${fault === 'cut' ? 'cut off' : 'killed'}`;
      const script = { scene, fault, moment: 0, aim: { name, fills: false } };
      return { key: name, row: outageRow.id, servers, script };
    }),
  );
}

/** The faults of servers that begin at this step of a holder. */
export function serverHitsAt({ step, before, after }: Gap, setting: Setting): readonly ServerHit[] {
  const { serverHosts, failoverUs, masterHost } = setting;
  const [firstServer] = serverHosts;
  if (firstServer === undefined) return [];
  const failsOver = failoverUs > 0;
  const inUse = failsOver ? masterHost : (step.to ?? after?.to ?? before?.to ?? firstServer);
  const away = failsOver ? [[masterHost]] : minoritiesOf(setting);
  return [
    ...(['restart', 'power-cut'] as const).map((fault) => ({ fault, servers: [inUse], row: restartRow.id })),
    ...(['server-cut', 'server-kill'] as const).flatMap((fault) =>
      away.map((servers) => ({ fault, servers, row: (failsOver ? failoverRow : outageRow).id })),
    ),
  ];
}
