/**
 * A rule for the linter: the source has one word for each thing. Early releases used other words, and their
 * exports and stored fields cannot be renamed. Each folder translates those in its `released-names.ts`.
 *
 * Elsewhere, an old word may stand only where a released name is declared: in a member that is marked
 * `@deprecated`, in a field whose line ends with `// released name`, and after `as` in an export. Tests may
 * also use released fields and texts, because they check them. Their titles, comments and variables may not.
 */
const oldWords = [
  { old: /^stor(y|ies)$/, plain: '"timeline"' },
  { old: /^weather$/, plain: '"fault phase", or "link quality"' },
  { old: /^suspicions?$/, plain: '"warning"' },
  { old: /^(un)?judg(e[sd]?|ing|e?ments?)$/, plain: '"check"' },
];

/** "Reach" is also an ordinary verb, so only its uses as a noun are refused. */
const goal = {
  name: /^(reach|Reach|reachSentences|builtInReaches)$/,
  prose: /^reach$|`reach`|\b(a|each|every) reach\b/i,
  plain: '"coverage goal"',
};

const MARK = 'released name';
const members = [
  'TSPropertySignature',
  'TSMethodSignature',
  'PropertyDefinition',
  'MethodDefinition',
  'Property',
];

/** The first old word of a text or of a name in any style: `tellStory` has one, and `history` has none. */
function oldWordIn(text) {
  for (const word of text.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g) ?? []) {
    const known = oldWords.find(({ old }) => old.test(word.toLowerCase()));
    if (known !== undefined) return { word, plain: known.plain };
  }
  return undefined;
}

function oldWordInProse(text) {
  return oldWordIn(text) ?? (goal.prose.test(text) ? { word: 'reach', plain: goal.plain } : undefined);
}

function oldWordInName(node) {
  if (!goal.name.test(node.name)) return oldWordIn(node.name);
  return namesFunction(node) ? undefined : { word: node.name, plain: goal.plain };
}

/** Whether the name is that of a function, which is declared, imported or called here. */
function namesFunction(node) {
  const used = node.parent.type === 'MemberExpression' && node.parent.property === node ? node.parent : node;
  const { type, callee, value, kind } = used.parent;
  if (type === 'CallExpression') return callee === used;
  if (type === 'Property') return /Function/.test(value.type);
  if (type === 'MethodDefinition') return kind === 'method';
  if (type === 'ImportSpecifier') return node.name === 'reach';
  return type === 'FunctionDeclaration' ? used.parent.id === used : type === 'TSMethodSignature';
}

/** Whether the name is that of a field or of an import, so that this file has not chosen it. */
function isGivenName(node) {
  const { parent } = node;
  if (parent.type === 'MemberExpression') return parent.property === node && !parent.computed;
  if (parent.type === 'ImportSpecifier') return parent.imported === node && parent.local.name !== node.name;
  const isOwnVariable = parent.type === 'Property' && parent.shorthand;
  return members.includes(parent.type) && parent.key === node && !isOwnVariable;
}

/** Whether the text is the title in `test('…')`, `describe.each(rows)('…')` or the like. */
function isTitle(node) {
  const text = node.type === 'TemplateElement' ? node.parent : node;
  if (text.parent.type !== 'CallExpression' || text.parent.arguments[0] !== text) return false;
  let start = text.parent;
  while (start.type === 'CallExpression' || start.type === 'MemberExpression')
    start = start.callee ?? start.object;
  return ['test', 'it', 'describe'].includes(start.name);
}

export const plainWords = {
  meta: { type: 'problem', schema: [] },
  create({ filename, sourceCode, report }) {
    const isTest = /\.test(-support)?\.ts$/.test(filename);
    const comments = sourceCode.getAllComments();
    const markedLines = comments
      .filter(({ value }) => value.trim() === MARK)
      .map(({ loc }) => loc.start.line);

    function declaresReleasedName(node) {
      const { parent } = node;
      if (parent.type === 'ExportSpecifier')
        return parent.exported === node && parent.local.name !== node.name;
      const isMarked = markedLines.includes(node.loc.start.line);
      if (parent.type === 'TSLiteralType') return isMarked;
      if (!members.includes(parent.type) || parent.key !== node) return false;
      if (parent.parent.type === 'ObjectPattern') return false;
      return (
        isMarked || sourceCode.getCommentsBefore(parent).some(({ value }) => value.includes('@deprecated'))
      );
    }

    function refuse({ loc }, found) {
      if (found === undefined) return;
      report({
        loc,
        message: `Write ${found.plain}, and not "${found.word}". For a released name, use a function of released-names.ts (dev/build/plain-words.mjs).`,
      });
    }

    function checkName(node) {
      const found = oldWordInName(node);
      if (found === undefined || declaresReleasedName(node) || (isTest && isGivenName(node))) return;
      refuse(node, found);
    }

    function checkText(node, text) {
      const found = oldWordInProse(text);
      if (found !== undefined && (isTest ? isTitle(node) : !declaresReleasedName(node))) refuse(node, found);
    }

    return {
      Program() {
        for (const comment of comments) refuse(comment, oldWordInProse(comment.value));
      },
      Identifier: checkName,
      PrivateIdentifier: checkName,
      Literal: (node) => typeof node.value === 'string' && checkText(node, node.value),
      TemplateElement: (node) => checkText(node, node.value.raw),
    };
  },
};
