// A Stryker plugin that leaves out messages and assertions. No test of correct code can notice a
// weaker assertion, and tests should not repeat the wording of every message.

/** The parts of Babel's syntax tree that the plugin reads. */
interface Syntax {
  readonly type: string;
  readonly name?: string;
  readonly value?: unknown;
  readonly quasis?: readonly { readonly value: { readonly raw: string } }[];
  readonly callee?: Syntax;
  readonly expression?: Syntax;
  readonly argument?: Syntax | null;
  readonly body?: Syntax[];
  readonly consequent?: Syntax | Syntax[];
  readonly alternate?: Syntax | null;
}

const ASSERTIONS: readonly unknown[] = ['assert', 'assertNever', 'violated'];

function onlyAsserts(node: Syntax | Syntax[] | null | undefined): boolean {
  if (!node) return false;
  if (Array.isArray(node)) return node.length > 0 && node.every(onlyAsserts);
  switch (node.type) {
    case 'CallExpression':
      return ASSERTIONS.includes(node.callee?.name);
    case 'ExpressionStatement':
    case 'ReturnStatement':
    case 'BlockStatement':
      return onlyAsserts(node.expression ?? node.argument ?? node.body);
    case 'IfStatement':
    case 'SwitchCase':
      return !node.alternate && onlyAsserts(node.consequent);
    default:
      return false;
  }
}

/** A message has a space beside a word. Codes, names and separators do not. */
function isMessage({ value, quasis }: Syntax): boolean {
  const text = quasis?.map((part) => part.value.raw).join('') ?? value;
  return typeof text === 'string' && /\w | \w/.test(text);
}

function shouldIgnore({ node }: { readonly node: Syntax }): string | undefined {
  if (onlyAsserts(node)) return 'an assertion';
  return isMessage(node) ? 'a message' : undefined;
}

export const strykerPlugins: readonly object[] = [
  { kind: 'Ignore', name: 'messages-and-assertions', value: { shouldIgnore } },
];
