// Paints the role of a denied request with its rules. The value that the nearest rule lacks is a dashed chip.
import { counted, listed } from '../../../base/text/phrases.ts';
import { fittedName } from '../../legend/short-names.ts';
import { paintStateMark } from '../../legend/state-marks.ts';
import { boxAt } from '../../paint/geometry.ts';
import { longestThatFits } from '../../paint/marks.ts';
import type { Pen } from '../../paint/pen.ts';
import { type Run, shortened, widthOf } from '../../paint/words.ts';
import { type Area, areaAt, at } from '../area.ts';
import { BAD, JOB, paintSelection, STRONG } from '../component-box.ts';
import type { Sheet } from '../sheet.ts';
import { type AccessSubject, isRuleGap, neededValue, type ShownRule, valueText } from './access-record.ts';
import { addObject, glowing, PLAIN } from './subject-pieces.ts';

const TITLE_HEIGHT = 22;
const ROW_HEIGHT = 43;
const CHIP_GAP = 4;

/** One rule: a heading, and the values of one of its fields. */
interface RuleRow {
  readonly heading: string;
  readonly values: readonly string[];
  readonly missing?: string;
}

/** The nearest rule comes first. If no rule comes near, the first row is the one that would be needed. */
export function ruleRows(subject: AccessSubject): readonly RuleRow[] {
  const { gap, request, grant } = subject;
  const [nearest, ...others] = grant?.rules ?? [];
  const plain = (rule: ShownRule): RuleRow => ({
    heading: `on ${resourcesText(rule, request.resource)}`,
    values: rule.verbs,
  });
  const all = (grant?.rules ?? []).map(plain);
  if (gap === 'rule') return [{ heading: `on ${request.resource}`, values: [], missing: request.verb }, ...all];
  if (!isRuleGap(gap) || nearest === undefined) return all;
  const headings = {
    verbs: plain(nearest).heading,
    resources: `may ${request.verb}`,
    apiGroups: `${request.resource} of API group`,
    resourceNames: `only these ${request.resource}`,
  };
  const needed = neededValue(subject, gap);
  const missing = gap === 'resourceNames' && needed === '' ? 'all' : valueText(needed);
  return [{ heading: headings[gap], values: nearest[gap].map(valueText), missing }, ...others.map(plain)];
}

export function rowText({ heading, values, missing }: RuleRow): string {
  return `${heading}: ${listed(values, 8) || 'nothing'}${missing === undefined ? '' : `; missing: ${missing}`}`;
}

/** The requested resource comes first, so it stays when the heading is shortened. */
function resourcesText({ resources, resourceNames }: ShownRule, requested: string): string {
  const sorted = resources.toSorted((one, other) => Number(other === requested) - Number(one === requested));
  return `${sorted.join(', ')}${resourceNames.length > 0 ? ` (${resourceNames.join(', ')})` : ''}`;
}

export function addRole(sheet: Sheet, subject: AccessSubject, box: Area): void {
  const { grant, gap, request } = subject;
  if (grant === undefined) {
    const kind = request.namespace === '' ? 'ClusterRole' : 'Role';
    const detail = [
      { text: `must allow ${request.verb} on ${request.resource}` },
      { text: `must allow ${request.verb}` },
    ];
    addObject(sheet, box, {
      key: 'role',
      label: `No ${kind} is bound for this request`,
      kind,
      name: 'none bound',
      detail,
      isAbsent: true,
    });
    return;
  }
  const { kind, name, namespace } = grant.role;
  if (gap === 'role') {
    const detail = [{ text: 'does not exist', ...BAD }];
    addObject(sheet, box, {
      key: 'role',
      label: `${kind} ${name} does not exist`,
      kind,
      name,
      detail,
      isAbsent: true,
      emphasis: 'failing',
    });
    return;
  }
  const rows = ruleRows(subject);
  const object = [`${kind.toLowerCase()}s`, namespace, name].filter(Boolean).join('/');
  const label = `${kind} ${name}. ${rows.slice(0, 3).map(rowText).join('. ')}`;
  sheet.add('bodies', { key: 'role', role: 'card', box, label, object }, (pen) => {
    const emphasis = rows[0]?.missing === undefined ? undefined : 'failing';
    pen.solids.push(box);
    pen.rect(box, 7, glowing(pen, box, emphasis) ?? PLAIN);
    if (object === sheet.scene.selected) paintSelection(pen, box, 7);
    paintRules(pen, grant.role, rows, areaAt(box.x + 9, box.y + 3, box.width - 18, box.height - 6));
  });
}

