/** `@types/seedrandom` describes only the package's main file, which would load six more generators. */
declare module 'seedrandom/lib/xor128.js' {
  import type { State, StatefulPRNG } from 'seedrandom';

  /** A given state replaces all that the seed has decided. */
  export default function xor128(seed: string, options: { state: State.Xor128 }): StatefulPRNG<State.Xor128>;
}
