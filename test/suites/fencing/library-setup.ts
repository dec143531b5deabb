import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { describe, onTestFinished } from 'vitest';
import { librariesOf, openLibrary, prismaDirectory } from './libraries.mjs';
import type { SqlAdapter } from './sql-adapter.js';

export const CHARGES =
  "SELECT CONCAT(customer, ' ', cents) AS value FROM charges ORDER BY customer";

/** CI has the newest version of each library on PostgreSQL, and Drizzle on MySQL. */
export function tagsOf({ dialect }: SqlAdapter, library: string): string[] {
  const isInCi = dialect === 'mysql' ? library === 'Drizzle' : !/ [\d.]+$/.test(library);
  return isInCi ? [] : ['libraries'];
}

/** Defines a suite for each library of the database. */
export function describeLibraries(sql: SqlAdapter, define: (library: string) => void) {
  for (const name of librariesOf(sql.dialect))
    describe(name, { tags: tagsOf(sql, name) }, () => define(name));
}

/** Writes `client.mjs` to the directory `cwd`. */
export async function generatePrismaClient(dialect: string, cwd: string) {
  mkdirSync(cwd, { recursive: true });
  const schema = `generator client {
      provider = "prisma-client"
      output = "./generated"
    }
    datasource db {
      provider = "${dialect === 'mysql' ? 'mysql' : 'postgresql'}"
    }
    model Charge {
      customer Int @id
      cents Int
      @@map("charges")
    }
    model Account {
      id Int @id
      entries Entry[]
      @@map("accounts")
    }
    model Entry {
      id Int @id
      writer Int
      account Int
      owner Account @relation(fields: [account], references: [id])
      @@map("entries")
    }`;
  writeFileSync(join(cwd, 'schema.prisma'), schema);
  const cli = createRequire(import.meta.url).resolve('prisma/build/index.js');
  // These keep Prisma from checking for updates, and from downloading its unused migration engine.
  const offline = { CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath };
  const args = [cli, 'generate', '--no-hints', '--schema=schema.prisma'];
  await promisify(execFile)(process.execPath, args, { cwd, env: { ...process.env, ...offline } });
  await build({
    entryPoints: [join(cwd, 'generated/client.ts')],
    outfile: join(cwd, 'client.mjs'),
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
  });
}

let generating: Promise<void> | undefined;

export function preparePrisma(dialect: string) {
  return (generating ??= generatePrismaClient(dialect, fileURLToPath(prismaDirectory(dialect))));
}

export async function prepareCharges(sql: SqlAdapter) {
  await preparePrisma(sql.dialect);
  const connection = await sql.connect();
  await connection.query('DROP TABLE IF EXISTS charges');
  // Without a key, so that the table accepts a second charge.
  await connection.query('CREATE TABLE charges (customer int, cents int)');
  await sql.fence().install();
  await sql.catchUp?.();
}

/** Opens a library on an empty table `charges`. */
export async function open(sql: SqlAdapter, name: string, options?: object) {
  await prepareCharges(sql);
  const library = await openLibrary(name, sql.dialect, sql.url(), options);
  onTestFinished(() => library.close());
  return library;
}

/** Creates the tables of the Prisma models Account and Entry, with the committed entry 4. */
export async function createAccounts(db) {
  await db.query('CREATE TABLE accounts (id int PRIMARY KEY)');
  await db.query('CREATE TABLE entries (id int PRIMARY KEY, writer int, account int)');
  await db.query('INSERT INTO accounts VALUES (1)');
  await db.query('INSERT INTO entries VALUES (4, 0, 1)');
}
