/**
 * The layers below the testbed, in order. This is the only file of the testbed that names them: without these
 * lines and their folders, it builds and passes its tests (`.ci/testbed`). `layer.ts` says what a layer
 * registers.
 */
import './programs/layer.ts';
import './backends/layer.ts';

export {};
