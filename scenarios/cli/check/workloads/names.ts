/** `--model` takes these names, too. They are those of elle-cli. */
export const workloadNames = ['list-append', 'rw-register', 'bank'] as const;
export type WorkloadName = (typeof workloadNames)[number];
