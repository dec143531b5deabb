import { checkCall } from '../calls/check-call.js';
import type { RecipeHost } from './host.js';
import { JobLeader } from './jobs/leader.js';
import { type Job, makePlan, type ScheduleOptions } from './jobs/plan.js';
import { JobReporter } from './jobs/reporter.js';

export async function schedule(
  host: RecipeHost,
  name: string,
  options: ScheduleOptions,
  job: Job,
): Promise<void> {
  checkCall(options);
  const plan = makePlan(host, name, options, job);
  using reporter = new JobReporter(host, plan);
  await host.client.election(name).run(plan.run, (leadership) => {
    leadership.on('lost', (loss) => reporter.onLost(loss));
    return new JobLeader(host, plan, leadership).lead();
  });
}
