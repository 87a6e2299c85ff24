/** Prepares texts that come from users and their files. */

/**
 * The source of a regular expression that matches this text. People read some of these, and `RegExp.escape`
 * would write a first letter or a hyphen as a code.
 */
export function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/** Editors on Windows may begin a file with a byte order mark, which Node keeps when it reads the file. */
export function withoutBom(text: string): string {
  return text.replace(/^\uFEFF/, '');
}
