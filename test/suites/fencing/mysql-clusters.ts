// Clusters of MariaDB and MySQL in which every node takes writes.

import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { allocatePorts, type DatabaseServer, startMariaDb, startMySql } from '@raftd/scripts';
import { type Connection, createConnection } from 'mysql2/promise';
import { expect } from 'vitest';
import { GALERA_PROVIDER } from '../../src/fixtures/sql.js';
import { isStopped } from '../../src/process-state.js';

const SLOW = { timeout: 120_000 };
const marksOf = (node: number) => `lags.marks_${node}`;

async function run(db: Connection, ...statements: string[]) {
  let rows;
  for (const sql of statements) [rows] = await db.query({ sql, rowsAsArray: true });
  return rows[0]?.at(-1);
}

abstract class Cluster {
  readonly servers: DatabaseServer[] = [];
  protected readonly admins: Connection[] = [];
  #lagging: Connection | undefined;

  /** Waits until a node has applied all that is committed. */
  abstract catchUp(node: number): Promise<unknown>;
  /** Returns a function that waits until the lag of a node has held up a commit there. */
  abstract watchCommits(node: number): Promise<() => Promise<unknown>>;
  /** Makes the node's applier stop at a row of its table of marks, until `db` is closed. */
  protected abstract blockApplier(db: Connection, node: number): Promise<unknown>;

  protected async add(server: DatabaseServer) {
    this.servers.push(server);
    const connect = () => createConnection(server.url);
    await expect.poll(() => connect().then((db) => this.admins.push(db)), SLOW).toBeDefined();
    return this.admins.at(-1);
  }

  protected async createLagTables() {
    const creates = this.servers.map(
      (_, node) => `CREATE TABLE ${marksOf(node)} (id SERIAL PRIMARY KEY)`,
    );
    await run(this.admins[0], 'CREATE DATABASE lags', ...creates);
    await this.settle();
  }

  /** From now on, the node applies nothing from the others. */
  async lag(node: number) {
    await this.settle();
    this.#lagging = await createConnection(this.servers[node].url);
    await this.blockApplier(this.#lagging, node);
    await run(this.admins[node === 0 ? 1 : 0], `INSERT INTO ${marksOf(node)} VALUES ()`);
  }

  protected async endLag() {
    const lagging = this.#lagging;
    this.#lagging = undefined;
    await lagging?.end();
  }

  /** Ends any lag, and waits until all nodes have the same data. */
  async settle() {
    await this.endLag();
    for (const node of this.servers.keys()) await this.catchUp(node);
  }

  async stop() {
    for (const db of [...this.admins, this.#lagging]) db?.destroy();
    await Promise.all(this.servers.map((it) => it.stop()));
  }
}

export class Galera extends Cluster {
  async start(size: number) {
    const ports = await allocatePorts(3 * size);
    for (let node = 0; node < size; node += 1) {
      const [group, increments, snapshots] = ports.slice(3 * node).map((it) => `127.0.0.1:${it}`);
      const options = [`gmcast.listen_addr=tcp://${group}`, `ist.recv_addr=${increments}`];
      // Without this limit, flow control would soon stop all nodes when one lags.
      options.push('gcs.fc_limit=100000', 'gcache.size=16M');
      const server = await startMariaDb([
        ...['--wsrep-on', `--wsrep-provider=${GALERA_PROVIDER}`, '--binlog-format=ROW'],
        `--wsrep-provider-options=${options.join(';')}`,
        `--wsrep-cluster-address=gcomm://${node === 0 ? '' : `127.0.0.1:${ports[0]}`}`,
        ...[`--wsrep-node-address=${group}`, `--wsrep-sst-receive-address=${snapshots}`],
        ...['--innodb-autoinc-lock-mode=2', '--slave-run-triggers-for-rbr=YES'],
      ]);
      await this.add(server);
      await this.#awaitStatus(node, 'wsrep_local_state_comment').toBe('Synced');
    }
    await this.createLagTables();
    for (const node of this.servers.keys())
      await this.pauseApplier(node, `BEFORE INSERT ON ${marksOf(node)}`, 'lag');
  }

  /**
   * Makes a node's applier wait at an event while a named lock is used. An applier aborts whoever
   * holds a row that it needs, so it waits in a trigger. It runs only those that the writer lacks.
   */
  pauseApplier(node: number, event: string, lock: string) {
    const [, database] = / ON (\w+)\./.exec(event);
    return run(
      this.admins[node],
      'SET wsrep_on = OFF',
      `CREATE TRIGGER ${database}.pause ${event} FOR EACH ROW
        WHILE IS_USED_LOCK('${lock}') DO DO SLEEP(0.01); END WHILE`,
      'SET wsrep_on = ON',
    );
  }

  catchUp(node: number) {
    return run(this.admins[node], 'SET STATEMENT wsrep_sync_wait = 1 FOR SELECT 1 FROM mysql.db');
  }

  async watchCommits(node: number) {
    const commits = "SELECT COUNT(*) FROM information_schema.processlist WHERE info = 'COMMIT'";
    return () => expect.poll(() => run(this.admins[node], commits), SLOW).toBeGreaterThan(0);
  }

  /**
   * A node of two sends a commit, ends its lag, and leaves the cluster before the other node has
   * answered. The other goes on alone.
   */
  async leaveDuring<T>(node: number, commit: () => Promise<T>) {
    const other = 1 - node;
    await this.#setOption(other, 'pc.weight=2');
    await this.#awaitStatus(other, 'wsrep_cluster_weight').toBe('3');
    const pid = Number(readFileSync(await run(this.admins[other], 'SELECT @@pid_file'), 'utf8'));
    const aborts = await this.#status(node, 'wsrep_local_bf_aborts');
    process.kill(pid, 'SIGSTOP');
    try {
      await expect.poll(() => isStopped(pid), SLOW).toBe(true);
      const answer = commit();
      await (await this.watchCommits(node))();
      await this.endLag();
      await this.#awaitStatus(node, 'wsrep_local_bf_aborts').not.toBe(aborts);
      await this.#setOption(node, 'gmcast.isolate=1');
      return await answer;
    } finally {
      process.kill(pid, 'SIGCONT');
      await this.#awaitStatus(other, 'wsrep_cluster_size').toBe('1');
    }
  }

  async rejoin(node: number) {
    await this.#setOption(node, 'gmcast.isolate=0');
    await this.#awaitStatus(1 - node, 'wsrep_cluster_size').toBe('2');
    await expect.poll(() => this.settle(), SLOW).toBeUndefined();
    await this.#awaitStatus(node, 'wsrep_local_state_comment').toBe('Synced');
  }

  #setOption(node: number, option: string) {
    return run(this.admins[node], `SET GLOBAL wsrep_provider_options = '${option}'`);
  }

  #status(node: number, name: string) {
    return run(this.admins[node], `SHOW STATUS LIKE '${name}'`);
  }

  #awaitStatus(node: number, name: string) {
    return expect.poll(() => this.#status(node, name), SLOW);
  }

  protected blockApplier(db: Connection) {
    return run(db, "DO GET_LOCK('lag', 60)");
  }
}

export class GroupReplication extends Cluster {
  constructor(readonly mysqld: string) {
    super();
  }

