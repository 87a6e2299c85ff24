/** The native functions and constants through which a module of Node's library asks the operating system. */
export type Binding = Record<string, unknown>;
