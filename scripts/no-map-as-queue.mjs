// An ESLint rule. See packages/queues/README.md for the reason.

const NATIVE = /^(Readonly)?(Map|Set)(Iterator)?$/;
const LOOP_OR_SWITCH = /^(For|ForIn|ForOf|While|DoWhile|Switch)Statement$/;

export const noMapAsQueue = {
  meta: {
    messages: {
      front:
        'Reaching the first entries of a Map or Set takes longer the more were deleted. ' +
        'Use QueueMap or QueueSet from @raftd/queues.',
    },
  },
  create(context) {
    const services = context.sourceCode.parserServices;
    const reported = new Set();
    const check = (node) => {
      // A collection that a function has just built has no deleted entries.
      if (node.type === 'CallExpression' && node.callee.type === 'Identifier') return;
      const type = services.getTypeAtLocation(node);
      const types = type.isUnion() ? type.types : [type];
      if (reported.has(node) || !types.some((one) => NATIVE.test(one.symbol?.name ?? ''))) return;
      reported.add(node);
      context.report({ node, messageId: 'front' });
    };
    /** Checks each `for…of` loop that this statement leaves early. */
    const checkLeft = (exit) => {
      for (let node = exit.parent; node && !node.type.includes('Function'); node = node.parent) {
        if (node.type === 'ForOfStatement') check(node.right);
        if (exit.type === 'BreakStatement' && LOOP_OR_SWITCH.test(node.type)) return;
      }
    };
    return {
      'BreakStatement, ReturnStatement': checkLeft,
      'VariableDeclarator[id.type="ArrayPattern"][init]': (node) => check(node.init),
      'CallExpression[callee.property.name="next"][callee.object.type="CallExpression"]': (node) =>
        check(node.callee.object),
    };
  },
};
