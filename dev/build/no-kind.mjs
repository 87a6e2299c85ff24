/**
 * A rule for the linter: the testbed never asks which kind of system runs. It goes by traits, or calls the
 * kind's contract, so a new kind changes none of its files.
 */

/** Names such as `runsPrograms`, `ofPrograms`, `isOwnProtocol` and `hasBuiltInProcesses`. */
const asking =
  /^(is|are|of|runs|has)(Of)?(Own|BuiltIn)?(Programs|Protocols?System|Cards?|Processes)$|^is(Of)?OwnProtocol$/;
const isCompared = 'BinaryExpression[operator=/^[!=]==?$/]';

const selectors = [
  `Identifier[name=${asking}]`,
  // Only the layer of a kind reads its name.
  "MemberExpression[property.name='name']:matches([object.name='traits'], [object.property.name='traits'], [object.callee.name='traitsOf'])",
  `${isCompared} > CallExpression[callee.name=/^(kindOf|traitsOf)$/]:has(> :matches([name='system'], [property.name='system']))`,
  `${isCompared} > MemberExpression[property.name=/^(kind|name)$/]:matches([object.name='system'], [object.property.name='system'])`,
  `${isCompared} > Identifier[name=/^(replicaKind|protocolTraits)$/]`,
];

export const noKind = {
  meta: {
    messages: {
      asks: 'The testbed must not ask for the kind of system. Use a trait (properties/data/traits.ts), or the contract.',
    },
  },
  create: (context) =>
    Object.fromEntries(selectors.map((one) => [one, (node) => context.report({ node, messageId: 'asks' })])),
};
