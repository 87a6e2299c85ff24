/** The options of every command that connects to a group. */
import type { NetworkOptions } from '../../../core/host/index.ts';
import { InputError } from '../../input/input-error.ts';
import { flag, text } from '../option-kinds.ts';

export const networkFlags = {
  ca: text("TLS: PEM file with the authority's certificate"),
  cert: text("TLS: PEM file with this process's certificate"),
  key: text('TLS: PEM file with its private key'),
  insecure: flag('allow addresses beyond loopback without TLS'),
} as const;

export interface NetworkArguments {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
  readonly insecure: boolean;
}

/** @throws InputError if only some of the files are given */
export function networkOf({ ca, cert, key, insecure }: NetworkArguments): NetworkOptions {
  if (ca !== undefined && cert !== undefined && key !== undefined)
    return { tls: { ca, cert, key }, insecure };
  if ((ca ?? cert ?? key) === undefined) return { insecure };
  throw new InputError('BAD_OPTION', '--ca, --cert and --key go together.', ['Give all three.']);
}
