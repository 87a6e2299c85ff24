/**
 * Machines as network namespaces. A process first enters namespaces of its own, so its network, its mounts
 * and its children end with it. There it is the clients' machine, and a bridge joins it to the others.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { readlinkSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';

/** The words that run a command in namespaces of its own. They need no root. */
export const unshared = [
  ...['unshare', '--map-root-user', '--net', '--mount'],
  ...['--pid', '--fork', '--mount-proc', '--kill-child'],
] as const;

/** Debian keeps `ip` and `nft` where only root looks. */
const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` };

/** Names the program or privilege that this machine lacks for namespaces and firewalls; `null` for none. */
export function lackOfNamespaces(): string | null {
  const probe = 'ip link add name one type veth peer name other && nft add table inet probe';
  const { status, stderr, error } = spawnSync(unshared[0], [...unshared.slice(1), 'sh', '-c', probe], {
    env,
  });
  return status === 0 ? null : (error?.message ?? stderr.toString().trim());
}

/** Whether this is the first process of new namespaces, with no network yet. */
export function isUnshared(): boolean {
  return readlinkSync('/proc/self') === '1' && Object.keys(networkInterfaces()).length === 0;
}

function run([program, ...words]: readonly string[], input = ''): void {
  execFileSync(program!, words, { input, env });
}

export class Machine {
  readonly name: string;
  /** The words that run a command on this machine. */
  readonly enter: readonly string[];
  /** The machine's name stands for one of its two addresses. */
  addresses = { IPv4: '', IPv6: '', named: '' };
  #drops = false;

  constructor(name: string, enter: readonly string[]) {
    this.name = name;
    this.enter = enter;
  }

  /** Silently drops the incoming packets that match one of the conditions of nftables, and no others. */
  drop(conditions: readonly string[]): void {
    this.#drops = conditions.length > 0;
    const rules = conditions.map((condition) => `${condition} drop`).join('\n');
    const chain = `chain input {\ntype filter hook input priority 0\n${rules}\n}`;
    run([...this.enter, 'nft', '-f', '-'], `flush ruleset\ntable inet faults {\n${chain}\n}\n`);
  }

  open(): void {
    if (this.#drops) this.drop([]);
  }

  /** The conditions for packets of this machine. */
  get asSource(): readonly string[] {
    return [`ip saddr ${this.addresses.IPv4}`, `ip6 saddr ${this.addresses.IPv6}`];
  }
}

export class Site {
  readonly client = new Machine('client', []);
  readonly servers: readonly Machine[];
  readonly #hosts: string;
  #addresses = 0;

  /** @param folder holds the file that becomes /etc/hosts */
  constructor(folder: string, names: readonly string[]) {
    if (!isUnshared()) throw new Error('a site changes the network, so it needs namespaces of its own.');
    this.#hosts = join(folder, 'hosts');
    writeFileSync(this.#hosts, '');
    run(['mount', '--bind', this.#hosts, '/etc/hosts']);
    // `ip netns` keeps its names there. This also hides the machine's caches of host names.
    run(['mount', '-t', 'tmpfs', 'tmpfs', '/run']);
    ip(this.client, ['link add eth0 address 02:00:00:00:00:01 type bridge']);
    this.servers = names.map((name, i) => {
      ip(this.client, [
        `netns add ${name}`,
        `link add port${i} type veth peer name eth0 netns ${name}`,
        `link set port${i} master eth0 up`,
      ]);
      return new Machine(name, ['nsenter', `--net=/run/netns/${name}`]);
    });
    for (const machine of this.all) {
      ip(machine, ['link set lo up', 'link set eth0 up']);
      this.move(machine, 'IPv4');
    }
  }

  get all(): readonly Machine[] {
    return [this.client, ...this.servers];
  }

  /** Gives a machine new addresses of both families. Its name then stands for one of them. */
  move(machine: Machine, family: 'IPv4' | 'IPv6'): void {
    this.#addresses += 1;
    const both = { IPv4: `10.0.0.${this.#addresses}`, IPv6: `fd00::${this.#addresses}` };
    ip(machine, [
      'address flush dev eth0 scope global',
      `address add ${both.IPv4}/24 dev eth0`,
      `address add ${both.IPv6}/64 dev eth0 nodad`,
    ]);
    machine.addresses = { ...both, named: both[family] };
    writeFileSync(
      this.#hosts,
      this.all.map(({ addresses, name }) => `${addresses.named} ${name}\n`).join(''),
    );
  }
}

function ip(machine: Machine, commands: readonly string[]): void {
  run([...machine.enter, 'ip', '-batch', '-'], `${commands.join('\n')}\n`);
}
