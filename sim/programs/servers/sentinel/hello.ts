/**
 * Sentinels find one another through the servers that they watch: each publishes where it is, and who the
 * master is.
 */
import type { Instance, Peer, Replica } from './instance.ts';
import { DataServer, isSame, Master } from './instance.ts';
import type { Sentinel } from './sentinel.ts';

export const CHANNEL = '__sentinel__:hello';

export function greet(sentinel: Sentinel, instance: Instance): void {
  const { commands } = instance.link;
  const own = commands?.ownAddress;
  if (commands === null || own == null) return;
  const master = instance instanceof Master ? instance : (instance as Replica | Peer).master;
  const { host, port } = master.current;
  const text = [
    ...[own, sentinel.server.settings.get('port'), sentinel.id, sentinel.epoch],
    ...[master.name, host, port, master.configEpoch],
  ].join(',');
  commands.send(['PUBLISH', CHANNEL, text], (answer) => {
    if (typeof answer === 'number') instance.publishedAtMs = Date.now();
  });
}

/** Another Sentinel says where it is, and who the master is. */
export function hear(sentinel: Sentinel, text: string): void {
  const [host, port, runId, epoch, name, masterHost, masterPort, configEpoch] = text.split(',');
  const master = sentinel.masters.get(name ?? '');
  if (master === undefined || configEpoch === undefined || runId === sentinel.id) return;
  const peer = peerAt(sentinel, master, runId!, { host: host!, port: Number(port) });
  sentinel.reach(Number(epoch));
  if (Number(configEpoch) > master.configEpoch) {
    master.configEpoch = Number(configEpoch);
    const address = { host: masterHost!, port: Number(masterPort) };
    if (!isSame(address, master.address)) {
      sentinel.announce('+config-update-from', peer);
      sentinel.announceSwitch(master, address);
      sentinel.switchTo(master, address);
    }
  }
  peer.greetedAtMs = Date.now();
}

function peerAt(sentinel: Sentinel, master: Master, runId: string, address: Instance['address']): Peer {
  const known = master.peers.get(runId);
  if (known !== undefined && isSame(known.address, address)) return known;
  const isMoved = known !== undefined;
  if (isMoved) {
    sentinel.announce(
      '+sentinel-address-switch',
      master,
      ` ip ${address.host} port ${address.port} for ${runId}`,
    );
    known.link.close();
  }
  // One that started anew, without its file, has another id.
  for (const other of master.peers.values())
    if (isSame(other.address, address)) {
      sentinel.announce('+sentinel-invalid-addr', other);
      other.link.close();
      master.peers.delete(other.runId);
    }
  const peer = sentinel.addPeer(master, runId, address);
  if (!isMoved) sentinel.announce('+sentinel', peer);
  sentinel.save();
  return peer;
}

/** All Sentinels listen to these servers. */
export function hasData(instance: Instance): instance is DataServer {
  return instance instanceof DataServer;
}
