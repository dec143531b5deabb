#!/usr/bin/env node
require('./run-cached.js')(require.resolve('../dist/raftctl/main.cjs'));
