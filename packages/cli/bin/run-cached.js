// Runs a CommonJS bundle through V8's code cache (Node.js 20 has no module.enableCompileCache).
// The cache is executable code, so it is kept beside the bundle, with the same permissions, and
// not in a shared directory. Without a usable cache the bundle is compiled as usual.

const fs = require('node:fs');
const { createRequire } = require('node:module');
const { dirname } = require('node:path');
const { Script } = require('node:vm');

module.exports = function runCached(filename) {
  const { mtimeMs, mode } = fs.statSync(filename);
  // The build writes only ASCII.
  const text = fs.readFileSync(filename, 'latin1');
  const source = `(function (require, __filename, __dirname) {${text}\n})`;
  const cacheFile = `${filename}.cache`;
  // V8 checks only its own version and flags, and the length of the source.
  const key = Buffer.from(`${mtimeMs} ${process.version} ${process.arch} ${process.execPath}\n`);
  const cachedData = readCache(cacheFile, key);
  const script = new Script(source, { filename, cachedData });
  if (cachedData === undefined || script.cachedDataRejected) {
    // At exit, the cache also holds the functions that were compiled on their first call.
    process.once('exit', (code) => {
      if (code === 0) writeCache(cacheFile, key, script, mode);
    });
  }
  script.runInThisContext()(createRequire(filename), filename, dirname(filename));
};

function readCache(file, key) {
  try {
    const bytes = fs.readFileSync(file);
    return key.equals(bytes.subarray(0, key.length)) ? bytes.subarray(key.length) : undefined;
  } catch {
    return undefined;
  }
}

function writeCache(file, key, script, mode) {
  const temporary = `${file}.${process.pid}`;
  try {
    const descriptor = fs.openSync(temporary, 'wx', mode);
    try {
      fs.writeFileSync(descriptor, Buffer.concat([key, script.createCachedData()]));
      fs.fsyncSync(descriptor);
      fs.renameSync(temporary, file);
    } finally {
      fs.rmSync(temporary, { force: true });
    }
  } catch {
    // A read-only or full file system only makes the next start slower.
  }
}
