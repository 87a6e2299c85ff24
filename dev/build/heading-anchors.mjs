/**
 * A plugin for TypeDoc that gives a heading the anchor that it has on GitHub. TypeDoc makes an anchor from a
 * heading's plain text and leaves out its code, so "`check` compared with Porcupine" would lose its first
 * word, and links to it would break.
 */
export function load(app) {
  const loader = (parser) => parser.core.ruler.push('heading-code', codeAsText);
  // TypeDoc resets its options after it has loaded the plugins.
  app.on('bootstrapEnd', () => app.options.setValue('markdownItLoader', loader));
}

/** Replaces each piece of code in a heading with plain text between `<code>` tags, which looks the same. */
function codeAsText({ tokens, Token }) {
  const token = (type, content) => Object.assign(new Token(type, '', 0), { content });
  const headings = tokens.filter((_, at) => tokens[at - 1]?.type === 'heading_open');
  for (const heading of headings) {
    heading.children = heading.children.flatMap((child) =>
      child.type === 'code_inline'
        ? [token('html_inline', '<code>'), token('text', child.content), token('html_inline', '</code>')]
        : child,
    );
  }
}
