/** Earlier releases exported the warnings of `healthy()` under these names. */
import { warnings, type WarningOptions, type WarningRules } from './production/warnings.ts';

/** @deprecated Use `warnings`. */
export const suspicions = warnings;
/** @deprecated Use `WarningOptions`. */
export type SuspicionOptions = WarningOptions;
/** @deprecated Use `WarningRules`. */
export type SuspicionRules = WarningRules;
