// Tests that package.json matches the registries, and that everything it refers to exists.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { lessonsViewId } from './views/registry.ts';

interface Contributes {
  readonly commands: readonly { readonly command: string; readonly title: string }[];
  readonly menus: Readonly<Record<string, readonly { readonly command: string }[]>>;
  readonly viewsContainers: { readonly activitybar: readonly { readonly icon: string }[] };
  readonly walkthroughs: readonly {
    readonly steps: readonly { readonly description: string; readonly media: { readonly image: string } }[];
  }[];
}

/** The script has no types. */
const script = new URL('../scripts/contributes.mjs', import.meta.url).href;
const { committedContribution, generatedContribution } = (await import(script)) as {
  committedContribution(): Promise<unknown>;
  generatedContribution(): Promise<unknown>;
};

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
const committed = (await committedContribution()) as { readonly contributes: Contributes };
const { contributes } = committed;
const ids = contributes.commands.map((command) => command.command);

describe('package.json', () => {
  test('equals what the registries generate', async () => {
    expect(committed).toEqual(await generatedContribution());
    expect(ids.length).toBeGreaterThan(20);
  });

  test('names every command once, in one namespace', () => {
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => !/^kubelab\.[a-zA-Z]+$/.test(id))).toEqual([]);
    expect(new Set(contributes.commands.map((command) => command.title)).size).toBe(ids.length);
  });

  test('has menus for commands that exist', () => {
    const used = Object.values(contributes.menus).flat();
    expect(used.filter((entry) => !ids.includes(entry.command))).toEqual([]);
  });

  test('has one entry in Get Started, whose pictures and buttons exist', () => {
    const steps = contributes.walkthroughs.flatMap((walkthrough) => walkthrough.steps);
    expect(contributes.walkthroughs).toHaveLength(1);
    expect(steps.map((step) => step.media.image).filter((file) => !existsSync(path.join(root, file)))).toEqual([]);
    const called = steps.flatMap((step) => [...step.description.matchAll(/\(command:([\w.]+)/g)].map((match) => match[1] ?? ''));
    expect(called).toHaveLength(steps.length);
    // VS Code adds this command for the view.
    expect([...ids, `${lessonsViewId}.focus`]).toEqual(expect.arrayContaining(called));
  });

  test('refers to icons that exist', () => {
    expect(contributes.viewsContainers.activitybar.every(({ icon }) => existsSync(path.join(root, icon)))).toBe(true);
  });
});
