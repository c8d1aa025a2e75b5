// The kubelet reads the manifest of a static pod, and keeps a mirror pod for it in the API.
import { MIRROR } from '../../../api/core/pod/validate/annotations.ts';
import { counted } from '../../../base/text/phrases.ts';
import { manifestRead } from '../../../components/node/kubelet/decisions.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule, writtenObjects } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { brief, cell, code, distinct, nameOf, say } from '../wording.ts';

export const staticManifest = defineStepRule({
  find: (span) =>
    span.kind === 'sync' && span.verb === 'read' && span.component.startsWith('kubelet/')
      ? [{ span, topic: `${span.host} ${span.code}`, writes: [], isMinor: span.code === 0 }]
      : undefined,
  describe(acts, tree) {
    const [{ span }] = acts;
    const isFailed = span.code > 0;
    const { length } = distinct(acts.map((act) => act.span.object));
    const files = length === 1 ? nameOf(span.object) : counted(length, 'manifest');
    const { error = '' } = tree.facts(span, manifestRead) ?? {};
    const result = isFailed
      ? cell('Reason', brief(error, 100), 'failed')
      : cell('Decided', tree.words(span).decided ?? '');
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} ${isFailed ? 'found no valid pod in' : 'read'} ${files}.`,
      evidence: { cells: [cell('Manifest', code(brief(span.object))), result] },
      note: isFailed
        ? 'The error appears only in the kubelet’s log.'
        : 'A static pod needs no scheduler and no controller.',
      messages: [messageOf(tree, span, `read ${files}`, 'read')],
      objects: [`nodes/${span.host}`],
      ...(isFailed && { isFailed }),
    };
  },
});

/** An error that a later edit has corrected does not end the flow. */
export const invalidManifest = defineStepRule({
  role: 'failure',
  find: (span, tree) =>
    span.code > 0 && tree.workOn(span.object).at(-1) === span ? staticManifest.find(span, tree) : undefined,
  describe: staticManifest.describe,
});

export const mirrorPod = defineStepRule({
  find(span, tree) {
    if (span.kind !== 'request' || !span.component.startsWith('kubelet/') || !span.object.startsWith('pods/'))
      return undefined;
    const writes = tree.writes(span).filter((write) => {
      if (write.verb === 'update') return false;
      const { before, after } = tree.versions(write);
      return (before ?? after)?.metadata.annotations?.[MIRROR] !== undefined;
    });
    return writes.length > 0 ? [{ span, topic: `${span.host} ${span.verb}`, writes, isMinor: true }] : undefined;
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const pods = writtenObjects(acts);
    const title = pods.length === 1 ? `the mirror pod ${nameOf(span.object)}` : counted(pods.length, 'mirror pod');
    const verb = span.verb === 'create' ? 'create' : 'remove';
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} ${verb}d ${title}.`,
      evidence: { cells: pods.slice(0, 4).map((pod) => cell('Mirror pod', nameOf(pod))) },
      note: 'A mirror pod only shows a static pod in the API. The manifest decides what runs.',
      messages: [...watchBefore(tree, span), messageOf(tree, span, `${verb} mirror pod`, verb)],
    };
  },
});
