packages:
  - packages/*
  - sim
  - bench
  - test
  - scripts
ignoredBuiltDependencies:
  - better-sqlite3
  - classic-level
  - msgpackr-extract
  - esbuild
  - protobufjs
# Lets programs in the checkout import @raftd/*. The root manifest cannot list these packages,
# because npm reads it when it installs raftd and does not know the workspace: protocol.
publicHoistPattern:
  - "@raftd/*"
