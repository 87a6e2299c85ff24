/** Checks of arguments that Node leaves to its binding. */
import { validatedFd } from '../../engine/node-errors.ts';
import { nodeError } from '../../errors/errors.ts';
import { constants } from './constants.ts';

const DESCRIPTOR_MAX = 2 ** 31 - 1;

export function descriptorOf(given: unknown): number {
  if (Number.isInteger(given) && (given as number) >= 0 && (given as number) <= DESCRIPTOR_MAX)
    return given as number;
  return validatedFd(given);
}

const { R_OK, W_OK, X_OK, COPYFILE_EXCL, COPYFILE_FICLONE, COPYFILE_FICLONE_FORCE } = constants;

export const accessMode = (given: unknown): number => modeOf(given, R_OK | W_OK | X_OK);
export const copyMode = (given: unknown): number =>
  modeOf(given, COPYFILE_EXCL | COPYFILE_FICLONE | COPYFILE_FICLONE_FORCE);

function modeOf(given: unknown, most: number): number {
  if (given === undefined || given === null) return 0;
  if (typeof given !== 'number')
    throw nodeError('ERR_INVALID_ARG_TYPE', 'mode must be int32 or null/undefined', TypeError);
  if (given >= 0 && given <= most) return Math.trunc(given);
  const range = Number.isFinite(given) ? `: >= 0 && <= ${most}` : '';
  throw nodeError('ERR_OUT_OF_RANGE', `mode is out of range${range}`, RangeError);
}
