// Finds the entrance that a command acts on: the given one, the main one, or the one that the user picks.
import { vscode } from '../../vscode.ts';
import { ACTION_NAMES, type ObjectState } from '../../../lab-cluster/base/text/object-actions.ts';
import { isMap } from '../../../lab-cluster/clients/kubectl/values.ts';
import type { Serves } from '../../../lab-cluster/manifests/application/entrances/ranked-entrances.ts';
import type { Entrance } from '../../../lab-cluster/pictures/request/entrance-types.ts';
import type { App } from '../../app.ts';
import { showInformation } from '../../notifications.ts';
import type { MenuPlace } from '../command.ts';
import { refOfArgument } from '../targets.ts';

export const ROUTE_PLURALS: readonly string[] = ['ingresses', 'httproutes.gateway.networking.k8s.io'];
const PLURALS = [...ROUTE_PLURALS, 'services'];

interface EntranceItem extends vscode.QuickPickItem {
  readonly entrance: Entrance;
  readonly serves: Serves;
  readonly rank: number;
}

/**
 * `open` asks only if two addresses rank alike. `send` always lists them all, because any of them may be the one to
 * test.
 */
type Purpose = 'open' | 'send';

const TITLES: Readonly<Record<Purpose, string>> = { open: ACTION_NAMES.openApp, send: ACTION_NAMES.sendPacket };

export function entranceButton(place: number, unless?: ObjectState): MenuPlace {
  const when =
    'view == kubelab.explorer && viewItem =~ /^object\\.(services|ingresses|httproutes\\.gateway\\.networking\\.k8s\\.io)(_|$)/';
  return {
    menu: 'view/item/context',
    when: unless ? `${when} && viewItem =~ /^(?!.*_${unless}$)/` : when,
    group: `inline@${place}`,
  };
}

/** The arguments of the command are an object and one of its entrances. Both are optional. */
export async function entranceTarget(
  app: App,
  [argument, given]: readonly unknown[],
  purpose: Purpose,
): Promise<Entrance | undefined> {
  if (isMap(given) && isMap(given['request'])) return given as unknown as Entrance;
  const ref = refOfArgument(argument);
  const all = await entranceItems(app, ref !== undefined && PLURALS.includes(ref.plural) ? [ref.plural] : PLURALS, ref);
  const items = purpose === 'open' ? withPages(all, ref !== undefined) : all;
  const [first, second] = items;
  if (first === undefined) return void showInformation(lackText(all, ref?.name));
  const isMain = purpose === 'open' && ref === undefined && isClearlyMain(app, first, second);
  if (isMain || (ref !== undefined && second === undefined)) return first.entrance;
  const options = { title: TITLES[purpose], placeHolder: 'Which address?', matchOnDescription: true };
  return (await vscode.window.showQuickPick(items, options))?.entrance;
}

/** The main address comes first. */
export async function entranceItems(
  app: App,
  plurals: readonly string[],
  wanted: { readonly name?: string; readonly namespace?: string | undefined } = {},
): Promise<readonly EntranceItem[]> {
  const rows = await app.lab.call('entrances', null);
  const isElsewhere = (row: (typeof rows)[number]): number => Number(row.namespace !== app.namespace);
  return rows
    .filter(({ entrance }) => plurals.some((plural) => entrance.object.startsWith(`${plural}/`)))
    .filter(({ name, namespace }) => name === (wanted.name ?? name) && namespace === (wanted.namespace ?? namespace))
    .toSorted((a, b) => a.rank - b.rank || isElsewhere(a) - isElsewhere(b))
    .map(({ entrance, kind, name, namespace, type, serves, rank }) => {
      const { label, detail } = entrance;
      return kind === 'Service'
        ? {
            entrance,
            serves,
            rank,
            label: name,
            description: `${label}${detail && ` (${detail})`}, ${type} in ${namespace}`,
          }
        : {
            entrance,
            serves,
            rank,
            label,
            description: `${detail && `to ${detail}, `}${kind} ${name} in ${namespace}`,
          };
    });
}

/**
 * Two addresses of the same rank may belong to two applications, unless the result of a folder has chosen between them.
 */
function isClearlyMain(
  { results }: App,
  { entrance, serves, rank }: EntranceItem,
  next: EntranceItem | undefined,
): boolean {
  const { state } = results.current ?? {};
  const isOfResult = state?.type === 'done' && state.result.addresses[0]?.entrance.object === entrance.object;
  return serves === 'page' && (isOfResult || next === undefined || Math.floor(rank) < Math.floor(next.rank));
}

/** A Service of the cluster itself opens only if the user has named it. */
function withPages(items: readonly EntranceItem[], isNamed: boolean): readonly EntranceItem[] {
  return items.filter(({ serves }) => serves !== 'database' && (isNamed || serves !== 'cluster'));
}

function lackText(all: readonly EntranceItem[], name: string | undefined): string {
  const database = all.find(({ serves }) => serves === 'database');
  if (database !== undefined)
    return `Service ${database.label} leads to a database, which has no page to open. Send a request to test it.`;
  return `The cluster has no Service, Ingress or route${name === undefined ? '' : ` ${name}`} yet. Apply one first.`;
}
