// Runs before the bundles load, because an older Node.js would only report a syntax error in them.
// Releases of Node.js 26 before this one crash on a client's certificate with certain keys.
const OLDEST = '26.12.1';
const { node, bun, deno } = process.versions;
const padded = (version) => version.replace(/\d+/g, (number) => number.padStart(4, '0'));

if (!bun && !deno && padded(node) < padded(OLDEST)) {
  process.stderr.write(
    `error: raftd needs Node.js ${OLDEST} or later, but ${process.execPath} is ${node}; ` +
      'upgrade Node.js\n',
  );
  process.exit(1);
}
