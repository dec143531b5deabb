import { posix } from 'node:path';
import ts from 'typescript';
import type { Finding, SourceFile, TidyFile, Tree } from './tree.js';
import { nodesOf } from './tree.js';

/** Each page has exactly one `#` title. */
export function checkTitles(tree: Tree): readonly Finding[] {
  return tree.files
    .filter((file) => file.path.endsWith('.md'))
    .flatMap((file) => {
      const titles = titleLines(file);
      if (titles.length === 1) return [];
      const message = `${titles.length} titles: a page has one line with a single #`;
      return [{ path: file.path, line: titles[1] ?? 1, message }];
    });
}

const SOURCE_NAME = /`((?:packages\/)?([a-z]+)\/src\/[a-z/-]+\.ts)`/g;

/** Every source file that a page names exists, relative to the root or `packages/`. */
export function checkSourceNames(tree: Tree): readonly Finding[] {
  const paths = new Set(tree.files.map((file) => file.path));
  const pages = tree.files.filter((file) => file.path.endsWith('.md'));
  return pages.flatMap((page) =>
    page.lines.flatMap((line, index) =>
      [...line.matchAll(SOURCE_NAME)].flatMap(([, name = '']) => {
        if (paths.has(name) || paths.has(`packages/${name}`)) return [];
        return [{ path: page.path, line: index + 1, message: `${name} does not exist` }];
      }),
    ),
  );
}

const ERROR_PAGE = 'packages/protocol/README.md';
const CODE = /^[A-Z][A-Z0-9]*(_[A-Z0-9]+)*$/;

/** Every error code is documented in the protocol's README or in docs/. */
export function checkErrorCodes(tree: Tree): readonly Finding[] {
  const page = textWithDocs(tree, [ERROR_PAGE]);
  const codes = new Set(tree.sources.filter(isErrorSource).flatMap(codesOf));
  const missing = [...codes].filter((code) => !page.includes(`\`${code}\``));
  if (missing.length === 0) return [];
  const message = `the error table lacks ${missing.join(', ')}: add class, meaning and remedy`;
  return [{ path: ERROR_PAGE, line: 1, message }];
}

const WARNING_PAGE = 'docs/reference/warnings.md';

