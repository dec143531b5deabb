// Generates docs/api/ from the declarations in dist/. With --check, only reports stale pages.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  Application,
  Converter,
  type DeclarationReflection,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
  type TypeDocOptions,
} from 'typedoc';
import { splitClientPage } from './api-pages.js';
import { publicEntries, readPackages } from './manifests.js';

const CALLED = ReflectionKind.Function | ReflectionKind.Method | ReflectionKind.Accessor;
/**
 * Matches a "Returns" section that only repeats the signature's return type. Such a section is
 * useful only if it has a link.
 */
const RETURNS = /^#+ Returns\n\n(.+)\n(?:\n(?=[#<*])|(?![^]))/gm;
const NOTICE =
  '<!-- Generated from the doc comments in the sources by `npm run api-reference`. -->';

/** The options that most programs set. Each list of options starts with these, in this order. */
const COMMON_OPTIONS = `
  cron timezone retries runTimeoutMs ids count from to tick allFailed waitMs shared ttlMs signal
  onError namespace logger dataDir listen peers secretFile`
  .trim()
  .split(/\s+/);

const MARKDOWN = {
  router: 'module',
  entryFileName: 'README',
  flattenOutputFiles: true,
  hidePageHeader: true,
  hideBreadcrumbs: true,
  // GitHub numbers repeated headings differently from TypeDoc.
  useHTMLAnchors: true,
  anchorPrefix: 'api-',
  useCodeBlocks: true,
  expandParameters: true,
  expandObjects: true,
  parametersFormat: 'none',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  typeAliasPropertiesFormat: 'table',
  propertyMembersFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideInherited: true, hideModifiers: true, hideOverrides: true },
};

const root = fileURLToPath(new URL('../../..', import.meta.url));
const docs = join(root, 'docs/api');
const scratch = mkdtempSync(join(tmpdir(), 'raftd-api-'));
try {
  const [wanted, found] = [await generate(), pagesIn(docs)];
  const names = new Set([...wanted.keys(), ...found.keys()]);
  const stale = [...names].filter((name) => wanted.get(name) !== found.get(name));
  if (process.argv.includes('--check') && stale.length > 0) {
    process.stderr.write(`stale in docs/api/: ${stale.join(', ')}; run npm run api-reference\n`);
    process.exitCode = 1;
  } else {
    for (const name of stale) {
      const text = wanted.get(name);
      if (text === undefined) rmSync(join(docs, name));
      else writeFileSync(join(docs, name), text);
    }
  }
} finally {
  rmSync(scratch, { recursive: true });
}

function pagesIn(directory: string): ReadonlyMap<string, string> {
  const names = readdirSync(directory).filter((name) => name.endsWith('.md'));
  return new Map(names.map((name) => [name, readFileSync(join(directory, name), 'utf8')]));
}

