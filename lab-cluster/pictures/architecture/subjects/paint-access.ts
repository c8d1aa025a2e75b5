// Paints a request that RBAC denied: caller → binding → role. The link that fails is red, and what does not exist is
// dashed.
import { paintStateMark } from '../../legend/state-marks.ts';
import { longestThatFits, paintArrow } from '../../paint/marks.ts';
import { type Run, shortened, widthOf } from '../../paint/words.ts';
import { gateX } from '../api-server.ts';
import { type Area, areaAt, at, walk } from '../area.ts';
import { BAD, JOB, STRONG } from '../component-box.ts';
import type { Sheet } from '../sheet.ts';
import { type AccessGrant, accessTitle, type AccessSubject, isRuleGap } from './access-record.ts';
import { addRole, ruleRows, rowText } from './role-card.ts';
import type { SubjectPainter } from './subject-painter.ts';
import { addObject } from './subject-pieces.ts';

export const accessPainter: SubjectPainter<AccessSubject> = {
  room: () => ({ band: { least: 64, most: 186 }, body: { least: 0, most: 0 } }),
  paintBand(sheet, subject, band) {
    const isLow = band.height < 100;
    const head = isLow ? 21 : 37;
    const isWide = band.width > 700;
    const [gap, padding] = isWide ? [96, 30] : [22, 8];
    const inner = areaAt(
      band.x + padding,
      band.y + head,
      band.width - 2 * padding,
      band.height - head - (isLow ? 4 : 11),
    );
    const width = (inner.width - 2 * gap) / 3.6;
    const height = Math.min(68, inner.height);
    const caller = areaAt(inner.x, inner.midY - height / 2, width, height);
    const binding = areaAt(caller.right + gap, caller.y, width, height);
    const hasRules = subject.gap !== 'binding' && subject.gap !== 'role';
    const { y, height: roleHeight } = hasRules ? inner : caller;
    const role = areaAt(binding.right + gap, y, inner.right - binding.right - gap, roleHeight);
    addQuestion(sheet, subject, band, band.y + (isLow ? 11 : 19));
    addCaller(sheet, subject, caller);
    addBinding(sheet, subject, binding);
    addRole(sheet, subject, role);
    addLinks(sheet, subject, [caller, binding, role]);
  },
  text: (subject) => [`${questionOf(subject)} ${answerOf(subject)}.`, bindingText(subject), ...roleText(subject)],
};

function questionOf({ caller, wish }: AccessSubject): string {
  return `May ${callerWords(caller)} ${wish}?`;
}

/** Without its kind, a name such as `default` would not read as a name. */
function callerWords({ kind, name }: AccessSubject['caller']): string {
  return `${kind === 'User' ? 'user' : kind} ${name}`;
}

function answerOf({ isQuestion }: AccessSubject): string {
  return isQuestion ? 'No' : 'No: 403 Forbidden';
}

function bindingText({ caller, grant, gap }: AccessSubject): string {
  if (grant === undefined) return `No binding gives ${accessTitle(caller)} a role for this.`;
  const gives = `${accessTitle(grant.binding)} gives ${grant.role.kind} ${grant.role.name} to ${accessTitle(grant.subject)}`;
  if (gap === 'subject') return `${gives}, but the caller is ${accessTitle(caller)}.`;
  return gap === 'namespace' ? `${gives}, but it applies only in its own namespace.` : `${gives}.`;
}

function roleText(subject: AccessSubject): readonly string[] {
  const { grant, gap } = subject;
  if (grant === undefined) return [];
  const [nearest] = ruleRows(subject);
  if (gap === 'role' || nearest === undefined) return [`That ${grant.role.kind} does not exist.`];
  return [
    `${isRuleGap(gap) || gap === 'rule' ? 'The role does not allow it' : 'The role would allow it'}: ${rowText(nearest)}.`,
  ];
}

function addQuestion(sheet: Sheet, subject: AccessSubject, band: Area, y: number): void {
  const question = questionOf(subject);
  sheet.add('frames', { key: 'question', role: 'decoration', box: band, hover: question }, (pen) => {
    const { caller, request } = subject;
    pen.solids.push(areaAt(band.x, y - 8, band.width, 16));
    pen.rect(band, 12, { fill: 'frame', stroke: 'faintLine' });
    const room = band.width - 38 - pen.text([{ text: answerOf(subject), size: 11, ...BAD }], band.right - 12, y, 'end');
    const look = { ...STRONG, size: 12 } as const;
    const wordings = [
      question,
      ...[callerWords(caller), 'the caller'].map((who) => `May ${who} ${request.verb} ${request.resource}?`),
    ];
    const whole = longestThatFits(pen.measure, wordings, room, look);
    pen.text(whole.length > 0 ? whole : shortened(pen.measure, [{ text: question, ...look }], room), band.x + 12, y);
  });
  const { hub, isSplit } = sheet.plan;
  if (!sheet.current?.gates || isSplit) return;
  sheet.add('arrows', { key: 'from the gate', role: 'line' }, (pen) =>
    paintArrow(pen, walk(gateX(sheet, 'authorize'), hub.bottom, { y: band.y }), { ink: 'bad', width: 2.4, head: 0 }),
  );
}

