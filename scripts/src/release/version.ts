/** The files that name the current version, each with the text that precedes it there. */
const PLACES: readonly (readonly [file: RegExp, before: RegExp])[] = [
  [/(^|\/)package\.json$/, /^ {2}"version": "$/],
  [/\/wire\/versions\.ts$/, /^export const RELEASE = '$/],
  [/\/Chart\.yaml$/, /^(version|appVersion): $/],
  // Tarballs, image tags, and the nodes in the output of `raftctl doctor`.
  [/(?<!CHANGELOG)\.(md|yaml)$/, /\b(raftd-|raftd-client-|raftd:|n\d )$/],
];

/** Replaces the version in a file's text, except in statements about the release `from`. */
export function withVersion(path: string, text: string, from: string, to: string): string {
  const places = PLACES.filter(([file]) => file.test(path));
  return text.replaceAll(from, (_match, at: number) => {
    const start = text.slice(text.lastIndexOf('\n', at) + 1, at);
    const isWhole = !/\d/.test(text.charAt(at + from.length));
    return isWhole && places.some(([, before]) => before.test(start)) ? to : from;
  });
}
