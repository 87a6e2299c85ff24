/** The program of the scenarios of the public client, with the bug that its environment names. */
import { findClientBug } from './all.ts';

export * from '../../programs/public-client/program/main.ts';

findClientBug(process.env['PLANTED_BUG'])!.plant();
