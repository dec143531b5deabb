/** The help text after the list of commands. */
export const EXAMPLES = `
Try:
  npm run sim -- storm                         simulate 200 clusters under random faults
  npm run sim -- storm --seed 7 --seeds 5000   run 5000 seeds, starting at 7
  npm run sim -- replay 7 --trace              print every event of one run
  npm run sim -- replay 7 --html storm.html    draw the run as a sequence diagram
  npm run sim -- explore --scope elections     check every reachable election state
  npm run sim -- planted --class a             check that all class a mutants are detected
  npm run sim -- planted --bug M01             show how one mutant is detected
  npm run sim -- check-history FILE            check a history for linearizability

A failure prints a report and a replay command. Exit codes: 0 success, 1 failed gate, wrong state
count, missed mutant or undecided history, 2 usage error, 127 assertion or crash, 128 liveness
failure, 129 invariant violation.
`;
