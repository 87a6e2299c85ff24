/** The version of Redis that this server imitates. */
export const VERSION = '7.0.15';
