/** The labels that OpenSSL accepts for a certificate. */
const BOUNDARY = /-----(BEGIN|END) ((?:TRUSTED |X509 )?CERTIFICATE)-----/g;

/**
 * Finds the certificates in PEM text, and returns each as a block of its own that OpenSSL reads.
 * OpenSSL stops without an error at a block that is indented or shares a line with another one, as
 * after appending to a file that has no final newline. Other text, such as a key, is skipped.
 *
 * Returns undefined if a certificate lacks its first or last line, or is not Base64.
 */
export function certificateBlocks(pem: string): readonly string[] | undefined {
  const blocks: string[] = [];
  let open: { readonly label: string; readonly at: number } | undefined;
  for (const { 0: line, 1: side, 2: label = '', index } of pem.matchAll(BOUNDARY)) {
    if (side === 'BEGIN') {
      if (open !== undefined) return undefined;
      open = { label, at: index + line.length };
      continue;
    }
    if (open?.label !== label) return undefined;
    const base64 = pem.slice(open.at, index).replace(/\s+/g, '');
    if (!/^[A-Za-z0-9+/]+={0,2}$/.test(base64)) return undefined;
    blocks.push(`-----BEGIN ${label}-----\n${base64.replace(/.{1,64}/g, '$&\n')}${line}\n`);
    open = undefined;
  }
  return open === undefined ? blocks : undefined;
}

/** Returns the first private key in PEM text on lines of its own, or the text if it has none. */
export function privateKeyBlock(pem: string): string {
  const begin = /-----BEGIN ((?:[A-Z0-9]{1,16} )?PRIVATE KEY)-----/.exec(pem);
  const last = `-----END ${begin?.[1]}-----`;
  const end = begin === null ? -1 : pem.indexOf(last, begin.index);
  if (begin === null || end < 0) return pem;
  return `${pem.slice(begin.index, end).replace(/\n[ \t]+/g, '\n')}${last}\n`;
}
