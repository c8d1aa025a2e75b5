// The card of a selected component: what it does, its analogy, what it did last, and Stop or Restart. etcd shows its
// keys.
import type { Explanation } from '../../lab-cluster/index.ts';
import { analogyLabels } from '../lesson/protocol.ts';
import { type Caption, type Cell, type Offer, plainCaption, restartOffer } from '../store/caption.ts';
import { etcdText, etcdVerdict, memberText } from '../store/etcd.ts';
import { factText } from '../store/facts.ts';
import { faultsAt } from '../store/faults.ts';
import { count, sentence } from '../store/format.ts';
import { actingRow, instancesText, isStaticInstance } from '../store/instances.ts';
import { partOf, placeOf } from '../store/places.ts';
import { plainText } from '../store/steps.ts';
import { nowOf, type ViewData } from '../store/view-data.ts';
import { processCause } from '../../lab-cluster/explain/judge/machinery.ts';

export function componentCaption(view: ViewData, name: string, explanation: Explanation | undefined): Caption {
  const { components, etcd } = view.picture;
  const { kind, title, node } = placeOf(name);
  const row = actingRow(components, name === 'etcd' && etcd.length === 1 ? (etcd[0]?.name ?? name) : name);
  const plain = explanation?.roleTexts?.plain ?? '';
  const role = firstSentence(plain);
  const [fault] = faultsAt(view.picture, row?.name ?? name);
  const isBroken = row !== undefined && processCause(row) !== undefined;
  const caption: Caption = {
    ...plainCaption,
    icon: 'gear',
    badge: partOf(name),
    tone: isBroken ? 'bad' : '',
    text: isBroken
      ? `**${title}** ${sentence(row.problem ?? (row.up ? 'is not ready' : 'is down'))}`
      : withBoldName(role, title),
    evidence: {
      cells: [
        ...analogyCells(view, explanation),
        ...(kind === 'etcd' ? keyCells(view) : lastCells(view, name, explanation)),
      ],
    },
    note: sentence(
      fault?.title ??
        (instancesText(components, name) ||
          (node === '' ? firstSentence(plain.slice(role.length + 1)) : `This one belongs to ${node}`)),
    ),
    offer:
      view.goal.at === 'past'
        ? undefined
        : fault === undefined
          ? processOffer(view, row)
          : { label: fault.repair, do: 'repairFault', id: fault.id },
  };
  return kind === 'etcd' ? { ...caption, ...etcdState(view, name) } : caption;
}

function firstSentence(text: string): string {
  return text.replace(/(?<=\.) .*/s, '');
}

function withBoldName(role: string, title: string): string {
  const name = title.replace(/ on .*/, '');
  const at = role.toLowerCase().indexOf(name.toLowerCase());
  if (at < 0) return role === '' ? `**${title}**` : `**${title}**: ${role}`;
  return `${role.slice(0, at)}**${role.slice(at, at + name.length)}**${role.slice(at + name.length)}`;
}

function analogyCells({ analogy: chosen }: ViewData, explanation: Explanation | undefined): readonly Cell[] {
  const analogy = chosen !== 'plain' && explanation?.roleTexts?.[chosen] !== undefined ? chosen : 'port';
  const text = explanation?.roleTexts?.[analogy];
  return text === undefined
    ? []
    : [{ title: `Analogy: ${analogyLabels[analogy].toLowerCase()}`, value: [firstSentence(text)] }];
}

/** Its step in the user's action says more than its routine work since. */
function lastCells(view: ViewData, name: string, explanation: Explanation | undefined): readonly Cell[] {
  const { kind, node, title } = placeOf(name);
  const isOneOfMany = kind === 'controller' || partOf(name) === 'pod';
  const step = view.flow?.steps.findLast(
    ({ atUs, actors }) =>
      atUs <= nowOf(view) &&
      actors.some(
        (actor) =>
          actor.part === partOf(name) &&
          (node === '' || actor.machine === node) &&
          (!isOneOfMany || actor.name === title),
      ),
  );
  if (step !== undefined) return [{ title: 'Its last step for you', value: [plainText(step.sentence)] }];
  const last = explanation?.wrote || explanation?.decided || explanation?.saw;
  return last ? [{ title: 'Its last step', value: [factText(last, [])] }] : [];
}

/** Leases, Events and Nodes change all the time, and would hide what the user has stored. */
function keyCells({ keys: { prefix, listing }, goal }: ViewData): readonly Cell[] {
  if (listing === undefined || goal.at === 'past') return [];
  const total = listing.rows.reduce((sum, row) => sum + (row.count ?? 1), listing.more);
  const newest = listing.rows
    .filter(({ name }) => !/^(?:\w*leases|events|minions)\/$/.test(name))
    .toSorted((a, b) => b.revision - a.revision);
  const names = [...newest.slice(0, 3).map(({ name }) => name), ...(listing.rows.length > 3 ? ['…'] : [])];
  return [
    {
      title: `${count(total)} ${total === 1 ? 'key' : 'keys'} in ${prefix || 'etcd'}`,
      value: [{ code: names.join(' ') }],
    },
  ];
}

function etcdState({ picture }: ViewData, name: string): Partial<Caption> {
  if (picture.etcd.length <= 1 && picture.etcdStatus.alarms.length === 0) return {};
  const member = picture.etcd.length > 1 ? picture.etcd.find((row) => row.name === name) : undefined;
  const verdict = etcdVerdict(picture);
  if (member === undefined) return { tone: verdict === '' ? '' : 'bad', text: etcdText(picture) };
  return { text: `**${name}**: ${memberText(member)}.${verdict.startsWith('no ') ? ` etcd has ${verdict}.` : ''}` };
}

/** Only its kubelet starts a static pod again. */
function processOffer({ picture }: ViewData, row: ReturnType<typeof actingRow>): Offer | undefined {
  if (row === undefined || row.name === 'kubectl') return undefined;
  const isInstance = isStaticInstance(picture.components, row.name);
  if (row.up) return { label: isInstance ? `Stop it on ${row.host}` : 'Stop it', do: 'stopProcess', process: row.name };
  return isInstance ? undefined : restartOffer(row.name);
}
