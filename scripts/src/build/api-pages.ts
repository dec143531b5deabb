// Splits the client's API reference into one page for each main class and its related types.

interface Page {
  readonly file: string;
  readonly title: string;
  /**
   * Matches the declarations that belong on this page. Any other declaration goes to the last page
   * that uses it.
   */
  readonly own: RegExp;
}

const CLIENT = 'client.md';

/** The pages, in the order in which the index lists them. */
const PAGES: readonly Page[] = [
  { file: CLIENT, title: 'Client', own: /^(connect|Client|(Connect|Call|Shard)Options|Logger)$/ },
  { file: 'lock.md', title: 'Lock', own: /^(Lock|HeldLock|Semaphore)/ },
  {
    file: 'election.md',
    title: 'Election',
    own: /^(Election|(Run|Campaign|Evict|History|Observe)Options|Interven|(Stuck|Suspect)Policy)/,
  },
  { file: 'leadership.md', title: 'Leadership', own: /^(Leadership(?!Lost)|current|Fencing)/ },
  { file: 'jobs.md', title: 'Jobs', own: /^(Job|Schedule|Tick|nextTicks)/ },
  { file: 'errors.md', title: 'Errors', own: /Error/ },
  {
    file: 'keys.md',
    title: 'Keys, leases and watches',
    own: /^(Key|Lease|Subscription|Txn|Watch|Range|Put|Delete|Revision)|Lease$/,
  },
  {
    file: 'groups.md',
    title: 'Groups and barriers',
    own: /^(Group|Membership|Barrier|Entered)/,
  },
  { file: 'cluster.md', title: 'Members and users', own: /^(Members|Auth|Cluster|Node)/ },
  { file: 'ports.md', title: 'Custom transports and clocks', own: /^connectWith$/ },
];

/** The start of a declaration: an optional anchor, then its heading. */
const DECLARATION = /^(?=<a id="[^"]+"><\/a>\n\n### )/m;
const GROUP_OR_RULE = /^(## .*|\*\*\*)\n/gm;

/** Returns `pages` with the client's page split, and with all links and the index adjusted. */
export function splitClientPage(pages: ReadonlyMap<string, string>): Map<string, string> {
  const sections = new Map<string, string>();
  for (const text of (pages.get(CLIENT) ?? '').split(DECLARATION).slice(1)) {
    const name = /^### (?:~~)?(\w+)/m.exec(text)?.[1] ?? '';
    sections.set(
      name,
      text
        .replace(GROUP_OR_RULE, '')
        .replace(/^#(?=##)/gm, '')
        .trim(),
    );
  }
  const result = new Map(pages);
  const fileOf = new Map<string, string>();
  for (const [{ file, title }, names] of assign(sections)) {
    const text = names.map((name) => sections.get(name)).join('\n\n');
    for (const [, anchor = ''] of text.matchAll(/<a id="([^"]+)"/g)) fileOf.set(anchor, file);
    const linked = text.replaceAll('](#', `](${CLIENT}#`);
    result.set(file, `# ${title}\n\nPart of the [API reference](README.md).\n\n${linked}\n`);
  }
  for (const [file, text] of result) {
    const relink = (_: string, anchor: string): string =>
      `](${fileOf.get(anchor) === file ? '' : fileOf.get(anchor)}#${anchor})`;
    result.set(file, text.replace(/\]\(client\.md#([^)]+)\)/g, relink));
  }
  const list = PAGES.map(({ file, title }) => `  - [${title}](${file})`).join('\n');
  const index = result.get('README.md') ?? '';
  return result.set('README.md', index.replace(`[raftd](${CLIENT})`, `raftd\n${list}`));
}

/** Decides which declarations go on each page, and in which order. */
function assign(sections: ReadonlyMap<string, string>): ReadonlyMap<Page, readonly string[]> {
  const rest = new Set(sections.keys());
  const owned = new Map(
    PAGES.map((page) => [
      page,
      [...rest].filter((name) => page.own.test(name) && rest.delete(name)),
    ]),
  );
  const withUsed = (page: Page): string[] => {
    // The class for which the page is named comes first, and then its options.
    const isTitle = (name: string): number =>
      name === page.title ? 2 : Number(name === `${page.title}Options`);
    const all = (owned.get(page) ?? []).toSorted((a, b) => isTitle(b) - isTitle(a));
    for (const name of all)
      for (const [word] of (sections.get(name) ?? '').matchAll(/(?<!\.)\b[A-Z]\w+/g))
        if (rest.delete(word)) all.push(word);
    return all;
  };
  // The client uses almost every type, so its page gets those that the others leave.
  const [client, ...others] = PAGES as [Page, ...Page[]];
  const assigned = new Map(others.toReversed().map((page) => [page, withUsed(page)]));
  return assigned.set(client, [...withUsed(client), ...rest]);
}
