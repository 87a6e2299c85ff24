/** `node:os` for programs: a small machine with Linux. */
import os from 'node:os';
import { lanOf } from '../../../streams/lan.ts';
import { osConstants } from '../../linux/numbers.ts';
import type { Guest } from '../../program/guest.ts';

const loopback = {
  address: '127.0.0.1',
  netmask: '255.0.0.0',
  family: 'IPv4',
  mac: '00:00:00:00:00:00',
  internal: true,
  cidr: '127.0.0.1/8',
};

function interfaceAt(address: string): object {
  const isV6 = address.includes(':');
  return {
    address,
    family: isV6 ? 'IPv6' : 'IPv4',
    internal: false,
    netmask: isV6 ? 'ffff:ffff:ffff:ffff::' : '255.255.0.0',
    mac: '02:00:00:00:00:01',
    cidr: `${address}/${isV6 ? 64 : 16}`,
  };
}

export function makeOs(guest: Guest): object {
  const eth0 = lanOf(guest.ports).currentAddressesOf(guest.ports.node).map(interfaceAt);
  return {
    ...os,
    constants: osConstants,
    EOL: '\n',
    devNull: '/dev/null',
    hostname: () => guest.program.name,
    networkInterfaces: () => ({ lo: [{ ...loopback }], eth0: [...eth0] }),
    cpus: () => {
      const idle = Math.floor(guest.uptimeUs() / 1000);
      return [{ model: 'simulated', speed: 1000, times: { user: 0, nice: 0, sys: 0, idle, irq: 0 } }];
    },
    availableParallelism: () => 1,
    loadavg: () => [0, 0, 0],
    totalmem: () => 1e9,
    freemem: () => 5e8,
    uptime: () => guest.uptimeUs() / 1_000_000,
    arch: () => 'x64',
    platform: () => 'linux',
    type: () => 'Linux',
    release: () => '6.1.0',
    version: () => '#1',
    machine: () => 'x86_64',
    homedir: () => '/root',
    tmpdir: () => '/tmp',
    getPriority: () => 0,
    setPriority() {},
    userInfo: () => ({ username: 'app', uid: 1000, gid: 1000, homedir: '/root', shell: '/bin/sh' }),
  };
}
