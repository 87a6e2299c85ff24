/** Runs the commands of docs/core/deploy.md in network namespaces. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { longTestMs } from '../build/time-limits.ts';
import { certifiedId } from '../../core/host/tls/credentials.ts';
import { lackOfNamespaces, unshared } from '../machines/namespaces.ts';
import { cli, tlsFilesOf } from '../machines/served.ts';

function commandsOf(page: string, name: string): string {
  const text = readFileSync(new URL(`../../docs/core/${page}.md`, import.meta.url), 'utf8');
  return new RegExp(`<!-- commands: ${name} -->\\s+\`\`\`sh\\n([^\`]+)\`\`\``).exec(text)![1]!;
}

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-manual-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** The machines are namespaces on one bridge, each with a folder of its own. */
const script = `
PATH=$PATH:/usr/sbin
mount -t tmpfs tmpfs /run
for ID in 0 1 2; do echo "10.0.0.1$ID db$ID"; done > hosts
mount --bind hosts /etc/hosts
ip link add name switch up type bridge
ip address add 10.0.0.1/24 dev switch
${commandsOf('deploy', 'certificates')}
for ID in 0 1 2; do
  ip netns add db$ID
  ip link add name port$ID up master switch type veth peer name eth0 netns db$ID
  nsenter --net=/run/netns/db$ID sh -c "ip address add 10.0.0.1$ID/24 dev eth0 && ip link set eth0 up"
  mkdir -p db$ID/certs
  cp certs/ca.pem certs/replica-$ID.* db$ID/certs
  (cd db$ID && ID=$ID nsenter --net=/run/netns/db$ID sh -c '${commandsOf('deploy', 'replica')}' > log) &
done
for ID in 0 1 2; do until grep -qs leads db$ID/log; do sleep 0.2; done; done
${commandsOf('deploy', 'use')}
`;

test('the commands for three machines lead to a working group', ({ skip }) => {
  const lack = lackOfNamespaces();
  skip(lack !== null, `it needs Linux namespaces, iproute2 and nftables: ${lack}`);
  const cwd = newFolder();
  mkdirSync(join(cwd, 'node_modules/.bin'), { recursive: true });
  symlinkSync(cli, join(cwd, 'node_modules/.bin/stormglass'));
  const options = { cwd, encoding: 'utf8', timeout: longTestMs, killSignal: 'SIGKILL' } as const;
  const printed = execFileSync(unshared[0], [...unshared.slice(1), 'sh', '-ec', script], options);
  expect(printed).toMatch(/^hello$/m);
  expect(printed).toMatch(/db0:7000.*\n.*db1:7000.*\n.*db2:7000/);
});

test('the commands for openssl make the certificate of a replica', () => {
  const cwd = newFolder();
  const authority = 'openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=own -keyout ca.key -out ca.pem';
  execFileSync('sh', ['-ec', `${authority}\n${commandsOf('deploy', 'openssl')}`], { cwd, stdio: 'pipe' });
  expect(certifiedId(tlsFilesOf(cwd, 'replica-0'), 'stormglass')).toBe(0);
});