/** The page of warnings has a row for each code that a package emits, and for no other. */
export function checkWarningCodes(tree: Tree): readonly Finding[] {
  const page = tree.files.find(({ path }) => path === WARNING_PAGE)?.text ?? '';
  const listed: readonly string[] = page.match(/(?<=^\| `)RAFTD_\w+/gm) ?? [];
  const sources = tree.sources.filter((file) => file.inSource && file.path.startsWith('packages/'));
  const emitted = [...new Set(sources.flatMap(warningsOf))];
  return [
    ...emitted.filter((code) => !listed.includes(code)).map((code) => `add a row for ${code}`),
    ...listed.filter((code) => !emitted.includes(code)).map((code) => `nothing emits ${code}`),
  ].map((message) => ({ path: WARNING_PAGE, line: 1, message }));
}

const LINK = /\]\((?![a-z]+:)([^\s)#]*)(?:#([^\s)]+))?\)/g;
/**
 * Matches a path in docs/ that is not part of a URL. The path may have a fragment, or follow
 * `"Heading" in`.
 */
const MENTION =
  /(?:"([^"]+)" in )?(?<![\w/.-])(?:\.*\/)*(docs\/[\w/-]+(?:\.[a-z]+)?)(?:#([\w-]+))?/g;
/** A call with which a test reads a page, or the part under a heading. */
const READ =
  /\b(?:docsPage|docsChapter|exampleOf|howTo\.follow)\('([\w/-]+)(?:\.md)?'(?:, '([^']+)')?/g;
/** The tests in this folder refer to pages that do not exist, on purpose. */
const OWN_TESTS = 'scripts/test/tidy/';

interface Link {
  /** From the root of the checkout. */
  readonly target: string;
  readonly fragment: string | undefined;
  readonly text: string;
}

/**
 * Every relative link of a page, and every path into the manual in any file, points to a tracked
 * file or folder, and its fragment to a heading or id.
 */
export function checkLinks(tree: Tree): readonly Finding[] {
  const isBroken = ({ target, fragment }: Link): boolean => {
    const wanted = posix.join(target, '/');
    const file = tree.files.find(({ path }) => `${path}/`.startsWith(wanted));
    return !file || (fragment !== undefined && !anchorsOf(file).includes(fragment));
  };
  const files = tree.files.filter(({ path }) => !path.startsWith(OWN_TESTS));
  return files.flatMap((file) => {
    const prose = file.path.endsWith('.md') ? proseOf(file) : [];
    return file.lines.flatMap((line, index) => {
      const links = prose[index]
        ? [...linksIn(line, file.path), ...mentionsIn(line.replace(LINK, ']'))]
        : mentionsIn(line);
      return links
        .filter(isBroken)
        .map(({ text }) => ({ path: file.path, line: index + 1, message: `broken link ${text}` }));
    });
  });
}

function linksIn(line: string, page: string): readonly Link[] {
  return [...line.replace(/`[^`]*`/g, '').matchAll(LINK)].map(([link, target, fragment]) => ({
    target: target ? posix.join(page, '..', target) : page,
    fragment,
    text: link.slice(1),
  }));
}

function mentionsIn(line: string): readonly Link[] {
  const link = (target: string, heading: string | undefined): Link => {
    const fragment = heading && anchorOf(heading);
    return { target, fragment, text: `(${target}${fragment ? `#${fragment}` : ''})` };
  };
  const paths = line.includes('docs/') ? [...line.matchAll(MENTION)] : [];
  return [
    ...paths.map(([, heading, path = '', fragment]) => link(path, fragment ?? heading)),
    ...[...line.matchAll(READ)].map(([, name = '', heading]) => link(`docs/${name}.md`, heading)),
  ];
}

const OPTION_PAGES = ['README.md', 'packages/cli/README.md'];

/** Every flag of the two commands is documented in the root or cli README, or in docs/. */
export function checkOptions(tree: Tree): readonly Finding[] {
  const words = new Set(textWithDocs(tree, OPTION_PAGES).match(/--[a-z][a-z-]*/g));
  const options = new Set(
    tree.sources
      .filter((file) => file.inSource && file.workspace?.name === 'cli')
      .flatMap(optionsOf),
  );
  const missing = [...options].filter((option) => !words.has(option));
  if (missing.length === 0) return [];
  const message = `no table has ${missing.join(', ')}: say what it does and its default`;
  return [{ path: 'packages/cli/README.md', line: 1, message }];
}

/** The text of the given pages and of all pages in docs/. */
function textWithDocs(tree: Tree, pages: readonly string[]): string {
  return tree.files
    .filter(({ path }) => pages.includes(path) || /^docs\/.*\.md$/.test(path))
    .map(({ text }) => text)
    .join('\n');
}

/** The lines of a page, with those in code blocks left empty. */
function proseOf(file: TidyFile): readonly string[] {
  let fenced = false;
  return file.lines.map((line) => {
    if (line.trimStart().startsWith('```')) fenced = !fenced;
    return fenced ? '' : line;
  });
}

function titleLines(file: TidyFile): readonly number[] {
  return proseOf(file).flatMap((line, index) => (line.startsWith('# ') ? [index + 1] : []));
}

function anchorsOf(file: TidyFile): readonly string[] {
  const ids = file.text.match(/(?<=<a id=")[^"]+/g) ?? [];
  return proseOf(file)
    .filter((line) => line.startsWith('#'))
    .map(anchorOf)
    .concat(ids);
}

function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/^#+ |[^\w -]/g, '')
    .replaceAll(' ', '-');
}

function isErrorSource(file: SourceFile): boolean {
  return /^packages\/protocol\/src\/.*error.*\.ts$/.test(file.path) && file.inSource;
}

function codesOf(file: SourceFile): readonly string[] {
  return [...nodesOf(file.ast)].flatMap((node) => {
    if (ts.isPropertyAssignment(node) && ts.isIdentifier(node.name)) return codeIn(node.name.text);
    return ts.isLiteralTypeNode(node) && ts.isStringLiteral(node.literal)
      ? codeIn(node.literal.text)
      : [];
  });
}

function codeIn(text: string): readonly string[] {
  return CODE.test(text) ? [text] : [];
}

/**
 * Unlike an environment variable, a warning's code is passed to a function with "warn" in its name,
 * or is named `code`. A job's event becomes a warning too, unless its level is `info`.
 */
function warningsOf({ ast }: SourceFile): readonly string[] {
  return [...nodesOf(ast)].flatMap((node) => {
    if (ts.isPropertyAssignment(node) || ts.isVariableDeclaration(node)) {
      return /code$/i.test(node.name.getText(ast)) ? stringsIn([node.initializer], 'RAFTD_') : [];
    }
    if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return [];
    const args = node.arguments ?? [];
    const events = args[0]?.getText(ast) === "'info'" ? [] : stringsIn(args.slice(1), 'job_');
    const codes = /warn/i.test(node.expression.getText(ast)) ? stringsIn(args, 'RAFTD_') : [];
    return [...codes, ...events.map((event) => `RAFTD_${event.toUpperCase()}`)];
  });
}

function stringsIn(nodes: readonly (ts.Node | undefined)[], prefix: string): readonly string[] {
  return nodes.flatMap((node) =>
    node && ts.isStringLiteral(node) && node.text.startsWith(prefix) ? [node.text] : [],
  );
}

/** The long flags in `.option('-o, --output <format>', …)` and `new Option('--ttl <duration>')`. */
function optionsOf(file: SourceFile): readonly string[] {
  return [...nodesOf(file.ast)].flatMap((node) => {
    if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return [];
    if (!/\b([oO]ption|requiredOption)$/.test(node.expression.getText(file.ast))) return [];
    const [flags] = node.arguments ?? [];
    if (flags === undefined || !ts.isStringLiteralLike(flags)) return [];
    return flags.text.match(/--[a-z][a-z-]*/g) ?? [];
  });
}
