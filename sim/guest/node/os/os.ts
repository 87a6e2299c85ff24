/** `node:os` for programs: a small machine with Linux. */
import os from 'node:os';
import { lanOf } from '../../../streams/lan.ts';
import { osConstants } from '../../linux/numbers.ts';
import type { Guest } from '../../program/guest.ts';

export function makeOs(guest: Guest): object {
  const address = lanOf(guest.ports).addressOf(guest.ports.node);
  const eth0 = {
    address,
    family: 'IPv4',
    internal: false,
    netmask: '255.255.0.0',
    mac: '02:00:00:00:00:01',
    cidr: `${address}/16`,
  };
  return {
    ...os,
    constants: osConstants,
    EOL: '\n',
    devNull: '/dev/null',
    hostname: () => guest.program.name,
    networkInterfaces: () => ({ eth0: [eth0] }),
    cpus: () => [{ model: 'simulated', speed: 1000, times: {} }],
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
