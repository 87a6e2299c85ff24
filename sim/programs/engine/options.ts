/** Options of Node's command line. Programs have those of a Node without any, whatever runs them. */
import { internals } from './internals.ts';

/** The longest headers of a request, in bytes. */
export const HEADERS_MAX = 16_384;

const defaults: { readonly [option: string]: unknown } = {
  '--dns-result-order': '',
  '--insecure-http-parser': false,
  '--max-http-header-size': HEADERS_MAX,
  '--network-family-autoselection': true,
  '--network-family-autoselection-attempt-timeout': 500,
  '--no-deprecation': false,
  '--tls-keylog': '',
  '--tls-max-v1.2': false,
  '--tls-max-v1.3': false,
  '--tls-min-v1.0': false,
  '--tls-min-v1.1': false,
  '--tls-min-v1.2': false,
  '--tls-min-v1.3': false,
  '--trace-tls': false,
  '--use-env-proxy': false,
};

export function getOptionValue(name: string): unknown {
  if (Object.hasOwn(defaults, name)) return defaults[name];
  const { getOptionValue: real } = internals().require('internal/options') as {
    getOptionValue(name: string): unknown;
  };
  return real(name);
}
