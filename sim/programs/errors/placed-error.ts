import { CannotRun } from '../../cannot-run.ts';
import { packageNameIn } from '../../platform/real-paths.ts';

interface Origin {
  readonly program: string;
  /** The real file and line that met the error, such as `/home/me/shop.ts:3`. Null if they are unknown. */
  readonly place: string | null;
}

/** A `CannotRun` that one program has met: `shop (/home/me/shop.ts:3): fs.watch cannot be simulated.` */
export class PlacedError extends CannotRun {
  readonly origin: Origin;
  /** The sentences after the origin. */
  readonly problem: string;

  constructor(code: CannotRun['code'], origin: Origin, problem: string, next: string) {
    const { program, place } = origin;
    super(code, `${program}${place === null ? '' : ` (${place})`}: ${problem}`, next);
    this.origin = origin;
    this.problem = problem;
  }

  /** The installed package that the place is in. Undefined for the user's own files. */
  get packageName(): string | undefined {
    return packageNameIn(this.origin.place ?? '');
  }
}

/**
 * Joins an error with an earlier refusal of the same package, and keeps the advice of the earlier one. For
 * example, a package whose addon was refused may try to download another, and only allowing the addon helps.
 */
export function withEarlier(cause: CannotRun, earlier: readonly CannotRun[]): CannotRun {
  if (!isInPackage(cause)) return cause;
  const { packageName } = cause;
  const first = earlier.filter(isInPackage).find((one) => one.packageName === packageName);
  if (first === undefined || first.next === cause.next) return cause;
  const problem = `${first.problem} ${packageName} caught that, and met the next limit: ${cause.problem}`;
  return new PlacedError(first.code, first.origin, problem, first.next);
}

function isInPackage(error: CannotRun): error is PlacedError {
  return error instanceof PlacedError && error.packageName !== undefined;
}

/** The message without its place if that is in a package, because users do not know those files. */
export function briefMessage(error: CannotRun): string {
  return isInPackage(error) ? `${error.origin.program}: ${error.problem}` : error.message;
}
