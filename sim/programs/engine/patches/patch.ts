/** A change to the source of one of Node's modules. */
export interface Patch {
  readonly module: string;
  readonly name: string;
  readonly find: RegExp;
  readonly put: string;
  /** How often it must find the text. Default: 1. */
  readonly times?: number;
  /** The first version of Node whose source has that text. Default: all that run Stormglass. */
  readonly since?: string;
}
