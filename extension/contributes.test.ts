// Tests that package.json matches the registries, and that everything it refers to exists.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { contribution } from './contributes.ts';
import { portCommands } from './ports/registry.ts';

interface Contributes {
  readonly commands: readonly { readonly command: string; readonly title: string }[];
  readonly menus: Readonly<Record<string, readonly { readonly command: string; readonly when?: string }[]>>;
  readonly viewsContainers: { readonly activitybar: readonly { readonly icon: string }[] };
  readonly walkthroughs: readonly {
    readonly steps: readonly {
      readonly description: string;
      readonly media: { readonly image: Readonly<Record<string, string>> };
    }[];
  }[];
}

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
const { activationEvents, capabilities, contributes } = JSON.parse(
  readFileSync(path.join(root, 'package.json'), 'utf8'),
) as {
  readonly activationEvents: unknown;
  readonly capabilities: unknown;
  readonly contributes: Contributes;
};
const ids = contributes.commands.map((command) => command.command);

describe('package.json', () => {
  test('equals what the registries generate', () => {
    expect(JSON.stringify({ activationEvents, capabilities, contributes }, undefined, 1)).toBe(
      JSON.stringify(contribution(), undefined, 1),
    );
    expect(ids.length).toBeGreaterThan(20);
  });

  test('names every command once, in one namespace', () => {
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => !/^kubelab\.[a-zA-Z]+$/.test(id))).toEqual([]);
    const hidden = contributes.menus['commandPalette']?.flatMap(({ command, when }) =>
      when === 'false' ? command : [],
    );
    const titles = contributes.commands.flatMap(({ command, title }) => (hidden?.includes(command) ? [] : title));
    expect(new Set(titles).size).toBe(titles.length);
  });

  test('has menus for commands that exist', () => {
    const used = Object.values(contributes.menus).flat();
    expect(used.filter((entry) => !('submenu' in entry) && !ids.includes(entry.command))).toEqual([]);
  });

  test('hides the commands for real ports in a browser, and no others', () => {
    const places = Object.values(contributes.menus).flat();
    const portIds = portCommands.map(({ id }) => id);
    expect(places.filter(({ when }) => when?.includes('!kubelab.inBrowser'))).toEqual(
      places.filter(({ command, when }) => portIds.includes(command) && when !== 'false'),
    );
    expect(contributes.menus['commandPalette']?.map(({ command }) => command)).toEqual(expect.arrayContaining(portIds));
  });

  test('has one entry in Get Started, whose pictures and buttons exist', () => {
    const steps = contributes.walkthroughs.flatMap((walkthrough) => walkthrough.steps);
    expect(contributes.walkthroughs).toHaveLength(1);
    expect(
      steps.flatMap((step) => Object.values(step.media.image)).filter((file) => !existsSync(path.join(root, file))),
    ).toEqual([]);
    const called = steps.flatMap((step) =>
      [...step.description.matchAll(/\(command:([\w.]+)/g)].map((match) => match[1] ?? ''),
    );
    expect(ids).toEqual(expect.arrayContaining(called));
  });

  test('has one icon in the activity bar', () => {
    expect(contributes.viewsContainers.activitybar.map(({ icon }) => existsSync(path.join(root, icon)))).toEqual([
      true,
    ]);
  });
});
