/**
 * The version of Node that programs see. A scenario names it, so that it does not depend on the Node that
 * runs Stormglass.
 */
import type { Guest } from './guest.ts';

export interface SeenNode {
  /** `22.12.0` */
  readonly version: string;
  readonly major: number;
}

/** A release with long-term support, as `process` describes it. */
interface Release {
  readonly node: string;
  readonly v8: string;
  readonly uv: string;
  readonly modules: string;
  readonly napi: string;
  readonly openssl: string;
  readonly lts: string;
}

/** Newest first. Each stands for its major version. */
const releases: readonly Release[] = [
  {
    node: '26.10.0',
    v8: '14.6.202.34-node.34',
    uv: '1.52.1',
    modules: '147',
    napi: '10',
    openssl: '3.5.8',
    lts: 'Lithium',
  },
  {
    node: '24.11.0',
    v8: '13.6.233.10-node.28',
    uv: '1.51.0',
    modules: '137',
    napi: '10',
    openssl: '3.5.4',
    lts: 'Krypton',
  },
  {
    node: '22.12.0',
    v8: '12.4.254.21-node.21',
    uv: '1.49.1',
    modules: '127',
    napi: '9',
    openssl: '3.0.15+quic',
    lts: 'Jod',
  },
  {
    node: '20.19.0',
    v8: '11.3.244.8-node.26',
    uv: '1.46.0',
    modules: '115',
    napi: '9',
    openssl: '3.0.15+quic',
    lts: 'Iron',
  },
];

/** The oldest Node that runs Stormglass, so that every machine can stand for it. */
export const defaultNode: SeenNode = namedNode('26');

export const oldestNode: SeenNode = namedNode('20');

/** @param named `22`, `22.14` or `22.14.0`, from 20 on */
export function namedNode(named: string): SeenNode {
  const [major = 0, minor, patch = 0] = named.split('.').map(Number);
  const { node } = releaseOf(major);
  const isUsual = node.startsWith(`${named}.`);
  return { version: isUsual ? node : `${major}.${minor ?? 0}.${patch}`, major };
}

export function seenBy({ program }: Guest): SeenNode {
  return program.node ?? defaultNode;
}

/** The fields of `process` that describe Node. */
export function describeNode({ version, major }: SeenNode): object {
  const { lts, ...versions } = releaseOf(major);
  return {
    version: `v${version}`,
    versions: { ...versions, node: version },
    release: { name: 'node', ...(versions.node.startsWith(`${major}.`) && { lts }) },
    features: {
      ...Object.fromEntries(
        ['inspector', 'uv', 'ipv6', 'tls', 'tls_alpn', 'tls_sni', 'tls_ocsp'].map((name) => [name, true]),
      ),
      debug: false,
      ...(major >= 24 && { openssl_is_boringssl: false }),
      ...(major >= 26 && { dtls: false, quic: false }),
      cached_builtins: true,
      require_module: true,
      ...(major >= 22 && { typescript: 'strip' }),
    },
  };
}

function releaseOf(major: number): Release {
  return releases.find(({ node }) => parseInt(node, 10) <= major)!;
}
