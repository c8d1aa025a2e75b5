// Paints the containers of a pod, with their meters and variables.
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { pair } from '../../paint/geometry.ts';
import { inFull, MUTED, NAME, STRONG, toned, wordingsOf } from '../kit/canvas.ts';
import { paintBody, paintSign } from '../kit/shapes.ts';
import { isTrouble, shadesOf } from '../../legend/tones.ts';
import type { Words } from '../lane-types.ts';
import type { PodBox, PodContainer } from '../pod-types.ts';
import { amountText, RESOURCE_NAMES } from '../amounts.ts';
import { type BlameRow, type MeterRow, nameLines, stateInTitle } from './container-rows.ts';
import { paintContainerFold, worstTone } from './pod-frame.ts';
import { type Column, FOLD_WIDTH, insetOf, type PodPlan, TITLE_HEIGHT } from './pod-plan.ts';
import { assignmentOf, containerLabel, meterLabel, variableLabel } from './pod-text.ts';
import { containerId, containerStatus, fieldAt, isOutOfMemory, ROLE_NAMES, variableState } from './states.ts';

export function paintColumns(plan: PodPlan): void {
  const { canvas, pod, row } = plan;
  paintContainerFold(canvas, pod, plan.containers, areaAt(row.x, row.y, FOLD_WIDTH, row.height));
  for (const column of plan.columns) {
    const { container, box } = column;
    if (plan.density.hasCaptions && pod.containers.length > 1)
      canvas.text(roleCaption(pod, container), box.x + 2, box.y - 9, box.width, toned('run'));
    paintColumn(plan, column);
    if (container === plan.wide) paintVariables(plan);
  }
}

/** Only init containers and sidecars claim an order. */
function roleCaption({ containers }: PodBox, container: PodContainer): Words {
  const role = ROLE_NAMES[container.role];
  const isOneOfApps = container.role === 'main' && containers.filter((each) => each.role === 'main').length > 1;
  if (isOneOfApps || container.role === 'ephemeral' || containers[0]?.role === 'main')
    return [`${upperFirst(role)} container`, upperFirst(role)];
  const order = container.role === 'main' ? 'Last' : container === containers[0] ? 'First' : 'Then';
  return [
    ...(container.role === 'sidecar' ? [] : [`${order}: ${role} container`]),
    `${order}: ${role}`,
    upperFirst(role),
  ];
}

function paintColumn(plan: PodPlan, { container, box, rows }: Column): void {
  const { canvas, pod } = plan;
  const { tone, isDone } = containerStatus(pod, container);
  const bodyTone = tone === 'good' ? 'run' : tone;
  const inset = insetOf(box.width);
  const title = areaAt(box.x + inset, box.y + plan.density.padding - 4, box.width - 2 * inset, TITLE_HEIGHT);
  let y = title.bottom;
  const placed = rows.map((row) => ({
    row,
    area: areaAt(title.x, (y += row.height) - row.height, title.width, row.height),
  }));
  canvas.part(
    { id: containerId(container), label: containerLabel(pod, container), box, place: fieldAt(pod, container.path) },
    () => {
      paintBody(canvas, box, bodyTone, 'plain', 9);
      const state = canvas.text(
        stateInTitle({ canvas, pod, width: title.width }, container),
        title.right,
        title.midY,
        title.width,
        {
          ...toned(tone),
          anchor: 'end',
        },
      );
      const sign = at(title.right - state - (state > 0 ? 9 : 4), title.midY);
      if (isDone) canvas.pen.icon('tick', sign, 'edge', { size: 11, width: 2 });
      else paintSign(canvas, sign, tone);
      const width = sign.x - 7 - title.x;
      const indent = canvas.widthOf(container.name, NAME) + 19 <= width ? 19 : 0;
      if (indent > 0)
        canvas.pen.icon('pod', at(title.x + 7, title.midY), shadesOf(bodyTone).line, { size: 15, width: 1.4 });
      const names = [
        ...(pod.containers.length === 1 ? [`Container ${container.name}`] : []),
        ...nameLines({ ...plan, width: title.width }, container).slice(0, 1),
      ];
      canvas.text(names, title.x + indent, title.midY, width - indent, {
        ...(indent > 0 ? NAME : STRONG),
        ...(tone === 'idle' && { ink: 'text' }),
        cut: 'name',
      });
      for (const { row, area } of placed)
        if ('words' in row) canvas.text(row.words, area.x, area.midY - 1, area.width, row.look);
    },
  );
  for (const { row, area } of placed) {
    if ('blamed' in row) paintBlame(plan, container, row, area);
    if (!('resource' in row)) continue;
    const part = {
      id: `${containerId(container)}/${row.resource}`,
      label: meterLabel(container, row.resource),
      place: fieldAt(pod, container[row.resource].path),
    };
    canvas.part({ ...part, box: areaAt(area.x - 4, area.y + 1, area.width + 8, area.height - 1) }, () =>
      paintMeter(plan, container, row, area),
    );
  }
}

function paintBlame(
  { canvas, pod }: PodPlan,
  container: PodContainer,
  { blamed }: BlameRow,
  { x, y, width }: Area,
): void {
  const box = areaAt(x - 3, y + 2, width + 6, 20);
  const part = { id: `${containerId(container)}/blamed`, label: `Check this field: ${inFull(blamed)}`, box };
  canvas.part({ ...part, place: fieldAt(pod, pod.blamed?.path ?? []) }, () => {
    paintBody(canvas, box, 'bad', 'outline', 5);
    paintSign(canvas, at(box.x + 10, box.midY), 'bad');
    canvas.text(blamed, box.x + 19, box.midY, box.width - 22, toned('bad'));
  });
}

