// Paints the end of a claim's chain inside a node: the attached disk, and the pod with its mount.
import { paintTileIn } from '../../legend/pod-tile.ts';
import { ABSENT } from '../../legend/shapes.ts';
import { fittedName } from '../../legend/short-names.ts';
import { around } from '../../paint/geometry.ts';
import { longestThatFits, paintArrow } from '../../paint/marks.ts';
import { shortened, widthOf } from '../../paint/words.ts';
import { type Area, areaAt, at, walk } from '../area.ts';
import { JOB, paintSelection, STRONG, type TextLook, WARNING } from '../component-box.ts';
import { GRADIENTS } from '../node-pods.ts';
import type { Sheet } from '../sheet.ts';
import { emphasisAt, useText } from './claim-chain.ts';
import type { ClaimUser, StorageSubject } from './storage-record.ts';
import { findPod, glowing, nameIn, PLAIN } from './subject-pieces.ts';

const DISK_HEIGHT = 22;
const MIN_HEIGHT_WITH_DISK = 68;
const LIT: TextLook = { ink: 'litText', face: 'strong' };

/** A folder or a server needs no attachment, and a low node has room only for the pod. */
function placesIn(
  { volume, storageClass }: StorageSubject,
  body: Area,
): { readonly disk: Area | undefined; readonly pod: Area } {
  const isAttachable = volume?.disk.needsAttachment ?? storageClass.type === 'dynamic';
  if (!isAttachable || body.height < MIN_HEIGHT_WITH_DISK)
    return { disk: undefined, pod: areaAt(body.x, body.y + 1, body.width, Math.min(43, body.height - 1)) };
  const height = Math.min(43, body.height - DISK_HEIGHT - 13);
  return {
    disk: areaAt(body.x, body.y + 3, body.width, DISK_HEIGHT),
    pod: areaAt(body.x, body.bottom - height, body.width, height),
  };
}

/** The height at which the line from the disk arrives. */
export function entranceY(subject: StorageSubject, body: Area): number {
  const { disk, pod } = placesIn(subject, body);
  return (disk ?? pod).midY;
}

export function addClaimUser(sheet: Sheet, subject: StorageSubject, user: ClaimUser, body: Area): void {
  const { disk, pod } = placesIn(subject, body);
  addPod(sheet, subject, user, pod);
  if (disk === undefined) return;
  sheet.add('bodies', { key: 'attachment', role: 'note', box: disk, label: useText(subject) }, (pen) => {
    const emphasis = emphasisAt(subject, 'attach');
    const look = emphasis === 'lit' ? LIT : JOB;
    pen.solids.push(disk);
    pen.rect(disk, 6, { ...(user.isAttached ? PLAIN : ABSENT), ...glowing(pen, disk, emphasis) });
    pen.icon('etcd', at(disk.x + 13, disk.midY), user.isAttached ? 'lit' : 'edge', { size: 13 });
    const used = pen.text(
      [{ text: user.isAttached ? 'attached' : 'not attached', size: 11, ...look }],
      disk.right - 8,
      disk.midY,
      'end',
    );
    const names = subject.volume ? ['the claim’s disk', 'disk'] : ['disk'];
    pen.text(longestThatFits(pen.measure, names, disk.width - used - 38), disk.x + 24, disk.midY);
    const ink = subject.stage === 'mount' ? 'lit' : 'store';
    paintArrow(
      pen,
      walk(disk.right - 26, disk.bottom, { y: pod.y }),
      user.isMounted ? { ink, width: 2 } : { ink: 'edge', line: 'dashed' },
    );
  });
}

function stateWordings({ isOnNode, isMounted, path }: ClaimUser): readonly string[] {
  if (!isOnNode) return ['will run here'];
  if (isMounted) return [...(path === '' ? [] : [`mounts ${path}`]), 'has its volume'];
  return [...(path === '' ? [] : [`waiting for ${path}`]), 'waiting for the mount', 'no mount yet'];
}

function addPod(sheet: Sheet, subject: StorageSubject, user: ClaimUser, box: Area): void {
  const { pod: key, path, isMounted } = user;
  const pod = findPod(sheet.cluster, key);
  const label = `${pod?.label ?? `Pod ${nameIn(key)}`}. ${useText(subject)}`;
  sheet.add('bodies', { key: 'claim user', role: 'card', box, label, object: key }, (pen) => {
    const { measure } = pen;
    const tile = around(at(box.x + 17, box.midY), Math.min(11, box.height / 2 - 3));
    const x = box.x + 34;
    pen.solids.push(box);
    pen.rect(box, 7, {
      ...(user.isOnNode ? PLAIN : ABSENT),
      ...glowing(pen, box, emphasisAt(subject, 'mount', 'schedule')),
    });
    paintTileIn(pen, tile, pod?.tile ?? { state: 'waiting' }, GRADIENTS);
    if (key === sheet.scene.selected) paintSelection(pen, tile, 6);
    const hasTwoLines = box.height >= 32;
    const hasChip = path !== '' && (!hasTwoLines || box.width >= 280);
    const mount = shortened(
      measure,
      [{ text: hasTwoLines ? `mount ${path}` : path, size: 11, ...(isMounted ? STRONG : JOB) }],
      box.width * 0.3,
    );
    const chipWidth = hasChip ? widthOf(measure, mount) + (hasTwoLines ? 34 : 10) : 0;
    const room = box.right - x - chipWidth - 10;
    const kind = hasTwoLines && box.width >= 200 ? pen.text([{ text: 'Pod', ...STRONG }], x, box.midY - 7) + 4 : 0;
    pen.text(
      fittedName(measure, { text: nameIn(key), ...STRONG }, room - kind),
      x + kind,
      box.midY - (hasTwoLines ? 7 : 0),
    );
    const states = stateWordings({ ...user, path: hasChip ? '' : path });
    if (hasTwoLines) pen.text(longestThatFits(measure, states, room, subject.isStuck ? WARNING : JOB), x, box.midY + 8);
    if (!hasChip) return;
    const height = Math.min(24, box.height - 7);
    const chip = areaAt(box.right - chipWidth - 5, box.midY - height / 2, chipWidth, height);
    pen.rect(chip, 5, isMounted ? { fill: 'litFace', stroke: 'litLine' } : ABSENT);
    if (hasTwoLines) pen.icon('folder', at(chip.x + 14, chip.midY), isMounted ? 'lit' : 'edge', { size: 13 });
    pen.text(mount, chip.x + (hasTwoLines ? 26 : 5), chip.midY);
  });
}
