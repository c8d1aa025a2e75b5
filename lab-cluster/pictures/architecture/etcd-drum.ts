// Paints etcd as a drum: its members, and in a replay what it has just stored.
import { boxAt, pair, short } from '../paint/geometry.ts';
import { longestThatFits } from '../paint/marks.ts';
import type { Pen } from '../paint/pen.ts';
import type { Process } from './architecture-types.ts';
import { type Area, areaAt, at } from './area.ts';
import {
  addComponent,
  type Appearance,
  BAD,
  JOB,
  nameThatFits,
  paintCrown,
  paintGlow,
  paintSelection,
  paintWords,
  STRONG,
} from './component-box.ts';
import { addInstanceMarks, instanceLabel, paintInstanceMark } from './instance-marks.ts';
import type { Sheet } from './sheet.ts';

const MEMBER_HEIGHT = 17;
const HEAD_HEIGHT = 58;

/** Without a member, the drum stands for all of them. */
export function addEtcd(sheet: Sheet, box: Area, member?: Process): void {
  const { etcd, looks, isEtcdExternal } = sheet.cluster;
  const stored = sheet.current?.stored;
  const revision = shownRevision(sheet);
  const leads = member === undefined || member.standing === 'leader';
  const acting = sheet.actingAs('etcd')?.name;
  const usual = member ? ['leader'] : acting ? [acting] : etcd.summary;
  const news = !leads ? [] : revision === undefined ? usual : [`revision ${revision}`, `rev ${revision}`];
  const hasList = !member && box.height > 100 && box.height >= HEAD_HEIGHT + 8 + etcd.instances.length * MEMBER_HEIGHT;
  const wish = { kind: 'etcd', process: member ?? etcd, box, news, machine: member?.machine } as const;
  const lid = box.height > 60 ? 7 : 4;
  addComponent(sheet, member?.standing ? { ...wish, jobs: [member.standing] } : wish, (pen, look) => {
    const titles = box.height > 70 && !hasList ? (stored?.titles ?? []) : [];
    const title = longestThatFits(pen.measure, titles, box.width - 12, { ink: 'onTile', face: 'strong' });
    const isHigh = box.height > 60;
    const saysExternal = isEtcdExternal && box.height > 70 && title.length === 0 && !hasList;
    const hasThreeRows = title.length > 0 || saysExternal;
    const y =
      box.y + 2 * lid + (hasThreeRows || hasList ? 12 : isHigh ? (box.height - 44) / 2 : box.height > 48 ? 14 : 11);
    if (hasList) pen.solids[0] = { ...box, height: HEAD_HEIGHT };
    paintDrum(pen, box, lid, look);
    look.paintIcon(at(box.midX - 17, y), isHigh ? 21 : 17);
    pen.text([{ text: 'etcd', size: isHigh ? 14 : 12, ...look.name }], box.midX - 3, y);
    if (title.length > 0) {
      const hue =
        sheet.steps
          .flatMap(({ objects }) => objects)
          .flatMap((object) => looks.get(object)?.colour ?? [])
          .at(-1) ?? 0;
      pen.rect(boxAt(box.x + 4, y + 12, box.width - 8, 15), 5, { fill: `fill${hue}` });
    }
    pen.text(saysExternal ? [{ text: 'external', size: 11, ...JOB }] : title, box.midX, y + 19.5, 'middle');
    const below = hasThreeRows ? 34 : isHigh ? 20 : box.height > 48 ? 18 : 15;
    paintWords(pen, look, at(box.midX, y + below), box.width - (title.length > 0 ? 16 : 5), 'middle');
    if (member && leads) paintCrown(pen, at(box.right - 5, box.y + 5));
  });
  if (hasList) addMemberList(sheet, box);
  else if (!member) addInstanceMarks(sheet, etcd.instances, 'store', areaAt(box.x + 6, box.y, box.width - 12, 2 * lid));
}

/**
 * Steps overlap in time, so an earlier step can hold the newest write. Undefined if the current step writes nothing.
 */
function shownRevision({ steps }: Sheet): number | undefined {
  const revisions = steps.map(
    ({ stored, messages }) => stored?.revision ?? messages.findLast(({ revision }) => revision)?.revision ?? 0,
  );
  return revisions.at(-1) ? Math.max(...revisions) : undefined;
}

function paintDrum(pen: Pen, box: Area, lid: number, { body, halo, strength }: Appearance): void {
  const arc = (sweep: number, direction: number): string =>
    `a${short(box.width / 2)} ${lid} 0 0 ${sweep} ${short(direction * box.width)} 0`;
  const start = `M${pair(at(box.x, box.y + lid))}`;
  const outline = `${start}v${box.height - 2 * lid}${arc(0, 1)}v${2 * lid - box.height}${arc(0, -1)}z`;
  if (halo) paintGlow(pen, (by, opacity) => pen.path(outline, { stroke: halo, width: 2 * by, opacity }));
  pen.group(halo ? { className: 'kl-acting' } : {}, () => pen.path(outline, body));
  const fill = body.fill === 'hub' ? 'lid' : strength === 'calm' ? 'storeFace' : body.fill;
  pen.path(`${start}${arc(0, 1)}${arc(0, -1)}z`, { ...body, fill, width: 1 });
}

function addMemberList(sheet: Sheet, drum: Area): void {
  for (const [index, member] of sheet.cluster.etcd.instances.entries()) {
    const { key, trouble, standing = '' } = member;
    const box = areaAt(drum.x + 5, drum.y + HEAD_HEIGHT + index * MEMBER_HEIGHT, drum.width - 10, MEMBER_HEIGHT - 2);
    sheet.add(
      'bodies',
      { key: `instance ${key}`, role: 'card', box, label: instanceLabel(member), component: key },
      (pen) => {
        pen.solids.push(box);
        pen.rect(box, 5, { fill: 'storeCalm' });
        paintInstanceMark(pen, member, 'store', at(box.x + 9, box.midY));
        const used = pen.text(nameThatFits(pen, [key], 50, {}), box.x + 18, box.midY);
        const look = trouble ? BAD : standing === 'leader' ? STRONG : JOB;
        pen.text(
          longestThatFits(pen.measure, [trouble || standing], box.width - used - 25, look),
          box.right - 4,
          box.midY,
          'end',
        );
        if (key === sheet.scene.selected) paintSelection(pen, box, 5);
      },
    );
  }
}
