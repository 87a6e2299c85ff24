/** `navigator`, for the simulated machine. */
import { unsupported } from '../../errors/errors.ts';
import type { SeenNode } from '../../program/seen-node.ts';

export function navigatorGlobals({ major }: SeenNode): {
  readonly Navigator: object;
  readonly navigator: object;
} {
  class Navigator {
    get hardwareConcurrency(): number {
      return 1;
    }
    get language(): string {
      return 'en-US';
    }
    get languages(): readonly string[] {
      return ['en-US'];
    }
    get platform(): string {
      return 'Linux x86_64';
    }
    get userAgent(): string {
      return `Node.js/${major}`;
    }
  }
  const refuse = (name: string) => (): never => {
    throw unsupported(`navigator.locks.${name}`, 'Use a lock of a package, or of a database.');
  };
  const locks = { request: refuse('request'), query: refuse('query') };
  if (major >= 24) Object.defineProperty(Navigator.prototype, 'locks', { get: () => locks });
  return { Navigator, navigator: new Navigator() };
}
