/** The part of the global `WebAssembly` that is used. The types of Node lack it. */

export type Value = number | bigint;
export type WasmFunction = (...args: Value[]) => number;

export interface Exports {
  readonly [name: string]: WasmFunction & { readonly value: number } & Table;
}

export interface Imports {
  readonly [space: string]: Record<string, unknown>;
}

export interface Table {
  get(index: number): WasmFunction;
}

export interface Memory {
  readonly buffer: ArrayBuffer;
}

export const { WebAssembly: Wasm } = globalThis as unknown as {
  readonly WebAssembly: {
    readonly Module: new (bytes: Uint8Array) => object;
    readonly Instance: new (module: object, imports: Imports) => { readonly exports: Exports };
    readonly Memory: new (limits: { initial: number; maximum?: number }) => Memory;
  };
};
