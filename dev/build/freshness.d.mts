export function stampOfInputs(root: string): string;
export function isFresh(root: string, inputs: string): boolean;
export function markFresh(root: string, inputs: string): void;
