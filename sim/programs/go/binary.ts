/** A Go program that was built for the simulation (`scenarios/programs/go/`). */
export interface GoBinary {
  /** The Go that has built it: `go1.26.3`. */
  readonly version: string;
  /** The real path of its WebAssembly. */
  readonly file: string;
  /** The real path of `wasm_exec.js`, with which the same Go connects a program to JavaScript. */
  readonly glue: string;
  /** The real folders of the user's own packages, by their import paths. */
  readonly ownFolders: ReadonlyMap<string, string>;
  /** The packages that were built without their parts in C. */
  packagesWithCgo(): readonly string[];
}
