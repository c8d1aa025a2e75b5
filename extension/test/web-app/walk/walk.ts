// The state of a random walk through the playground, and the steps that its moves and its checks share.
import { expect, type Locator } from '@playwright/test';
import { type PageTab, paste } from '../driver.ts';

export interface Walk {
  readonly tab: PageTab;
  /** A whole number from 0 to below `sides`. */
  readonly roll: (sides: number) => number;
  /** The text of first-app.yaml. */
  readonly sample: string;
  /** How many commands were typed. Each one ends by printing its number. */
  commands: number;
  /** How often each kind of claim or screen was checked. */
  readonly checked: Record<string, number>;
}

/** The view follows the cluster within a second. This leaves room for a busy computer. */
export const soon = { timeout: 30_000, intervals: [50, 100, 200, 400] };

export function noteCheck({ checked }: Walk, kind: string): void {
  checked[kind] = (checked[kind] ?? 0) + 1;
}

export function chip({ tab }: Walk): Locator {
  return tab.cluster.locator('.header .clock-chip');
}

/** Returns what the command has printed, without its white space. */
export async function run(walk: Walk, command: string): Promise<string> {
  const { terminal } = walk.tab;
  const number = ++walk.commands;
  const keys = terminal.locator('textarea');
  await paste(keys, `out=$(${command}); clear; echo "[${number}:" $out "]"`);
  await keys.press('Enter');
  const printed = new RegExp(`\\[${number}:([^$]*)\\]`);
  const read = async () => printed.exec((await terminal.locator('.xterm-rows').innerText()).replace(/\s/g, ''))?.[1];
  await expect.poll(read, soon).toBeDefined();
  return (await read()) ?? '';
}