/** A meter ends at the limit, and a tick marks the request. Without a limit it has no bar. */
function paintMeter(
  { canvas }: PodPlan,
  container: PodContainer,
  { resource, hasScale }: MeterRow,
  { x, y, width, right }: Area,
): void {
  const { used, request, limit, isThrottled } = container[resource];
  const amount = (value: number): string => amountText(resource, value);
  const isKilled = resource === 'memory' && isOutOfMemory(container);
  const share = isKilled ? 1 : typeof used === 'number' && limit ? Math.min(1, used / limit) : 0;
  const tone = isKilled
    ? 'bad'
    : isThrottled || (resource === 'memory' && (share > 0.9 || container.faults.includes('leak')))
      ? 'warn'
      : undefined;
  const look = tone ? toned(tone) : typeof used === 'number' ? STRONG : MUTED;
  const value = typeof used === 'number' ? amount(used) : used;
  const asked = request === undefined ? '' : `request ${amount(request)}`;
  const free = width - 4 - canvas.text(RESOURCE_NAMES[resource], x, y + 10, width, MUTED);
  const writeAtEnd = (words: Words, room: number, own = look): number =>
    canvas.text(words, right, y + 10, room, { ...own, anchor: 'end', cut: 'all' });
  if (limit === undefined) {
    const taken =
      56 +
      canvas.text(
        used === 'none' ? [asked, ''] : [value, used === 'unknown' ? '?' : ''],
        x + 50,
        y + 10,
        width - 50,
        used === 'none' ? STRONG : look,
      );
    writeAtEnd([...(asked && used !== 'none' ? [`${asked} · no limit`] : []), 'no limit'], width - taken, MUTED);
    return;
  }
  const most = `limit ${amount(limit)}`;
  const withLimit =
    typeof used === 'number'
      ? [`${value} of ${amount(limit)}`]
      : used === 'unknown'
        ? [`unknown · ${most}`]
        : asked
          ? [`${asked} · ${most}`, asked]
          : [most];
  writeAtEnd(
    isKilled
      ? [`reached ${amount(limit)}`, amount(limit)]
      : [
          ...(isThrottled ? [`throttled at ${amount(limit)}`, 'throttled'] : hasScale ? [] : withLimit),
          value,
          used === 'unknown' ? '?' : '',
        ],
    free,
  );
  const bar = areaAt(x, y + 18, width, 6);
  canvas.pen.rect(
    bar,
    3,
    used === 'unknown' ? { stroke: 'quiet', dashes: '3 3' } : { fill: 'track', stroke: 'contrastRim' },
  );
  if (share > 0) canvas.pen.rect({ ...bar, width: Math.max(5, width * share) }, 3, { fill: tone ?? 'run' });
  const tick = x + (width - 1) * Math.min(1, (request ?? 0) / (limit || 1));
  if (asked) canvas.pen.path(`M${pair(at(tick, bar.y - 1))}v9`, { stroke: 'strong' });
  canvas.pen.path(`M${pair(at(right - 1, bar.y - 1))}v9`, { stroke: 'strong', width: 2 });
  if (!hasScale) return;
  const end = right - 8 - canvas.text(most, right, y + 34, width, { ...MUTED, anchor: 'end' });
  const needed = canvas.widthOf(asked);
  canvas.text(asked, Math.max(x, Math.min(tick - needed / 2, end - needed)), y + 34, end - x, { ...MUTED, cut: 'all' });
}

function paintVariables({ canvas, pod, variables: { shelves, hidden, next } }: PodPlan): void {
  for (const [index, { id, entry, box: whole }] of shelves.entries()) {
    const more = index === shelves.length - 1 && hidden.length > 0 ? `+${hidden.length}` : '';
    const box = areaAt(
      whole.x,
      whole.y,
      whole.width - (more ? Math.max(24, canvas.widthOf(more, STRONG) + 6) : 0),
      whole.height,
    );
    const state = variableState(pod, entry);
    const tone = isTrouble(state?.tone) ? state.tone : 'store';
    canvas.part({ id, label: variableLabel(pod, entry), box, place: fieldAt(pod, entry.path) }, () => {
      paintBody(canvas, box, tone, 'soft', 5);
      const x =
        box.x + 6 + (state && box.width < 170 ? 0 : 6 + canvas.text('env', box.x + 6, box.midY, 30, toned(tone)));
      const look = box.width > 200 ? ({ face: 'mono', ink: 'strong' } as const) : {};
      const free = box.right - 6 - x;
      const stateWidth = Math.max(
        canvas.widthOf(wordingsOf(state?.words).at(-1), STRONG),
        free - 6 - canvas.widthOf(assignmentOf(entry), look),
      );
      const used = canvas.text(state?.words, box.right - 6, box.midY, stateWidth, {
        ...toned(state?.tone),
        anchor: 'end',
      });
      canvas.text(assignmentOf(entry), x, box.midY, free - (used && used + 6), look);
    });
    if (more === '') continue;
    const fold = areaAt(box.right, box.y, whole.right - box.right, box.height);
    const worst = worstTone(hidden.map((variable) => variableState(pod, variable)));
    canvas.part(
      {
        id: 'variables',
        label: `${counted(hidden.length, 'more variable')}: show ${hidden[0]?.name}`,
        box: fold,
        action: next,
      },
      () =>
        canvas.text(more, fold.midX + 1, fold.midY, fold.width, {
          ...(worst ? toned(worst) : { ink: 'link' }),
          anchor: 'middle',
        }),
    );
  }
}
