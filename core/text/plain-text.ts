/** Prepares texts that come from users and their files. */

/** The source of a regular expression that matches this text. Node 20 and 22 lack `RegExp.escape`. */
export function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/** Editors on Windows may begin a file with a byte order mark, which Node keeps when it reads the file. */
export function withoutBom(text: string): string {
  return text.replace(/^\uFEFF/, '');
}