  async start(size: number) {
    const group = randomUUID();
    for (let node = 0; node < size; node += 1) {
      const settings = {
        group_name: group,
        start_on_boot: 'OFF',
        single_primary_mode: 'OFF',
        enforce_update_everywhere_checks: 'ON',
        // The other stack listens on all addresses.
        communication_stack: 'MYSQL',
        flow_control_mode: 'DISABLED',
      };
      const server = await startMySql(this.mysqld, [
        ...[`--server-id=${node + 1}`, '--gtid-mode=ON', '--enforce-gtid-consistency=ON'],
        // With more, a node that lags would lock the rows of later transactions before their turn.
        '--replica-parallel-workers=1',
        ...['--report-host=127.0.0.1', '--plugin-load-add=group_replication.so'],
        ...Object.entries(settings).map(([name, it]) => `--loose-group_replication_${name}=${it}`),
      ]);
      await run(
        await this.add(server),
        'RESET BINARY LOGS AND GTIDS',
        `CHANGE REPLICATION SOURCE TO SOURCE_USER = 'root'
          FOR CHANNEL 'group_replication_recovery'`,
        `SET GLOBAL group_replication_local_address = '127.0.0.1:${server.port}'`,
        `SET GLOBAL group_replication_group_seeds = '127.0.0.1:${this.servers[0].port}'`,
        `SET GLOBAL group_replication_bootstrap_group = ${node === 0}`,
        'START GROUP_REPLICATION',
      );
      const state = `SELECT member_state FROM performance_schema.replication_group_members
        WHERE member_id = @@server_uuid`;
      await expect.poll(() => run(this.admins[node], state), SLOW).toBe('ONLINE');
    }
    await this.createLagTables();
  }

  async catchUp(node: number) {
    for (const other of this.admins) {
      const committed = await run(other, 'SELECT @@global.gtid_executed');
      await run(this.admins[node], `DO WAIT_FOR_EXECUTED_GTID_SET('${committed}')`);
    }
  }

  async watchCommits(node: number) {
    const conflicts = `SELECT count_conflicts_detected
      FROM performance_schema.replication_group_member_stats WHERE member_id = @@server_uuid`;
    const before = await run(this.admins[node], conflicts);
    return () => expect.poll(() => run(this.admins[node], conflicts), SLOW).toBeGreaterThan(before);
  }

  protected blockApplier(db: Connection, node: number) {
    return run(db, `LOCK TABLES ${marksOf(node)} WRITE`);
  }
}