function addCaller(sheet: Sheet, { caller, grant, gap, request }: AccessSubject, box: Area): void {
  const { kind, name, namespace } = caller;
  const named = grant?.subject;
  const isElsewhere =
    namespace !== undefined && (namespace !== request.namespace || (gap === 'subject' && named?.name === name));
  const group = named?.kind === 'Group' ? [`in group ${named.name}`, `group ${named.name}`, 'in its group'] : [];
  const wordings = [...group, ...(isElsewhere ? [`in namespace ${namespace}`, `in ${namespace}`] : []), 'the caller'];
  const object = namespace === undefined ? undefined : `serviceaccounts/${namespace}/${name}`;
  addObject(sheet, box, {
    key: 'caller',
    label: `The caller: ${accessTitle(caller)}`,
    object,
    kind,
    name,
    detail: wordings.map((text) => ({ text })),
  });
}

function addBinding(sheet: Sheet, subject: AccessSubject, box: Area): void {
  const { caller, grant, gap, request } = subject;
  const label = bindingText(subject);
  if (grant === undefined) {
    const kind = request.namespace === '' ? 'ClusterRoleBinding' : 'RoleBinding';
    addObject(sheet, box, {
      key: 'binding',
      label,
      kind,
      name: 'missing',
      detail: [`${caller.name} needs one`, 'one is needed'].map((text): Run => ({ text, ...BAD })),
      isAbsent: true,
      emphasis: 'failing',
    });
    return;
  }
  const { kind, name, namespace } = grant.binding;
  const object = [`${kind.toLowerCase()}s`, namespace, name].filter(Boolean).join('/');
  const isWrong = gap === 'subject' || gap === 'namespace';
  const detail = bindingDetails(subject, grant).map((text): Run => ({ text, ...(isWrong && BAD) }));
  addObject(sheet, box, {
    key: 'binding',
    label,
    object,
    kind,
    name,
    detail,
    emphasis: isWrong ? 'failing' : undefined,
  });
}

function bindingDetails({ gap, caller }: AccessSubject, { binding, subject }: AccessGrant): readonly string[] {
  if (gap === 'namespace')
    return [`only in namespace ${binding.namespace}`, `only in ${binding.namespace}`, 'other namespace'];
  if (gap !== 'subject')
    return binding.namespace === undefined
      ? ['cluster-wide']
      : [`in namespace ${binding.namespace}`, `in ${binding.namespace}`];
  if (subject.kind === 'User') return [`names User ${subject.name}`, 'names a User'];
  if (subject.name === caller.name)
    return [
      `names ${subject.name} in ${subject.namespace}`,
      `${subject.name} in ${subject.namespace}`,
      'other account',
    ];
  return [`names ${subject.name}`, 'other account'];
}

function addLinks(sheet: Sheet, { gap }: AccessSubject, [caller, binding, role]: readonly [Area, Area, Area]): void {
  const links = [
    {
      from: caller,
      to: binding,
      words: gap === 'subject' ? 'is not named in' : 'is named in',
      isThere: gap !== 'binding' && gap !== 'subject',
    },
    { from: binding, to: role, words: 'grants', isThere: gap !== 'binding' && gap !== 'role' },
  ];
  sheet.add('arrows', { key: 'links', role: 'line' }, (pen) => {
    for (const { from, to, words, isThere } of links) {
      const middle = at((from.right + to.x) / 2, from.midY);
      paintArrow(
        pen,
        walk(from.right, middle.y, { x: to.x }),
        isThere ? { ink: 'store' } : { ink: 'edge', line: 'dashed' },
      );
      if (gap === 'subject' && !isThere) paintStateMark(pen, 'failing', at(middle.x - 2, middle.y), 6);
      const caption = gap === 'binding' ? [] : longestThatFits(pen.measure, [words], to.x - from.right - 8, JOB);
      const width = widthOf(pen.measure, caption);
      if (width > 0) pen.solids.push(areaAt(middle.x - width / 2, middle.y - 19, width, 12));
      pen.text(caption, middle.x, middle.y - 13, 'middle');
    }
  });
}
