// Tests that the tree's menus, which VS Code builds from conditions, equal the list that the CodeLens and the cluster
// view use.
import { expect, test } from 'vitest';
import { type ObjectState, objectActionsIn } from '../../../lab-cluster/base/text/object-actions.ts';
import { contributes } from '../../../package.json';
import { holds } from '../../web-app/commands/when-clause.ts';

function labelsIn(
  menu: readonly { command?: string; when: string; group: string }[],
  viewItem: string,
): readonly string[] {
  const keys: Readonly<Record<string, string>> = { view: 'kubelab.explorer', viewItem };
  return menu
    .filter(({ when, group }) => !group.startsWith('inline') && holds(when, (key) => keys[key]))
    .toSorted((a, b) => (a.group < b.group ? -1 : 1))
    .flatMap((entry) => contributes.commands.find(({ command }) => command === entry.command)?.title ?? []);
}

const ROWS =
  'pods deployments deployments_traffic jobs services services_traffic services_database services.example.com ingresses nodes nodes_cordoned secrets namespaces';

test.each(ROWS.split(' '))('a row of %s has the actions of the list, in its order and with its names', (row) => {
  const [plural, state] = row.split('_') as [string, ObjectState?];
  const { usual, rare } = objectActionsIn({ plural, state, hasPorts: true });
  expect(labelsIn(contributes.menus['view/item/context'], `object.${row}`)).toEqual(usual.map(({ label }) => label));
  expect(labelsIn(contributes.menus['kubelab.moreActions'], `object.${row}`)).toEqual(rare.map(({ label }) => label));
});
