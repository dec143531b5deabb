// A listener disables the default action of its signal, which is to end the process. So raftd
// listens to a signal only while the program does.

import type { Cancel } from '../base/ports.js';
import { shared } from '../base/scopes.js';

const STOP_SIGNALS = ['SIGINT', 'SIGTERM'] as const;
type StopSignal = (typeof STOP_SIGNALS)[number];

/** Marks the listeners, so that another copy of raftd does not take them for the program's. */
const OWN = Symbol.for('raftd.stop-signal');
const listeners = {
  SIGINT: Object.assign(() => onSignal('SIGINT'), { [OWN]: true }),
  SIGTERM: Object.assign(() => onSignal('SIGTERM'), { [OWN]: true }),
};

/** Set while any copy of raftd adds its listener. With zone.js, `newListener` gets no mark. */
const adding = shared(globalThis, 'raftd.adding-listener', () => ({ isOn: false }));

type ChangeListener = (signal: StopSignal, listener: () => void) => void;

/**
 * Deno calls a signal's listeners in the order of their registration, so none can run first. Those
 * of its own API do not appear in `process.listeners`, and so no library counts them.
 */
const deno =
  process.versions['deno'] === undefined
    ? undefined
    : (Reflect.get(globalThis, 'Deno') as Record<
        `${'add' | 'remove'}SignalListener`,
        ChangeListener
      >);

const callbacks = new Set<() => void>();

/**
 * Calls back at the next SIGINT or SIGTERM that the program handles. That is before the program's
 * own listeners, except on Deno.
 */
export function onStopSignal(callback: () => void): Cancel {
  callbacks.add(callback);
  stopListening();
  for (const signal of STOP_SIGNALS.filter(isHandled)) listen(signal);
  process.on('removeListener', onRemoved).on('newListener', onAdded);
  return () => {
    callbacks.delete(callback);
    if (callbacks.size === 0) stopListening();
  };
}

/** Whether the program has a listener for SIGINT or SIGTERM. */
export function handlesStopSignal(): boolean {
  return STOP_SIGNALS.some(isHandled);
}

function isHandled(signal: StopSignal): boolean {
  return process.listeners(signal).some((it) => !(OWN in it));
}

/** The listener runs first and removes itself, because some libraries count the listeners. */
function listen(signal: StopSignal): void {
  if (deno) return deno.addSignalListener(signal, listeners[signal]);
  adding.isOn = true;
  process.prependListener(signal, listeners[signal]);
  adding.isOn = false;
}

/** A program that saves and restores its listeners can have added this one again. */
function unlisten(signal: StopSignal): void {
  deno?.removeSignalListener(signal, listeners[signal]);
  for (const it of process.listeners(signal))
    if (it === listeners[signal]) process.off(signal, listeners[signal]);
}

function stopListening(): void {
  process.off('removeListener', onRemoved).off('newListener', onAdded);
  for (const signal of STOP_SIGNALS) unlisten(signal);
}

/** Stops listening if the program has removed its last listener. */
function onRemoved(event: string | symbol): void {
  const signal = STOP_SIGNALS.find((it) => it === event);
  if (signal && !isHandled(signal)) unlisten(signal);
}

/** Moves in front of a listener that the program is about to add. */
function onAdded(event: string | symbol): void {
  const signal = STOP_SIGNALS.find((it) => it === event);
  if (signal === undefined || adding.isOn) return;
  process.nextTick(() => {
    unlisten(signal);
    if (callbacks.size > 0 && isHandled(signal)) listen(signal);
  });
}

function onSignal(signal: StopSignal): void {
  // Bun emits no `removeListener`, so this listener can outlast those of the program.
  const isLeftOver = process.listeners(signal).includes(listeners[signal]) && !isHandled(signal);
  unlisten(signal);
  if (isLeftOver) process.kill(process.pid, signal);
  else for (const callback of callbacks) callback();
}