async function generate(): Promise<ReadonlyMap<string, string>> {
  const entries = publicEntries(readPackages(root));
  const files = entries.map(({ types }) => join(root, types));
  const tsconfig = join(scratch, 'tsconfig.json');
  // dist/ cannot resolve the optional drivers, and a union of unresolved types is shown as `any`.
  const paths = { pg: [join(root, 'packages/fencing/node_modules/@types/pg/index.d.ts')] };
  const compilerOptions = {
    composite: false,
    paths,
    typeRoots: [join(root, 'node_modules/@types')],
  };
  const base = join(root, 'tsconfig.base.json');
  writeFileSync(tsconfig, JSON.stringify({ extends: base, compilerOptions, files }));
  const options: TypeDocOptions = {
    plugin: [import.meta.resolve('typedoc-plugin-markdown')],
    name: 'API reference',
    entryPoints: files,
    tsconfig,
    out: join(scratch, 'pages'),
    readme: 'none',
    disableSources: true,
    skipErrorChecking: true,
    excludeExternals: true,
    excludeProtected: true,
    groupOrder: ['Functions', 'Classes', '*'],
    logLevel: 'Error',
  };
  const app = await Application.bootstrapWithPlugins({ ...options, ...MARKDOWN });
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => removeInternals(project));
  const project = await app.convert();
  if (project === undefined) throw new Error('TypeDoc could not read the declarations');
  for (const module of project.children ?? []) {
    const entry =
      entries.find(({ types }) => types.endsWith(`/${module.name}.d.ts`)) ??
      entries.find(({ types }) => types.endsWith(`/${module.name}/index.d.ts`));
    module.name = `raftd${entry?.subpath.slice(1)}`;
  }
  requireDescriptions(project);
  removeInheritanceNotes(project);
  putCommonOptionsFirst(project);
  await app.generateOutputs(project);
  const directory = join(scratch, 'pages');
  const pages = readdirSync(directory).map((name): [string, string] => {
    const text = readFileSync(join(directory, name), 'utf8')
      .replace(/(?<=\]\()raftd[\w.]*\.md/g, pageName)
      .replace(/^#+ Get Signature\n\n/gm, '')
      .replace(RETURNS, (_, type: string) => (type.includes('](') ? `Returns ${type}.\n\n` : ''));
    if (/\w\??: any[,;)]|`any`/.test(text)) throw new Error(`${name} has an unresolved type`);
    return [pageName(name), text];
  });
  const split = [...splitClientPage(new Map(pages))];
  return new Map(split.map(([name, text]) => [name, `${NOTICE}\n\n${text}`]));
}

/** Throws unless each of the client's functions, methods, accessors and options has a comment. */
function requireDescriptions(project: ProjectReflection): void {
  const isDescribed = (one: Reflection | undefined): boolean => one?.hasComment() === true;
  const missing = Object.values(project.reflections).filter((one) => {
    if (
      !one.isDeclaration() ||
      !one.parent?.kindOf(ReflectionKind.ClassOrInterface | ReflectionKind.Module)
    )
      return false;
    if (!one.getFriendlyFullName().startsWith('raftd.')) return false;
    const isOption = one.kindOf(ReflectionKind.Property) && one.parent.name.endsWith('Options');
    if (!isOption && !one.kindOf(CALLED)) return false;
    return ![one, one.getSignature, ...(one.signatures ?? [])].some(isDescribed);
  });
  if (missing.length === 0) return;
  const names = missing.map((one) => one.getFriendlyFullName());
  throw new Error(`these need a doc comment:\n${names.join('\n')}`);
}

/** Removes the constructors that only raftd calls. */
function removeInternals(project: ProjectReflection): void {
  for (const reflection of Object.values(project.reflections))
    if (reflection.kindOf(ReflectionKind.Constructor) && !reflection.parent?.name.endsWith('Error'))
      project.removeReflection(reflection);
}

/**
 * Removes the notes on inheritance. They add nothing, because inherited members are listed in full,
 * and many base classes are not exported.
 */
function removeInheritanceNotes(project: ProjectReflection): void {
  for (const member of Object.values(project.reflections) as DeclarationReflection[]) {
    delete member.inheritedFrom;
    delete member.overwrites;
    delete member.extendedBy;
  }
}

function putCommonOptionsFirst(project: ProjectReflection): void {
  const place = ({ name }: Reflection): number =>
    COMMON_OPTIONS.includes(name) ? COMMON_OPTIONS.indexOf(name) : COMMON_OPTIONS.length;
  for (const type of Object.values(project.reflections)) {
    if (!type.isDeclaration() || !type.name.endsWith('Options')) continue;
    for (const { children } of type.groups ?? []) children.sort((a, b) => place(a) - place(b));
  }
}

/** `raftd.fencing.s3.md` becomes `fencing-s3.md`. */
function pageName(name: string): string {
  if (name === 'raftd.md') return 'client.md';
  return name.replace(/^raftd\./, '').replace(/\.(?!md$)/g, '-');
}