function paintRules(
  pen: Pen,
  { kind, name }: { kind: string; name: string },
  rows: readonly RuleRow[],
  area: Area,
): void {
  const count = Math.min(rows.length, Math.floor((area.height - TITLE_HEIGHT) / ROW_HEIGHT));
  const hidden = rows.length - count;
  const hasFoot = count > 0 && hidden > 0 && area.height >= TITLE_HEIGHT + count * ROW_HEIGHT + 13;
  const height = count === 0 ? 33 : TITLE_HEIGHT + count * ROW_HEIGHT + (hasFoot ? 13 : 0);
  const top = area.midY - height / 2;
  const titleY = top + (count === 0 ? 7 : 12);
  const nameX = area.x + pen.text([{ text: kind, size: 11, ...JOB }], area.x, titleY) + 6;
  pen.text(fittedName(pen.measure, { text: name, ...STRONG }, area.right - nameX), nameX, titleY);
  // A low card has only the chips of the nearest rule.
  if (count === 0 && rows[0]) paintChips(pen, rows[0], areaAt(area.x, top + 16, area.width, 17));
  for (const [index, row] of rows.slice(0, count).entries()) {
    const y = top + TITLE_HEIGHT + index * ROW_HEIGHT;
    const end = paintChips(pen, row, areaAt(area.x, y + 18, area.width, 21));
    const heading: Run = { text: row.heading, size: 11, ...JOB };
    const tag = longestThatFits(
      pen.measure,
      row.missing ? ['missing'] : [],
      area.width - widthOf(pen.measure, [heading]) - 8,
      BAD,
    );
    const used = pen.text(shortened(pen.measure, [heading], area.width), area.x, y + 9);
    pen.text(tag, Math.max(end, area.x + used + 8 + widthOf(pen.measure, tag)), y + 9, 'end');
  }
  if (hasFoot) pen.text([{ text: `+ ${counted(hidden, 'more rule')}`, size: 11, ...JOB }], area.x, top + height - 7);
}

/** Values without room are counted. Returns where the last chip ends. */
function paintChips(pen: Pen, { values, missing }: RuleRow, line: Area): number {
  const runsOf = (text: string, look: Omit<Run, 'text'>, most: number): readonly Run[] =>
    shortened(pen.measure, [{ text, size: 11, ...look }], most);
  const lacking = missing === undefined ? [] : runsOf(missing, BAD, line.width - (values.length > 0 ? 66 : 28));
  const lackingWidth = missing === undefined ? 0 : widthOf(pen.measure, lacking) + 27;
  const room = line.width - lackingWidth;
  const widthOfAll = (texts: readonly string[]): number =>
    texts.reduce((sum, text) => sum + pen.measure(text, 11, 'strong') + 12 + CHIP_GAP, 0);
  let texts = values;
  for (let kept = values.length - 1; kept >= 1 && widthOfAll(texts) > room; kept--)
    texts = [...values.slice(0, kept), `+${values.length - kept}`];
  if (texts.length > 1 && widthOfAll(texts) > room) texts = [`+${values.length}`];
  let { x } = line;
  for (const text of texts) {
    const runs = runsOf(text, STRONG, room - 12 - CHIP_GAP);
    const width = widthOf(pen.measure, runs) + 12;
    pen.rect(boxAt(x, line.y, width, line.height), 5, PLAIN);
    pen.text(runs, x + 6, line.midY);
    x += width + CHIP_GAP;
  }
  if (missing === undefined) return x;
  pen.rect(boxAt(x, line.y, lackingWidth, line.height), 5, {
    fill: 'badLabel',
    stroke: 'bad',
    width: 1.6,
    dashes: '4 3.5',
  });
  paintStateMark(pen, 'failing', at(x + 11, line.midY), 6);
  pen.text(lacking, x + 20, line.midY);
  return x + lackingWidth;
}
