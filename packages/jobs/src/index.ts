export { whyRepeated } from './operators/repairs.js';
export { Calendar } from './timing/calendar.js';
export {
  ambiguities,
  describeSchedule,
  fieldsOf,
  intervalOf,
  ZONE_PREFIX,
} from './timing/cron-expression.js';
export {
  DAY_MS,
  dayOfDateTick,
  firstMsOf,
  iso,
  lastMsOf,
  type StoredSchedule,
  tickText,
  type Zones,
} from './timing/local-time.js';
export {
  isMissingTick,
  missingAfterChange,
  missingAround,
} from './timing/missing-dates.js';
export { type TimeInput, toSpan, toTimeMs, toWhen, type When } from './timing/time-input.js';
export { readableTimeline, Timeline } from './timing/timeline.js';
export {
  afterUnrecorded,
  hasStaleSummary,
  parseRecord,
  unrecordedOf,
  upToDate,
} from './stored/old-records.js';
export {
  coveredStateOf,
  encodeOutcomes,
  endingOf,
  isTriggered,
  type Outcomes,
  parseOutcomes,
  rewound,
  unrepairedTicks,
  withEntry,
} from './stored/outcomes.js';
export {
  type Change,
  failureAfter,
  finished,
  withUnfinished,
  withRetryPending,
} from './stored/record-changes.js';
export {
  encodeRequest,
  HISTORY_KEY,
  HISTORY_SIZE,
  historyKey,
  historyPrefix,
  isJobName,
  isTriggers,
  JOB_PREFIX,
  type JobHistoryEntry,
  type JobNote,
  type JobRecord,
  type JobRequest,
  type JobRun,
  missedReason,
  NO_COUNTS,
  unfinishedTicks,
  outageKey,
  outcomesKey,
  parseEntry,
  parseJson,
  parseRequest,
  recordKey,
  type Recovery,
  requestPrefix,
  type RunCause,
  type RunResult,
  type RunStart,
  schedulesKey,
  type ScheduleState,
  type StoredRequest,
  ticksLeft,
  triggersKey,
  type Unfinished,
} from './stored/records.js';
export {
  isSameSchedule,
  parseSchedules,
  recentSchedules,
  withAllSchedules,
  withSchedule,
} from './stored/schedule-list.js';
export { type AdvancePlan, Advances } from './operators/advance.js';
export { lostDates } from './operators/lost-dates.js';
export { commandLine, jobCommand, shellWord } from './operators/command-line.js';
export { missingText, openTicks, repairCommands, repairText } from './operators/open-ticks.js';
export {
  type JobTick,
  JobView,
  type StoredKeys,
  type TickOutcome,
  withCurrentSummary,
  withSummary,
} from './operators/job-view.js';
export {
  allOpen,
  backfillTicks,
  type Choice,
  type LeftOut,
  nextOpenTicks,
  retryTick,
  skipTick,
} from './operators/request-ticks.js';
export {
  isDateSkipped,
  type LeaderState,
  skipOf,
  skipState,
  whyPeriodIsTaken,
} from './operators/skips.js';
export {
  awaitsTakeOver,
  BLOCKED_WAIT_MS,
  durationText,
  fullHistory,
  type JobElection,
  type JobState,
  jobStatus,
  type JobStatus,
  nameTakenText,
  neverRanText,
  OVERDUE_AFTER_MS,
  repeatingText,
} from './operators/status.js';
export { jobPermissions } from './operators/permissions.js';
