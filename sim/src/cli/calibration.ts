import { readFileSync } from 'node:fs';

/**
 * The CPU time in ms that the calibration workload takes on an idle reference core. Speed results
 * are scaled by the ratio of this time to the time measured locally, so that they do not depend on
 * the machine.
 */
export const CALIBRATION_MS = 22;

const NANOSECONDS_PER_MS = 1e6;

const ROUNDS = 40;
const OBJECTS = 4_000;

interface Square {
  readonly type: 'square';
  readonly name: string;
  readonly side: number;
}

interface Circle {
  readonly type: 'circle';
  readonly name: string;
  readonly radius: number;
  readonly centre: readonly number[];
}

type Shape = Square | Circle;

/** CPU milliseconds of one calibration run on this thread, or undefined if unavailable. */
export function measureCalibration(): number | undefined {
  const startedMs = threadCpuMs();
  if (startedMs === undefined) return undefined;
  runCalibration();
  const endedMs = threadCpuMs();
  return endedMs === undefined ? undefined : endedMs - startedMs;
}

/**
 * A fixed workload that resembles a simulation: small objects, maps, closures, arrays and bytes.
 * The result depends on all of it, so none can be optimized away.
 */
export function runCalibration(): number {
  let sum = 0;
  for (let round = 0; round < ROUNDS; round += 1) {
    const known = new Map<string, Shape>();
    for (let at = 0; at < OBJECTS; at += 1) {
      const shape = makeShape(at, round);
      known.set(shape.name, shape);
    }
    const later: (() => number)[] = [];
    for (const shape of known.values()) later.push(() => sizeOf(shape));
    for (const run of later) sum = (sum + run()) >>> 0;
    sum = (sum ^ hashOf(known)) >>> 0;
  }
  return sum;
}

function makeShape(at: number, round: number): Shape {
  const name = `s${(at * 7919) % OBJECTS}/${round}`;
  if (at % 3 === 0) return { type: 'square', name, side: at };
  return { type: 'circle', name, radius: at, centre: [at, round, at ^ round] };
}

function sizeOf(shape: Shape): number {
  if (shape.type === 'square') return shape.side * shape.side;
  return shape.radius + shape.centre.reduce((sum, part) => sum + part, 0);
}

function hashOf(known: ReadonlyMap<string, Shape>): number {
  const bytes = new Uint8Array(64);
  let hash = 0x811c9dc5;
  for (const { name } of known.values()) {
    for (let at = 0; at < name.length; at += 1) bytes[at] = name.charCodeAt(at);
    for (let at = 0; at < name.length; at += 1) {
      hash = Math.imul(hash ^ (bytes[at] as number), 0x01000193);
    }
  }
  return hash >>> 0;
}

/** Returns this thread's CPU time from the Linux scheduler, or undefined on other systems. */
function threadCpuMs(): number | undefined {
  try {
    const [nanoseconds] = readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ');
    return Number(nanoseconds) / NANOSECONDS_PER_MS;
  } catch {
    return undefined;
  }
}
